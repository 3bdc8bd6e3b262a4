package org.kindling.cli.file;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.file.FileRecordSummary;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.api.member.AccessRules;
import org.kindling.api.member.RoleName;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.ActorOption;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.HeldUpPayments;
import org.kindling.cli.transaction.Sender;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.cli.wallet.send.CosignOption;
import org.kindling.client.file.FileSigner;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.membership.MemberRole;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The wallet that signs records of files, with the options of its transactions. */
final class RecordSigning {
    static final String WAITS = "Without --timeout, it waits up to five minutes for a block.";

    private static final int INTERVALS_MIN = 10;
    private static final int SECONDS_MIN = 15;

    @Mixin
    private ActorOption actor;

    @Mixin
    private FeeOption price;

    @Mixin
    @SuppressWarnings("UnusedVariable") // the sender finds it in the command
    private Continuation continuation;

    @Mixin
    private WaitTargetOption waiting;

    @Option(
            names = "--fee",
            paramLabel = "UNITS",
            converter = Count.FromZero.class,
            description = "Fee for the producer of the block (default: the lowest that the peer accepts).")
    private @Nullable Long fee;

    @Mixin
    private CosignOption cosign;

    private @Nullable PartlySigned begun;

    WaitTargetOption waiting() {
        return waiting;
    }

    /**
     * Refuses a wallet that cannot write for the account.
     *
     * @param check runs before each signature
     */
    FileSigner signer(FileSession session, Runnable check) {
        PeerOption peer = session.peer();
        LedgerWords _ = session.words();
        waiting.requireReachable(peer);
        Club.ifAny(peer).filter(any -> !actor.isNamed()).ifPresent(this::requireAccount);
        Wallet wallet = actor.signer(peer);
        Sender sender = price.sender(actor.wallet().file(), wallet, fee, peer);
        boolean isShared = sender.needsOthers();
        AccountAnswer account = peer.query(client -> client.account(wallet.address()));
        PublicKey owner = account.keys().map(AccountAnswer.Keys::firstKey).orElse(wallet.publicKey());
        NetworkAnswer network = peer.read(PeerRoutes.NETWORK);
        requireMember(owner, network, peer);
        Duration timeout = blockTimeout(network, peer);
        session.waitForBlocks(timeout);
        awaitEarlier(account, timeout, peer);
        FileSigner.Sender records = record -> {
            check.run();
            session.progress().clear();
            try {
                begun = isShared ? sender.begin(record).orElse(null) : null;
                return begun == null ? Optional.of(sender.send(record).id()) : Optional.empty();
            } catch (CommandFailed e) {
                // The client answers this refusal with a smaller record.
                throw Sending.refusal(e)
                        .filter(refused -> refused.is(Fault.QUOTA_USED_UP))
                        .orElseThrow(() -> e);
            }
        };
        return new FileSigner(owner, records, OptionalLong.of(fee == null ? 0 : fee));
    }

    /** Rationale for the minimum: a short {@code --timeout} may be meant for copies or finality, which come later. */
    private Duration blockTimeout(NetworkAnswer network, PeerOption peer) {
        if (!peer.command().commandLine().getParseResult().hasMatchedOption("--timeout")) {
            return FileSession.BLOCK_TIMEOUT;
        }
        Duration least = Duration.ofMillis(network.blockIntervalMillis().orElse(0L) * INTERVALS_MIN)
                .plusSeconds(SECONDS_MIN);
        return Collections.max(List.of(waiting.timeout(), least));
    }

