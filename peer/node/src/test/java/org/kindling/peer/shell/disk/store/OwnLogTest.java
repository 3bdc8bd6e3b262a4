package org.kindling.peer.shell.disk.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.RecordedReports;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.peer.shell.disk.log.ChannelFile;
import org.kindling.peer.shell.disk.log.LogFrame;
import org.kindling.peer.shell.disk.log.LogHeader;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;

final class OwnLogTest {
    private static final Transaction FIRST = TestBlocks.transaction(1);
    private static final Transaction SECOND = TestBlocks.transaction(2);
    private static final Transaction THIRD = TestBlocks.transaction(3);

    @TempDir
    private Path directory;

    private final RecordedReports reports = new RecordedReports();

    @Test
    void transactionsAreReadOldestFirst() throws IOException {
        try (OwnLog log = open()) {
            log.append(List.of(FIRST), 0, LastSigned.NOTHING, List.of());
            log.append(List.of(SECOND, FIRST, SECOND), 7, LastSigned.NOTHING, List.of());
            log.append(List.of(), 3, LastSigned.NOTHING, List.of());
        }

        try (OwnLog again = open()) {
            assertThat(again.transactions()).containsExactly(FIRST, SECOND);
            assertThat(again.sequence()).isEqualTo(7);
        }
        assertThat(reports.lines()).isEmpty();
    }

    @Test
    void theLastSignedVoteSurvivesARestartAndARewrite() throws IOException {
        LastSigned signed = new LastSigned(Slot.of(7), Slot.of(8), true);
        try (OwnLog log = open()) {
            log.append(List.of(FIRST), 0, new LastSigned(Slot.of(6), Slot.of(7), false), List.of());
            log.append(List.of(), 0, signed, List.of());
        }

        try (OwnLog again = open()) {
            assertThat(again.lastSigned()).isEqualTo(signed);
            again.forget(Set.of(FIRST.id()));
        }
        try (OwnLog tidied = open()) {
            assertThat(tidied.transactions()).isEmpty();
            assertThat(tidied.lastSigned()).isEqualTo(signed);
        }
    }

    @Test
    void forgottenTransactionsAreGoneAndTheRestStays() throws IOException {
        try (OwnLog log = open()) {
            log.append(List.of(FIRST, SECOND), 9, LastSigned.NOTHING, List.of());
            long before = Files.size(directory.resolve("own.log"));

            log.forget(Set.of(FIRST.id()));

            assertThat(log.transactions()).containsExactly(SECOND);
            assertThat(Files.size(directory.resolve("own.log"))).isLessThan(before);
            log.append(List.of(THIRD), 0, LastSigned.NOTHING, List.of());
        }
        try (OwnLog again = open()) {
            assertThat(again.transactions()).containsExactly(SECOND, THIRD);
            assertThat(again.sequence()).isEqualTo(9);
        }
    }

    @Test
    void aLargeLogIsRewrittenInParts() throws IOException {
        List<Transaction> all = IntStream.range(0, 100)
                .mapToObj(nonce -> BlockFixture.order(
                        BlockFixture.ALICE, nonce, 1, new Payload.Inscription(Bytes.wrap(new byte[60_000]))))
                .toList();
        try (OwnLog log = open()) {
            log.append(all, 9, LastSigned.NOTHING, List.of());
            log.forget(Set.of(all.get(0).id()));

            assertThat(log.find(List.of(all.get(99).id()))).containsExactly(all.get(99));
        }
        try (OwnLog again = open()) {
            assertThat(again.transactions()).isEqualTo(all.subList(1, 100));
            assertThat(again.sequence()).isEqualTo(9);
        }
    }

    @Test
    void damageCostsOnlyTheTransactionItHits() throws IOException {
        try (OwnLog log = open()) {
            log.append(List.of(FIRST), 0, LastSigned.NOTHING, List.of());
            log.append(List.of(SECOND), 5, LastSigned.NOTHING, List.of());
            log.append(List.of(THIRD), 0, LastSigned.NOTHING, List.of());
        }
        byte[] bytes = Files.readAllBytes(directory.resolve("own.log"));
        bytes[LogHeader.BYTES + LogFrame.HEADER_BYTES + 10] ^= 1;
        Files.write(directory.resolve("own.log"), bytes);

        try (OwnLog again = open()) {
            assertThat(again.transactions()).containsExactly(SECOND, THIRD);
            assertThat(again.sequence()).isEqualTo(5);
        }
        assertThat(reports.kinds()).containsExactly(DiskReport.Kind.DAMAGE_SKIPPED);
    }

    private OwnLog open() throws IOException {
        return OwnLog.open(directory.resolve("own.log"), TestBlocks.SPEC.id(), ChannelFile::open, reports);
    }
}
