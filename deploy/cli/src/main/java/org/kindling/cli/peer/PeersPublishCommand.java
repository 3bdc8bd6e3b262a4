package org.kindling.cli.peer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.ledger.MempoolAnswer;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.Sender;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.PeerClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.AnchoredRecord;
import org.kindling.protocol.identity.IdentityReader;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling peers publish}: stores the record of a running peer in the ledger. */
@Command(
        name = "publish",
        aliases = "anchor",
        description = {
            "Store the address of a running peer in the ledger.",
            "A peer that has lost all other sources of peers finds the address in its own copy of the chain."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling peers publish --data me --wallet alice.wallet")
final class PeersPublishCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Option(
            names = "--wallet",
            paramLabel = "FILE|DIR",
            required = true,
            description = "Wallet that pays the fee, or the data directory of a peer.")
    private Path wallet;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private FeeOption price;

    @Mixin
    private Continuation continuation;

    @Option(
            names = {"--renew", "--again"},
            description = "Store another record although one exists, for example because the address has changed.")
    private boolean isAgain;

    @Override
    public void run() {
        KeyPair key = passphrase.readAny(wallet);
        Sender sender = price.sender(wallet, Wallet.of(key), peer);
        SubmitAnswer answer = sender.exclusively(() -> {
            Payload payload = continuation.plan(
                    Payload.class,
                    () -> new Payload.Inscription(
                            AnchoredRecord.content(peer.query(client -> unpublishedRecord(client, key)))));
            return sender.send(payload).transaction();
        });
        printer.result(answer, answer.id().hex());
    }

    private PeerRecord unpublishedRecord(PeerClient client, KeyPair key) throws IOException {
        PeerRecord record = record(client);
        String owner = Address.of(key.publicKey()).text(client.network().addressPrefix());
        Optional<String> existing = isAgain ? Optional.empty() : PublishedRecords.by(client, owner, record.nodeId());
        if (existing.isPresent()) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "a record of this peer " + existing.get()
                            + "; nothing was sent; to store another one, add --renew");
        }
        return record;
    }

    /** The peer's own record, from its capsule file. */
    private static PeerRecord record(PeerClient client) throws IOException {
        NodeId node = client.status().node();
        try {
            return IdentityReader.capsuleFile(client.call(PeerRoutes.CAPSULE_FILE.at())).records().stream()
                    .filter(record ->
                            record.nodeId().equals(node) && !record.endpoints().isEmpty())
                    .findFirst()
                    .orElseThrow(() -> new CommandFailed(
                            ExitCode.REFUSED,
                            "this peer advertises no address to store; start it with --advertise HOST:PORT"));
        } catch (MalformedException e) {
            throw new IOException("the peer's capsule file is invalid: " + e.getMessage(), e);
        }
    }

    /** Finds peer records that a wallet has already published in the ledger, or that wait for a block. */
    private static final class PublishedRecords {
        private static final int TRANSACTIONS_MAX = 100;

        private PublishedRecords() {}

        /**
         * Describes where the newest such record is; empty if there is none among the last 100 transactions.
         *
         * @param owner address that paid for it
         */
        static Optional<String> by(PeerClient client, String owner, NodeId node) throws IOException {
            ApiRoute.Target<Void, MempoolAnswer> mempool =
                    PeerRoutes.MEMPOOL.at().with("count", TRANSACTIONS_MAX);
            MempoolAnswer page = client.call(mempool);
            while (true) {
                for (TransactionSummary waiting : page.transactions()) {
                    if (waiting.sender().equals(owner) && isOf(waiting, node)) {
                        return Optional.of("is already waiting for a block");
                    }
                }
                if (page.next().isEmpty()) {
                    break;
                }
                page = client.call(mempool.with("after", page.next().get()));
            }
            for (HistoryAnswer.Line line : client.call(
                            PeerRoutes.HISTORY.at(owner).with("count", TRANSACTIONS_MAX))
                    .lines()) {
                Optional<TransactionAnswer> paidFor =
                        line.sent() > 0 ? client.transaction(line.id()) : Optional.empty();
                if (paidFor.flatMap(TransactionAnswer::transaction)
                        .filter(found -> isOf(found, node))
                        .isPresent()) {
                    return Optional.of("is already published at height " + line.height());
                }
            }
            return Optional.empty();
        }

        private static boolean isOf(TransactionSummary transaction, NodeId node) {
            if (!(transaction.payload() instanceof PayloadSummary.Inscription inscription)) {
                return false;
            }
            Bytes content = Bytes.wrap(HexFormat.of().parseHex(inscription.recordHex()));
            return AnchoredRecord.in(content)
                    .filter(record -> record.nodeId().equals(node))
                    .isPresent();
        }
    }
}
