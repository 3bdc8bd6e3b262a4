package org.kindling.cli.peer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.TokenOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.wallet.FeeOption;
import org.kindling.cli.wallet.TransactionSender;
import org.kindling.client.wallet.WalletFile;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.AnchoredRecord;
import org.kindling.protocol.identity.IdentityReader;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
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
final class PeersAnchorCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Mixin
    private TokenOption token;

    @Option(names = "--wallet", paramLabel = "FILE", required = true, description = "Wallet that pays the fee.")
    private Path wallet;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private FeeOption price;

    @Option(
            names = {"--renew", "--again"},
            description = "Store another record although one exists, for example because the address has changed.")
    private boolean isAgain;

    @Override
    public void run() {
        KeyPair key = passphrase.read(wallet);
        JsonNode answer = WalletFile.exclusively(wallet, () -> {
            Transaction transaction = peer.ask(client -> anchor(client, key));
            return TransactionSender.send(transaction, peer, token);
        });
        printer.result(answer, answer.path("id").asText());
    }

    private Transaction anchor(ApiClient client, KeyPair key) throws IOException {
        PeerRecord record = record(client);
        requireNotAnchored(client, key, record);
        return price.sign(price.next(client, key), new Payload.Inscription(AnchoredRecord.content(record)));
    }

    private void requireNotAnchored(ApiClient client, KeyPair key, PeerRecord record) throws IOException {
        String owner = Address.of(key.publicKey())
                .text(client.read("/v1/network").path("addressPrefix").asText());
        Optional<String> existing = isAgain
                ? Optional.empty()
                : AnchoredRecords.by(client, owner, record.nodeId().hex());
        if (existing.isPresent()) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "a record of this peer " + existing.get()
                            + "; nothing was sent; to store another one, add --renew");
        }
    }

    /** The peer's own record, from its capsule file. */
    private static PeerRecord record(ApiClient client) throws IOException {
        String node = client.read("/v1/status").path("node").asText();
        try {
            return IdentityReader.capsuleFile(client.readBytes("/v1/capsule/file")).records().stream()
                    .filter(record -> record.nodeId().hex().equals(node)
                            && !record.endpoints().isEmpty())
                    .findFirst()
                    .orElseThrow(() -> new CommandFailed(
                            ExitCode.REFUSED,
                            "this peer advertises no address to store; start it with --advertise HOST:PORT"));
        } catch (MalformedException e) {
            throw new IOException("the peer's capsule file is invalid: " + e.getMessage(), e);
        }
    }

    /** Finds peer records that a wallet has already anchored in the ledger, or that wait for a block. */
    private static final class AnchoredRecords {
        private static final int TRANSACTIONS_MAX = 100;
        private static final String MEMPOOL = "/v1/mempool?count=" + TRANSACTIONS_MAX;

        private AnchoredRecords() {}

        /**
         * Describes where the newest such record is; empty if there is none among the last 100 transactions.
         *
         * @param owner address that paid for it
         * @param node the peer's node id in hex
         */
        static Optional<String> by(ApiClient client, String owner, String node) throws IOException {
            JsonNode page = client.read(MEMPOOL);
            while (true) {
                for (JsonNode waiting : page.path("transactions")) {
                    if (waiting.path("sender").asText().equals(owner) && isOf(waiting, node)) {
                        return Optional.of("is already waiting for a block");
                    }
                }
                if (!page.has("next")) {
                    break;
                }
                page = client.read(MEMPOOL + "&after=" + page.path("next").asText());
            }
            JsonNode history = client.read("/v1/accounts/" + owner + "/history?count=" + TRANSACTIONS_MAX);
            for (JsonNode line : history.path("lines")) {
                boolean isPaidFor = line.path("sent").asLong() > 0;
                Optional<JsonNode> transaction =
                        isPaidFor ? client.find("/v1/txs/" + line.path("id").asText()) : Optional.empty();
                if (transaction.filter(found -> isOf(found, node)).isPresent()) {
                    return Optional.of("is already anchored at height "
                            + line.path("height").asLong());
                }
            }
            return Optional.empty();
        }

        private static boolean isOf(JsonNode transaction, String node) {
            Bytes content = Bytes.wrap(
                    HexFormat.of().parseHex(transaction.path("recordHex").asText()));
            return AnchoredRecord.in(content)
                    .filter(record -> record.nodeId().hex().equals(node))
                    .isPresent();
        }
    }
}
