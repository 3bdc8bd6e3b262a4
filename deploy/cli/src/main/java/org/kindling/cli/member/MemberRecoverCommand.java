package org.kindling.cli.member;

import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.BooksAnswer;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.KeysText;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sender;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.SignersOption;
import org.kindling.cli.transaction.Succession;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MailedText;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.KeysCodec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling member recover}: gives an account whose keys are lost other signers, after its owner's delay. */
@Command(
        name = "recover",
        description = {
            "Give an account whose keys are lost other signers.",
            "Its owner must have allowed that with 'wallet set-keys --recovery'. The new signers control the account"
                    + " after the delay chosen there, unless the old ones object."
                    + " The treasury can always be recovered, after 14 days unless its signers chose another delay."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling member recover kd1… --signer annas-new.wallet --admin-key club/founder.wallet --data me",
            "  kindling member recover kindling-recovery:… --admin-key mine.wallet --data me      where several must agree"
        })
final class MemberRecoverCommand implements Runnable {
    private static final String SCHEME = "kindling-recovery:";

    @Parameters(
            paramLabel = AccountArgument.LABEL + "|TEXT",
            description = "The account, " + AccountArgument.FORMS
                    + ", or the recovery as another administrator's command has printed it.")
    private String subject;

    @Mixin
    private SignersOption signers;

    @Mixin
    private AdminOption admin;

    @Mixin
    private Dispatch dispatch;

    @Option(names = "--dry-run", description = "State the effect and any objection; sign nothing.")
    private boolean isDryRun;

    /** @param id of the transaction; absent while approvals are missing */
    private record Output(String account, String recovery, int missingApprovals, Optional<Hash> id) {}

    @Override
    public void run() {
        Optional<KeyRecovery> earlier = parse();
        if (signers.areNamed() == earlier.isPresent()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "name either an address and its new keys with --signer, or the text of a recovery");
        }
        Sender sender = admin.sender(dispatch.price(), dispatch.peer());
        NetworkAnswer network = dispatch.peer().read(PeerRoutes.NETWORK);
        Sending.require(Feature.KEY_CHANGES, network, "a recovery");
        dispatch.requireReachable();
        String address = earlier.map(
                        known -> LedgerArguments.address(known.content().account(), network.addressPrefix()))
                .orElseGet(() -> LedgerWords.of(dispatch.peer()).address(subject));
        int needed = network.membership().orElseThrow().adminsNeeded();
        if (isDryRun) {
            approved(earlier, network, address);
            dispatch.printer().message("nothing was signed, because of --dry-run");
            return;
        }
        PayloadV2.RecoverKeys planned = dispatch.continuation().plan(PayloadV2.RecoverKeys.class, () -> {
            KeyRecovery.Content content = approved(earlier, network, address);
            return new PayloadV2.RecoverKeys(new KeyRecovery(
                    content,
                    admin.approvals(
                            earlier.map(KeyRecovery::approvals).orElse(List.of()), dispatch.peer(), content::sign)));
        });
        submit(planned.recovery(), sender, address, needed);
    }

    /** What is to be approved; it must be what others have approved before. */
    private KeyRecovery.Content approved(Optional<KeyRecovery> earlier, NetworkAnswer network, String address) {
        KeyRecovery.Content content = content(
                network,
                address,
                dispatch.peer()
                        .query(signers::signers)
                        .orElseGet(() -> earlier.orElseThrow().content().signers()));
        if (earlier.filter(known -> !known.content().equals(content)).isPresent()) {
            throw refusal(
                    Fault.KEYS_CHANGED_SINCE, "this recovery is for another network, or the keys have changed since");
        }
        return content;
    }

    private KeyRecovery.Content content(NetworkAnswer network, String address, Signers next) {
        AccountAnswer account = dispatch.peer().query(client -> client.account(address));
        Club club = Club.underAnyRules(dispatch.peer());
        Optional<BooksAnswer.Treasury> treasury =
                club.totals().treasury().filter(known -> known.address().equals(address));
        PublicKey first = treasury.map(BooksAnswer.Treasury::key)
                .or(() -> account.keys()
                        .filter(keys -> keys.present().recoveryMillis() > 0)
                        .map(AccountAnswer.Keys::firstKey))
                .orElseThrow(() ->
                        refusal(Fault.RECOVERY_NOT_CHOSEN, "the owner of " + address + " has not allowed a recovery"));
        long delayMillis = TreasuryGuard.recoveryMillis(new Preview(club.state()), first);
        Succession succession = new Succession(club, first, next, /* isRecovery= */ true);
        succession.requireSafe();
        Signers stored = signers.byMembers(club, first, next);
        dispatch.printer()
                .message("this gives " + address
                        + (treasury.isPresent()
                                ? ", the treasury"
                                : ", with "
                                        + (network.amounts().equals(Unit.PLAIN)
                                                ? Count.of(account.net(), "unit")
                                                : club.text(account.net())))
                        + ", to "
                        + KeysText.of(next) + ", unless its signers object within "
                        + Durations.approximate(Duration.ofMillis(delayMillis))
                        + (Feature.PAUSES.isIn(network.versionOfRules())
                                ? "; that time pauses while the network stands still"
                                : "")
                        + (account.keys().flatMap(AccountAnswer.Keys::recovery).isPresent()
                                ? "; it replaces the recovery that is under way, so the delay begins anew"
                                : ""));
        succession.lines().forEach(dispatch.printer()::message);
        succession.roles().forEach(dispatch.printer()::message);
        treasury.flatMap(any -> club.unguarded(club.signers(first))).ifPresent(dispatch.printer()::message);
        return new KeyRecovery.Content(
                network.id(),
                first,
                account.keys().map(AccountAnswer.Keys::sequence).orElse(0L),
                stored);
    }

    private void submit(KeyRecovery recovery, Sender sender, String address, int needed) {
        String text = SCHEME + Base64.getUrlEncoder().withoutPadding().encodeToString(KeysCodec.encode(recovery));
        int missing = Math.max(0, needed - recovery.approvals().size());
        if (missing > 0) {
            dispatch.printer()
                    .message("nothing was changed yet: " + Count.of(missing, "more administrator")
                            + " must approve this with: kindling member recover TEXT --admin-key FILE --data DIR");
            dispatch.printer().result(new Output(address, text, missing, Optional.empty()), text);
            return;
        }
        Hash id = sender.send(new PayloadV2.RecoverKeys(recovery)).id();
        dispatch.printer()
                .message("the delay begins with the next block; its end is shown by: kindling wallet keys " + address);
        dispatch.finish(id, new Output(address, text, 0, Optional.of(id)));
    }

    private Optional<KeyRecovery> parse() {
        MailedText mail = new MailedText(subject);
        if (!mail.mentions(SCHEME)) {
            return Optional.empty();
        }
        List<KeyRecovery> found = mail.values(SCHEME, MemberRecoverCommand::signed);
        if (found.size() != 1) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "this is not one whole recovery of 'kindling member'; ask its sender for a new copy");
        }
        return Optional.of(found.get(0));
    }

    private static Optional<KeyRecovery> signed(String text) {
        try {
            return Optional.of(KeysCodec.recovery(Base64.getUrlDecoder().decode(text.substring(SCHEME.length()))))
                    .filter(recovery -> recovery.isTrulySigned(SignatureRule.best()));
        } catch (MalformedException | IllegalArgumentException incomplete) {
            return Optional.empty();
        }
    }

    private static CommandFailed refusal(Fault fault, String why) {
        return new CommandFailed(ExitCode.REFUSED, why + "; nothing was signed").because(fault.slug());
    }
}
