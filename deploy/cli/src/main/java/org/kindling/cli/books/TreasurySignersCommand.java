package org.kindling.cli.books;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.member.Roster;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.KeyChangeWords;
import org.kindling.cli.transaction.SignersOption;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.cli.wallet.send.CosignOption;
import org.kindling.club.HandoverPlan;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Signers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling treasury signers}: chooses who signs for the treasury. */
@Command(
        name = "signers",
        description = {
            "Choose the members who sign for the treasury, and how many of them must agree.",
            "Each signs with the wallet of its own account. One begins a payment; the others find it with 'kindling"
                    + " request list', and agree with 'kindling request pay'."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling treasury signers club/founder.wallet Anna Ben Carla --needed 2 --data me")
final class TreasurySignersCommand implements Runnable {
    @Mixin
    private WalletParameter wallet;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = AccountArgument.LABEL,
            description = "All future signers, " + AccountArgument.FORMS + ".")
    private List<String> names;

    @Option(
            names = "--needed",
            paramLabel = "N",
            converter = Count.FromOne.class,
            description = "How many of the signers must agree to each payment; required with more than one.")
    private @Nullable Integer needed;

    @Option(names = "--dry-run", description = "State the effect; sign nothing.")
    private boolean isDryRun;

    @Mixin
    private CosignOption cosign;

    @Mixin
    private Dispatch dispatch;

    @Override
    public void run() {
        Club club = dispatch.club("a treasury");
        Signers chosen = named(club);
        club.awaitBlock(club.treasury().key());
        if (club.signers(club.treasury().key()).equals(chosen)) {
            dispatch.printer().message("these are the signers already; nothing was signed");
            dispatch.finish();
            return;
        }
        Actor treasury = wallet.ofTreasury(club);
        Signers stored = SignersOption.of(names, needed).byMembers(club, treasury.account(), chosen);
        dispatch.printer()
                .message("this gives the treasury to " + club.describe(chosen)
                        + (chosen.keys().contains(wallet.key().publicKey())
                                ? ""
                                : "; this wallet then no longer signs for it"));
        if (chosen.needed() == chosen.keys().size()) {
            dispatch.printer()
                    .message("if one key is lost, it cannot pay until 'kindling member recover' has given it new"
                            + " signers, which takes "
                            + Durations.approximate(
                                    Duration.ofMillis(club.treasury().recoveryMillis())));
        }
        KeyChangeWords.lines(club, club.treasury().key(), chosen).forEach(dispatch.printer()::message);
        if (chosen.needed() > 1) {
            Preview after = new Preview(club.state());
            after.setKeys(club.treasury().key(), new AccountKeys(stored, 0));
            Roster.warnOfInvitations(after, dispatch.peer(), dispatch.printer());
            dispatch.printer()
                    .message(
                            "an administrator who also runs the validators, as the founder does at first, can hold back the signers' objection to new signers; so let others run them");
            dispatch.printer()
                    .message(
                            club.unguarded(chosen)
                                    .orElse(
                                            "one key then no longer grants credit, also not to a new member; see 'kindling help credit set'"));
        }
        PublicKey own = wallet.key().publicKey();
        if (!chosen.keys().contains(own) && club.isAdmin(own)) {
            dispatch.printer()
                    .message(
                            "this wallet stays an administrator: it can admit and remove members, change settings, and give the treasury new signers unless the present ones object. To pass that role to one of them afterwards: kindling treasury handover "
                                    + ShellWord.of(wallet.file()) + " --to NAME");
        }
        if (!dispatch.goesOn(isDryRun, "Change the signers?")
                || cosign.send(treasury, HandoverPlan.changeTo(club, stored), club, dispatch)) {
            dispatch.finish();
        }
    }

    /** The present keys of members, or keys that are named as such; none of a removed member. */
    private Signers named(Club club) {
        for (String name : names) {
            PublicKey key = club.words().accounts().key(name);
            if (club.member(key).isPresent() && club.role(key).isEmpty()) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                "'" + name + "' is no longer a member, and cannot sign for the treasury;"
                                        + " nothing was signed")
                        .because(Fault.SIGNER_REMOVED.slug());
            }
        }
        return dispatch.peer().query(SignersOption.of(names, needed)::signers).orElseThrow();
    }
}