    /** Rationale: a record that still waits would undo what this command finds done already. */
    private static void awaitEarlier(AccountAnswer account, Duration timeout, PeerOption peer) {
        if (account.nonce() >= account.nextNonce() && !mayLackNonce(account, peer)) {
            return;
        }
        List<TransactionSummary> records = Sending.waiting(peer).stream()
                .filter(each ->
                        each.sender().equals(account.address()) && act(each).isPresent())
                .toList();
        records.stream()
                .filter(record -> isErasure(record) && record.nonce() < account.nextNonce())
                .forEach(record -> new Printer(peer.command())
                        .message(
                                "warning: an earlier order of this account to erase files for good is in no block yet; "
                                        + HeldUpPayments.withdrawal(record.id(), account)));
        WaitOption.untilNothingMissing("a block", timeout, () -> {
            AccountAnswer now = peer.query(client -> client.account(account.address()));
            records.forEach(record -> requireNotHeldUp(record, now, peer));
            return records.stream()
                    .filter(record -> now.nonce() <= record.nonce() && record.nonce() < now.nextNonce())
                    .findFirst()
                    .map(record -> "an earlier change of files by this account still waits, so nothing was signed;"
                            + " 'kindling tx " + record.id().hex() + "' says why; repeat the command afterwards"
                            + (isErasure(record)
                                    ? "\nthat change erases files for good; "
                                            + HeldUpPayments.withdrawal(record.id(), now)
                                    : ""));
        });
    }

    /** Saves reading the whole mempool. True if the peer cannot tell. */
    private static boolean mayLackNonce(AccountAnswer account, PeerOption peer) {
        try {
            return peer.query(client -> client.call(PeerRoutes.MARKS.at().with("account", account.address())))
                    .missingNonce()
                    .isPresent();
        } catch (CommandFailed unknown) {
            return true;
        }
    }

    /** No block can be awaited for a record behind a missing nonce. An addition there undoes nothing. */
    private static void requireNotHeldUp(TransactionSummary record, AccountAnswer account, PeerOption peer) {
        String act = act(record).orElseThrow();
        if (record.nonce() > account.nextNonce() && !act.equals("add")) {
            HeldUpPayments.warnOfRemedy(account, peer);
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "an earlier order of this account to " + act
                                    + " files waits behind a missing nonce, so nothing was signed; "
                                    + HeldUpPayments.withdrawal(record.id(), account)
                                    + "\nthen, or to let it take effect, "
                                    + HeldUpPayments.remedy(account))
                    .because(Fault.NONCE_GAP.slug());
        }
    }

    private static boolean isErasure(TransactionSummary record) {
        return act(record).equals(Optional.of("erase"));
    }

    private static Optional<String> act(TransactionSummary transaction) {
        return transaction.payload() instanceof PayloadSummary.Inscription data
                ? data.fileRecord().map(FileRecordSummary::act)
                : Optional.empty();
    }

    /** A record needs a sending account, and that of the founder's key is the treasury. */
    private void requireAccount(Club club) {
        PublicKey own = actor.wallet().key().publicKey();
        if (club.treasuryKey().equals(Optional.of(own))
                && club.has(own, MemberRole.ADMIN)
                && !club.signers(own).keys().contains(own)) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "'" + actor.wallet().file()
                                    + "' does not sign for the treasury, and has no other account; nothing"
                                    + " was signed; use the wallet of another administrator, or appoint one:"
                                    + " kindling member promote NAME --role admin --admin-key "
                                    + ShellWord.of(actor.wallet().file()))
                    .because(Fault.WRONG_SIGNERS.slug());
        }
    }

    private void requireMember(PublicKey owner, NetworkAnswer network, PeerOption peer) {
        boolean isPrivate = network.membership()
                .filter(rules -> rules.access() == AccessRules.Access.PRIVATE)
                .isPresent();
        if (isPrivate
                && peer.query(client -> client.find(PeerRoutes.MEMBER.at(owner.hex())))
                        .filter(member -> member.role() != RoleName.NONE
                                || member.treasury().orElse(false))
                        .isEmpty()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "'" + actor.wallet().file() + "' is no member's wallet; nothing was signed; join with an"
                                    + " invitation first: kindling wallet join WALLET INVITATION")
                    .because(Fault.NOT_A_MEMBER.slug());
        }
    }

    /** If a record waits for other signers, prints it as the result of the command, and returns true. */
    boolean passesOn(Printer printer) {
        if (begun != null) {
            cosign.passOn(begun, printer);
        }
        return begun != null;
    }

    /** Waits as {@code --wait} demands. */
    void await(List<Hash> transactions, FileSession session) {
        transactions.forEach(Dispatch.of(session.peer())::await);
    }
}
