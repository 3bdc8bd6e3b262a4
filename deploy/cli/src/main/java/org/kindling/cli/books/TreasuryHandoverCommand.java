package org.kindling.cli.books;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.cli.member.MemberDecision;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.KeyChangeWords;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.cli.wallet.send.CosignOption;
import org.kindling.club.HandoverPlan;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.membership.MemberRole;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling treasury handover}: the successor takes the place of one signer. Each step is done only once. */
@Command(
        name = "handover",
        description = {
            "Hand the treasury over to the next treasurer.",
            "The successor becomes an administrator, and signs in place of this wallet, which then stops being an"
                    + " administrator. The account and its history stay. After an interruption, repeat the command."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling treasury handover club/founder.wallet --to Anna --dry-run --data me",
            "  kindling treasury handover club/founder.wallet --to Anna --data me --wait final"
        })
final class TreasuryHandoverCommand implements Runnable {
    @Mixin
    private WalletParameter wallet;

    @Option(
            names = "--to",
            required = true,
            paramLabel = AccountArgument.LABEL,
            description = "The successor, " + AccountArgument.FORMS + ".")
    private String to;

    @Option(
            names = "--admin-key",
            paramLabel = "FILE|DIR",
            description = "Further administrator who approves the new roles; may be repeated.")
    private List<Path> admins = List.of();

    @Option(names = "--dry-run", description = "State the steps; sign nothing.")
    private boolean isDryRun;

    @Mixin
    private CosignOption cosign;

    @Mixin
    private Dispatch dispatch;

    @Override
    public void run() {
        Club before = dispatch.club("a handover");
        before.awaitBlock(before.treasury().key());
        before.awaitBlock(wallet.key().publicKey());
        Club club = dispatch.club("a handover");
        PublicKey successor = club.key(to);
        HandoverPlan plan = HandoverPlan.of(club, wallet.key().publicKey(), successor);
        plan.change().refusal().ifPresent(found -> {
            CommandFailed refused = new CommandFailed(ExitCode.REFUSED, words(found, club, to));
            throw found.reason() == HandoverPlan.Reason.NO_SIGNER
                    ? refused.because(Fault.WRONG_SIGNERS.slug())
                    : refused;
        });
        boolean isDone = plan.promotion().isEmpty()
                && plan.signers().isEmpty()
                && plan.demotion().isEmpty();
        preview(club, plan, club.name(successor));
        if (isDone) {
            dispatch.printer().message("the handover to " + club.name(successor) + " is complete; nothing was signed");
        } else if (dispatch.goesOn(isDryRun, "Hand the treasury over to " + club.name(successor) + "?")) {
            if (!carryOut(club, plan, successor)) {
                dispatch.printer().message("then repeat this command");
                return;
            }
            dispatch.printer()
                    .message(club.name(successor) + " now books with its own wallet: kindling treasury deposit"
                            + " WALLET --to NAME=25");
        }
        dispatch.finish();
    }

    private void preview(Club club, HandoverPlan plan, String name) {
        Printer printer = dispatch.printer();
        club.summary().ifPresent(printer::message);
        plan.promotion().ifPresent(role -> printer.message("to do: " + name + " becomes an administrator"));
        plan.signers()
                .ifPresent(signers -> printer.message(
                        "to do: the treasury belongs to " + club.describe(signers) + ", and no longer to this wallet"));
        plan.demotion()
                .ifPresent(role -> printer.message(
                        "to do: this wallet stops being an administrator, which ends its unused invitations"));
        plan.signers()
                .ifPresent(signers -> KeyChangeWords.lines(club, club.treasury().key(), signers)
                        .forEach(printer::message));
        plan.change().objections().forEach(found -> printer.message(words(found, club, name)));
    }

    /** @param name of the successor */
    private String words(HandoverPlan.Finding found, Club club, String name) {
        return switch (found.reason()) {
            case NO_PERSON ->
                "'" + to + "' is no person among the present members; nothing was signed; invite the successor first";
            case NO_OWN_KEY ->
                "the successor needs one key of its own; nothing was signed; 'kindling treasury signers'"
                        + " takes any keys";
            case NO_SIGNER ->
                "'" + wallet.file() + "' does not sign for the treasury; nothing was signed; 'kindling treasury' shows"
                        + " its signers";
            case TOO_FEW_SIGNERS ->
                "the successor signs already, and too few signers would remain; nothing was signed; choose them with"
                        + " 'kindling treasury signers'";
            case FOREIGN_SIGNER ->
                "warning: " + club.signerNames(List.of(found.key()))
                        + " signs too, and is no member's present key; if " + name + " has it, that is two signatures"
                        + " in one hand: choose the signers with 'kindling treasury signers' first";
            case KEY_REPLACED ->
                name + " signs with the key of another member, which gets no role here; to appoint it:"
                        + " kindling member promote " + found.key().hex() + " --role admin --admin-key FILE";
            case STAYS_ADMIN ->
                "this wallet stays an administrator until another one is appointed; then repeat this command";
            case OTHER_ADMIN ->
                club.names(List.of(found.key())) + " is an administrator too. It cannot pay from the treasury unless"
                        + " it signs for it, but can change members and limits, and give it new signers unless " + name
                        + " objects within "
                        + Durations.approximate(
                                Duration.ofMillis(club.treasury().recoveryMillis()))
                        + ". If it is the spare key, pass it on to the board";
        };
    }

    /** False if others must sign first; their text is then the result of the command. */
    private boolean carryOut(Club club, HandoverPlan plan, PublicKey successor) {
        PublicKey own = wallet.key().publicKey();
        Optional<Payload> change = plan.signers()
                .map(chosen -> HandoverPlan.changeTo(
                        club, club.byMembers(club.treasury().key(), chosen, List.of(successor))));
        if (plan.promotion().isPresent()
                && !assign(
                        club,
                        club.signers(successor).keys().get(0),
                        plan.promotion().get())) {
            return false;
        }
        if (change.isPresent()) {
            if (!cosign.send(wallet.ofTreasury(club), change.get(), club, dispatch)) {
                return false;
            }
            club.awaitBlock(club.treasury().key());
            if (!club.signers(club.treasury().key()).equals(plan.signers().get())) {
                throw new CommandFailed(
                        ExitCode.FAILED, "the change of the signers is in no block; repeat the command");
            }
        }
        return plan.demotion().isEmpty() || assign(club, own, plan.demotion().get());
    }

    private boolean assign(Club club, PublicKey key, MemberRole role) {
        boolean isAdmin = club.isAdmin(wallet.key().publicKey());
        List<Path> files = Stream.concat(isAdmin ? Stream.of(wallet.file()) : Stream.empty(), admins.stream())
                .distinct()
                .toList();
        if (files.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "this wallet is no administrator, and cannot appoint one; add --admin-key FILE");
        }
        return MemberDecision.assign(key, role, files, wallet::read, club, dispatch);
    }
}
