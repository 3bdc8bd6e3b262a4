package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.peer.shell.PeerNetworkFixture.door;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;
import static org.kindling.peer.shell.PeerNetworkFixture.until;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.transfer.NetworkExport;
import org.kindling.peer.shell.transfer.NetworkFile;
import org.kindling.peer.shell.transfer.NetworkImport;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Transaction;

/** A network with validators moves to another peer while it makes blocks. */
final class NetworkTransferIT {
    private static final int SHA_256_BYTES = 32;

    @TempDir
    private Path directory;

    @Test
    void theImportedPeerStartsAloneWithTheWholeLedgerAndContinuesWithOthers() throws Exception {
        Path data = directory.resolve("peer");
        Path file = directory.resolve("network");
        try (PeerNetworkFixture network = PeerNetworkFixture.ofValidators(List.of(data))) {
            PeerNode validator = network.start(network.options(data).mining());
            Transaction payment = network.payment(0);
            settle(validator.submit(payment));
            until(
                    validator,
                    view -> view.account(PeerNetworkFixture.POOR).balance().units() > 0);
            until(validator, view -> view.finality().lastHeight().value() > 2);
            // The file has only the votes that are in blocks.
            long voted = settle(validator.ask(PeerView::head)).height().value();
            until(validator, view -> view.finality().lastHeight().value() > voted + 1);

            NetworkFile.Summary exported = new NetworkExport(data, file).run(percent -> {});
            new NetworkImport(file, directory.resolve("copy")).run(percent -> {});

            PeerNode alone = network.start(PeerOptions.in(directory.resolve("copy")));
            PeerView.Head head = settle(alone.ask(PeerView::head));
            assertThat(head.block()).isEqualTo(exported.block());
            boolean hasFinalBlocks =
                    settle(alone.ask(view -> view.finality().lastHeight().value() > 0));
            assertThat(hasFinalBlocks).isTrue();
            Amount paid = settle(
                    alone.ask(view -> view.account(PeerNetworkFixture.POOR).balance()));
            assertThat(paid).isEqualTo(Amount.of(1_000));
            settle(alone.close());
            PeerNode together =
                    network.start(PeerOptions.in(directory.resolve("copy")).knowing(List.of(door(validator))));
            until(together, view -> view.finality().lastHeight().value() > exported.height());

            forge(file, payment);
            assertThatThrownBy(() -> new NetworkImport(file, directory.resolve("forged")).run(percent -> {}))
                    .isInstanceOf(NetworkFile.Invalid.class)
                    .hasMessageContaining("signature");
        }
    }

    /** Replaces the signature of a transaction, which no block id covers, and the checksum of the file. */
    private static void forge(Path file, Transaction payment) throws Exception {
        byte[] content = Files.readAllBytes(file);
        String text = new String(content, StandardCharsets.ISO_8859_1);
        String signature = new String(payment.signature().bytes().toArray(), StandardCharsets.ISO_8859_1);
        content[text.indexOf(signature)] ^= 1;
        int end = content.length - SHA_256_BYTES;
        System.arraycopy(Hash.sha256(Arrays.copyOf(content, end)).toArray(), 0, content, end, SHA_256_BYTES);
        Files.write(file, content);
    }
}
