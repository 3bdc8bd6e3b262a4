package org.kindling.cli.file;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.json.Answer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.member.AccessRules;
import org.kindling.api.member.RoleName;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.ActorOption;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.cli.wallet.send.SignatureRequest;
import org.kindling.client.TransactionSigner;
import org.kindling.client.file.FileSigner;
import org.kindling.client.wallet.NodeKey;
import org.kindling.client.wallet.Wallet;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The wallet that signs records of files, with the options of its transactions. */
final class RecordSigning implements IgnoredOption.Source {
    @Mixin
    private ActorOption actor;

    @Mixin
    private FeeOption price;

    @Mixin
    private Continuation continuation;

    @Mixin
    private WaitTargetOption waiting;

    @Option(
            names = "--fee",
            paramLabel = "UNITS",
            converter = Count.FromZero.class,
            description = "Fee for the producer of the block (default: the lowest that the peer accepts).")
    private @Nullable Long fee;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Where several keys must sign: new file for the next signer (default: standard output).")
    private @Nullable Path out;

    private @Nullable PartlySigned begun;

    @Override
    public Optional<IgnoredOption> ignored() {
        return Optional.of(new IgnoredOption("--save", "no other key must sign"))
                .filter(any -> begun == null);
    }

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
        LedgerWords unused = session.words();
        waiting.requireReachable(peer);
        Wallet wallet = actor.signer(peer);
        NetworkAnswer network = peer.read(PeerRoutes.NETWORK);
        TransactionSigner unusedNext = peer.query(client -> price.next(client, network, wallet));
        PublicKey owner = peer.query(client -> client.account(wallet.address()))
                .keys()
                .map(AccountAnswer.Keys::firstKey)
                .orElse(wallet.publicKey());
        requireMember(owner, network, peer);
        return new FileSigner(owner, record -> {
            check.run();
            session.progress().clear();
            try {
                return WalletFile.exclusively(
                        NodeKey.file(actor.wallet().file()), () -> send(wallet, record, network, peer));
            } catch (CommandFailed e) {
                // The client answers this refusal with a smaller record.
                throw Sending.refusal(e)
                        .filter(refused -> refused.is(Fault.QUOTA_USED_UP))
                        .orElseThrow(() -> Sending.withFunds(e, owner, peer));
            }
        });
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

    private Optional<Hash> send(Wallet wallet, Payload record, NetworkAnswer network, PeerOption peer) {
        TransactionSigner next = peer.query(client -> price.next(client, network, wallet));
        if (next.needsOthers()) {
            begun = peer.query(client -> price.terms(fee).begin(next, record));
            return Optional.empty();
        }
        return Optional.of(continuation
                .send(
                        wallet.publicKey(),
                        record,
                        client -> price.terms(fee).sign(price.next(client, network, wallet), record, Optional.empty()))
                .id());
    }

    /** If a record waits for other signers, prints it as the result of the command, and returns true. */
    boolean passesOn(Printer printer) {
        if (begun != null) {
            SignatureRequest.passOn(begun, out, printer);
        }
        return begun != null;
    }

    /** Waits as {@code --wait} demands. */
    void await(List<Hash> transactions, FileSession session) {
        for (Hash id : transactions) {
            Optional<Answer<TransactionAnswer>> unused = waiting.untilReported(id, session.peer(), session.printer());
        }
    }
}
