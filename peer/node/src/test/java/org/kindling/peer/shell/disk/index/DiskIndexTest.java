package org.kindling.peer.shell.disk.index;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.Excerpt;
import org.kindling.peer.shell.disk.HistoryFilter;
import org.kindling.peer.shell.disk.HistoryLine;
import org.kindling.peer.shell.disk.HistoryPage;
import org.kindling.peer.shell.disk.IndexProgress;
import org.kindling.peer.shell.disk.Location;
import org.kindling.peer.shell.disk.RecordedReports;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.peer.shell.disk.blocks.BlockLog;
import org.kindling.peer.shell.disk.log.ChannelFile;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Transaction;

final class DiskIndexTest {
    private static final Amount REWARD = TestBlocks.SPEC.blockReward();

    @TempDir
    private Path directory;

    private final RecordedReports reports = new RecordedReports();
    private final List<Block> trunk = TestBlocks.chain(8, 3);
    private final Hash tip = trunk.get(7).id();
    private BlockLog blocks;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @BeforeEach
    void writeTheTrunk() throws IOException {
        blocks = BlockLog.open(
                directory.resolve("blocks.log"),
                TestBlocks.SPEC.id(),
                ChannelFile::open,
                reports,
                (file, frozen) -> {});
        blocks.append(trunk);
    }

    @AfterEach
    void closeTheLog() throws IOException {
        blocks.close();
    }

    @Test
    void everyTransactionIsFoundAtItsPosition() throws IOException {
        try (DiskIndex index = open()) {
            assertThat(index.follow(tip, 100)).isTrue();

            assertKnows(index, trunk);
            assertThat(index.height()).isEqualTo(Height.of(8));
            assertThat(index.transaction(Hash.ZERO)).isEmpty();
        }
    }

    @Test
    void largeBlocksThatAreReadAheadAreIndexedInOrder() throws IOException {
        List<Block> large = TestBlocks.branch(TestBlocks.GENESIS, 1, 9, 7, ReadAhead.TRANSACTIONS_MIN);
        blocks.append(large);

        try (DiskIndex index = open()) {
            assertThat(index.follow(large.get(8).id(), 4)).isFalse();
            assertThat(index.height()).isEqualTo(Height.of(4));
            assertThat(index.follow(large.get(8).id(), 100)).isTrue();

            assertKnows(index, large);
        }
    }

    @Test
    void historyIsNewestFirstAndCanBeReadPageByPage() throws IOException {
        try (DiskIndex index = open()) {
            index.follow(tip, 100);
            for (int person = 0; person < 8; person++) {
                List<HistoryLine> expected = linesByHand(trunk, TestBlocks.person(person));

                List<HistoryLine> whole = index.history(TestBlocks.person(person), 1_000, ChainPosition.END);
                List<HistoryLine> pages = new ArrayList<>();
                ChainPosition before = ChainPosition.END;
                for (List<HistoryLine> page = index.history(TestBlocks.person(person), 2, before);
                        !page.isEmpty();
                        page = index.history(TestBlocks.person(person), 2, before)) {
                    pages.addAll(page);
                    before = page.get(page.size() - 1).position();
                }

                assertThat(whole).isEqualTo(expected);
                assertThat(pages).isEqualTo(expected);
            }
        }
    }

    @Test
    void pagesThatContinueBelowTheHeightOfTheirLastLineMissNothing() throws IOException {
        try (DiskIndex index = open()) {
            index.follow(tip, 100);
            for (int person = 0; person < 8; person++) {
                Address address = TestBlocks.person(person);
                List<HistoryLine> pages = new ArrayList<>();
                ChainPosition before = ChainPosition.END;
                for (List<HistoryLine> page = wholeBlocks(index, address, before);
                        !page.isEmpty();
                        page = wholeBlocks(index, address, before)) {
                    pages.addAll(page);
                    before = new ChainPosition(
                            page.get(page.size() - 1).position().height(), 0);
                }

                assertThat(pages).isEqualTo(linesByHand(trunk, address));
            }
        }
    }

    private static List<HistoryLine> wholeBlocks(DiskIndex index, Address address, ChainPosition before) {
        return index.page(address, HistoryFilter.ALL, 1, before, true).lines();
    }

    @Test
    void filteredPagesAreCompleteAndShortIfManyLinesAreSkipped() throws IOException {
        List<Block> chain = new ArrayList<>(trunk);
        chain.addAll(TestBlocks.branch(tip, 9, 500, 0, 0));
        blocks.append(chain.subList(8, chain.size()));
        Address producer = TestBlocks.person(0);
        HistoryFilter transactions =
                new HistoryFilter(Optional.of(HistoryLine.Kind.TRANSACTION), Instant.MIN, Instant.MAX);
        try (DiskIndex index = open()) {
            index.follow(chain.get(chain.size() - 1).id(), 1_000);

            List<HistoryLine> found = new ArrayList<>();
            HistoryPage page = index.page(producer, transactions, 2, ChainPosition.END, true);
            assertThat(page.lines()).as("200 rewards are skipped").isEmpty();
            while (page.next().isPresent()) {
                page = index.page(producer, transactions, 2, page.next().get(), false);
                found.addAll(page.lines());
            }

            assertThat(found)
                    .isNotEmpty()
                    .isEqualTo(linesByHand(trunk, producer).stream()
                            .filter(line -> line.kind() == HistoryLine.Kind.TRANSACTION)
                            .toList());
        }
    }

    @Test
    void aPeriodIncludesBothLimitsAndSkipsLaterBlocksAtOnce() throws IOException {
        List<Block> chain = new ArrayList<>(trunk);
        chain.addAll(TestBlocks.branch(tip, 9, 500, 0, 0));
        blocks.append(chain.subList(8, chain.size()));
        Address producer = TestBlocks.person(0);
        try (DiskIndex index = open()) {
            index.follow(chain.get(chain.size() - 1).id(), 1_000);
            for (int first = 0; first < 10; first++) {
                for (int last = first; last < 10; last++) {
                    HistoryFilter period = new HistoryFilter(Optional.empty(), time(chain, first), time(chain, last));

                    HistoryPage page = index.page(producer, period, 100, ChainPosition.END, true);

                    assertThat(page.lines())
                            .as("blocks %s to %s", first, last)
                            .isEqualTo(linesByHand(chain.subList(first, last + 1), producer));
                    assertThat(page.next()).isEmpty();
                }
            }
        }
    }

    private static Instant time(List<Block> chain, int index) {
        return Instant.ofEpochMilli(chain.get(index).header().timeMillis());
    }

    @Test
    void theRewardOfABlockIsALineOfItsProducer() throws IOException {
        try (DiskIndex index = open()) {
            index.follow(tip, 100);

            HistoryLine newest =
                    index.history(TestBlocks.person(0), 1, ChainPosition.END).get(0);

            assertThat(newest.kind()).isEqualTo(HistoryLine.Kind.REWARD);
            assertThat(newest.received()).isEqualTo(Amount.of(REWARD.units() + 3 * 2));
        }
    }

    @Test
    void itFollowsAReorganisationAndDropsAbandonedBlocks() throws IOException {
        List<Block> branch = TestBlocks.branch(trunk.get(2).id(), 4, 3, 1, 2);
        blocks.append(branch);
        try (DiskIndex index = open()) {
            index.follow(tip, 100);

            assertThat(index.follow(branch.get(2).id(), 100)).isTrue();

            List<Block> best = new ArrayList<>(trunk.subList(0, 3));
            best.addAll(branch);
            assertKnows(index, best);
            for (Block abandoned : trunk.subList(3, 8)) {
                assertThat(index.transaction(abandoned.transactions().get(0).id()))
                        .isEmpty();
            }
            assertThat(index.history(TestBlocks.person(3), 100, ChainPosition.END))
                    .isEqualTo(linesByHand(best, TestBlocks.person(3)));
        }
    }

    @Test
    void whatWasConfirmedBeforeAndAfterARestartIsFoundTogether() throws IOException {
        try (DiskIndex index = open()) {
            index.follow(trunk.get(4).id(), 100);
        }

        try (DiskIndex index = open()) {
            index.follow(tip, 100);

            assertHasExactly(index, trunk);
        }
        try (DiskIndex index = open()) {
            assertHasExactly(index, trunk);
        }
        assertThat(reports.lines()).isEmpty();
    }

    @Test
    void aReorganisationMayAbandonBlocksFromBeforeARestart() throws IOException {
        List<Block> branch = TestBlocks.branch(trunk.get(2).id(), 4, 3, 1, 2);
        blocks.append(branch);
        List<Block> best = new ArrayList<>(trunk.subList(0, 3));
        best.addAll(branch);
        try (DiskIndex index = open()) {
            index.follow(trunk.get(4).id(), 100);
        }

        try (DiskIndex index = open()) {
            index.follow(tip, 100);
            assertThat(index.follow(branch.get(2).id(), 2))
                    .as("two blocks at once")
                    .isFalse();
            assertHasExactly(index, trunk.subList(0, 6));
            assertThat(index.follow(branch.get(2).id(), 100)).isTrue();
            assertHasExactly(index, best);
        }
        try (DiskIndex index = open()) {
            assertHasExactly(index, best);
            assertThat(index.follow(tip, 100)).isTrue();
            assertHasExactly(index, trunk);
        }
        assertThat(reports.lines()).isEmpty();
    }

    @Test
    void similarAddressesHaveSeparateHistories() throws IOException {
        Address one = new Address(Bytes.fromHex("0123456789abcdef" + "00".repeat(12)));
        Address other = new Address(Bytes.fromHex("0123456789abcdef" + "ff".repeat(12)));
        Block block = TestBlocks.block(tip, 9, 0, List.of(paymentTo(one, 1), paymentTo(other, 2), paymentTo(one, 3)));
        blocks.append(List.of(block));
        try (DiskIndex index = open()) {
            index.follow(block.id(), 100);

            for (Address address : List.of(one, other)) {
                assertThat(index.history(address, 10, ChainPosition.END))
                        .isNotEmpty()
                        .isEqualTo(linesByHand(List.of(block), address));
            }
        }
        assertThat(reports.lines()).isEmpty();
    }

    private static Transaction paymentTo(Address address, int number) {
        return TestBlocks.transaction(number, new Payload.Transfer(List.of(new Payment(address, Amount.of(1)))));
    }

    /** The index answers as if it had followed this chain only. */
    private void assertHasExactly(DiskIndex index, List<Block> chain) {
        assertKnows(index, chain);
        trunk.stream()
                .filter(block -> !chain.contains(block))
                .flatMap(block -> block.transactions().stream())
                .forEach(abandoned ->
                        assertThat(index.transaction(abandoned.id())).isEmpty());
        for (int person = 0; person < 8; person++) {
            Address address = TestBlocks.person(person);
            assertThat(index.history(address, 1_000, ChainPosition.END)).isEqualTo(linesByHand(chain, address));
        }
    }

    @Test
    void bothSidesOfAPaymentSeeItsFirstReferenceInWhicheverBlockItIs() throws IOException {
        Transaction payment = trunk.get(6).transactions().get(0);
        Address payer = payment.sender();
        Address payee = TestBlocks.person((int) payment.body().nonce() + 1);
        int number = (int) payment.body().nonce();
        Block next = TestBlocks.block(
                tip,
                9,
                0,
                List.of(
                        reference(number + 1, payment, "by another sender"),
                        reference(number, payment, "Fee class 5b"),
                        reference(number, payment, "too late")));
        Block last = TestBlocks.block(next.id(), 10, 0, List.of(reference(number + 8, payment, "later still")));
        blocks.append(List.of(next, last));
        try (DiskIndex index = open()) {
            index.follow(tip, 100);
            assertThat(references(index, payer, payment))
                    .as("without a reference")
                    .containsExactly(Optional.empty());

            index.follow(last.id(), 100);

            assertThat(references(index, payer, payment)).containsExactly(Optional.of("Fee class 5b"));
            assertThat(references(index, payee, payment)).containsExactly(Optional.of("Fee class 5b"));
        }
    }

    @Test
    void theReferenceOfAnAbandonedBlockIsForgotten() throws IOException {
        Transaction payment = trunk.get(2).transactions().get(0);
        int number = (int) payment.body().nonce();
        Block abandoned = TestBlocks.block(tip, 9, 0, List.of(reference(number, payment, "old")));
        Block best = TestBlocks.block(tip, 9, 1, List.of(reference(number + 8, payment, "new")));
        blocks.append(List.of(abandoned, best));
        try (DiskIndex index = open()) {
            index.follow(abandoned.id(), 100);
            assertThat(index.reference(payment.id(), payment.sender())).contains("old");

            index.follow(tip, 100);
            assertThat(index.reference(payment.id(), payment.sender())).isEmpty();
            index.follow(best.id(), 100);

            assertThat(index.reference(payment.id(), payment.sender())).contains("new");
        }
    }

    @Test
    void aWrongPositionOfAReferenceIsNeverReturnedAndTheIndexIsRebuilt() throws IOException {
        Transaction payment = trunk.get(0).transactions().get(0);
        plant(tables -> tables.addReference(payment.id(), payment.sender(), new ChainPosition(Height.of(2), 1)));

        try (DiskIndex index = open()) {
            assertThat(index.reference(payment.id(), payment.sender())).isEmpty();
            assertThat(index.height()).isEqualTo(Height.GENESIS);
        }
    }

    @Test
    void theIndexOfAnOlderReleaseIsRebuiltWithoutAWarning() throws IOException {
        try (DiskIndex index = open()) {
            index.follow(tip, 100);
        }
        SmallFile mark = new SmallFile(directory.resolve("index.clean"), reports);
        byte[] withVersion = mark.read().orElseThrow();
        mark.write(Arrays.copyOf(withVersion, withVersion.length - 1));
        assertMadeAgain(DiskReport.Kind.MADE_AGAIN);

        withVersion = mark.read().orElseThrow();
        withVersion[withVersion.length - 1] = 2;
        mark.write(withVersion);
        assertMadeAgain(DiskReport.Kind.MADE_AGAIN);

        assertThat(reports.ordinary()).hasSize(2).isEqualTo(reports.lines());
    }

    /** The number determines the sender. */
    private static Transaction reference(int number, Transaction payment, String text) {
        return TestBlocks.transaction(number, new PaymentReference(payment.id(), text).inscription());
    }

    /** The reference in each line that this payment has in the history of an address. */
    private static List<Optional<String>> references(DiskIndex index, Address address, Transaction payment) {
        return index.history(address, 1_000, ChainPosition.END).stream()
                .filter(line -> line.transaction().equals(Optional.of(payment)))
                .map(HistoryLine::reference)
                .toList();
    }

    @Test
    void anIndexWithoutRoomForItsMarkIsClosedAndRebuilt() throws IOException {
        Path inTheWay =
                Files.createDirectories(directory.resolve("index.clean.new").resolve("full"));
        DiskIndex index = open();
        index.follow(tip, 100);

        index.close();

        assertThat(reports.lines()).singleElement().asString().contains("could not be marked as clean");
        Files.delete(inTheWay);
        try (DiskIndex again = open()) {
            assertThat(again.height()).isEqualTo(Height.GENESIS);
        }
    }

    @Test
    void itMovesInSmallStepsIfToldTo() throws IOException {
        try (DiskIndex index = open()) {
            assertThat(index.follow(tip, 3)).isFalse();
            assertThat(index.height()).isEqualTo(Height.of(3));
            assertThat(index.follow(tip, 3)).isFalse();
            assertThat(index.follow(tip, 3)).isTrue();

            assertKnows(index, trunk);
        }
    }

    @Test
    void itWaitsForBlocksThatAreNotOnDiskYet() throws IOException {
        Block next = TestBlocks.block(tip, 9, 0, List.of());
        try (DiskIndex index = open()) {
            assertThat(index.follow(next.id(), 100)).isFalse();
            blocks.append(List.of(next));

            assertThat(index.follow(next.id(), 100)).isTrue();
        }
    }

    @Test
    void afterACleanCloseItIsNotRebuilt() throws IOException {
        try (DiskIndex index = open()) {
            index.follow(tip, 100);
        }

        try (DiskIndex again = open()) {
            assertThat(again.height()).isEqualTo(Height.of(8));
            assertKnows(again, trunk);
        }
        assertThat(reports.lines()).isEmpty();
    }

    @Test
    void afterACrashItIsRebuiltWithoutAWarning() throws IOException {
        try (DiskIndex index = open()) {
            index.follow(tip, 100);
        }
        Files.delete(directory.resolve("index.clean"));

        assertMadeAgain(DiskReport.Kind.MADE_AGAIN);
        assertThat(reports.ordinary()).isEqualTo(reports.lines());
    }

    @Test
    void deletedFilesAreRebuilt() throws IOException {
        for (Path file : IndexTables.files(directory.resolve("index"))) {
            try (DiskIndex index = open()) {
                index.follow(tip, 100);
            }
            Files.delete(file);

            assertMadeAgain(DiskReport.Kind.REBUILT);
        }
    }

    @Test
    void corruptedFilesAreDetectedAndRebuilt() throws IOException {
        Random chance = new Random(5);
        for (Path file : IndexTables.files(directory.resolve("index"))) {
            for (int round = 0; round < 4; round++) {
                try (DiskIndex index = open()) {
                    index.follow(tip, 100);
                }
                byte[] bytes = Files.readAllBytes(file);
                byte[] noise = new byte[round == 0 ? bytes.length : 1 + chance.nextInt(5_000)];
                chance.nextBytes(noise);
                System.arraycopy(noise, 0, bytes, chance.nextInt(bytes.length - noise.length + 1), noise.length);
                Files.write(file, bytes);

                assertMadeAgain(DiskReport.Kind.REBUILT);
            }
        }
    }

    @Test
    void aWrongPositionIsNeverReturnedAndTheIndexIsRebuilt() throws IOException {
        Transaction first = trunk.get(0).transactions().get(0);
        plant(tables -> tables.addPlace(IndexTables.key(first.id()), new ChainPosition(Height.of(2), 0)));

        try (DiskIndex index = open()) {
            assertThat(index.transaction(first.id())).isEmpty();
            assertThat(index.height()).isEqualTo(Height.GENESIS);
            index.follow(tip, 100);
            assertKnows(index, trunk);
        }
        assertThat(reports.kinds()).containsExactly(DiskReport.Kind.REBUILT);
    }

    @Test
    void aWrongLineIsNeverReturnedAndTheIndexIsRebuilt() throws IOException {
        Address rich = TestBlocks.person(1);
        Block second = trunk.get(1);
        int foreign = IntStream.range(0, 3)
                .filter(i -> HistoryLinesTest.all(second, REWARD, Map.of()).stream()
                        .noneMatch(line -> line.address().equals(rich)
                                && line.entry().position().index() == i))
                .findFirst()
                .orElseThrow();
        plant(tables -> tables.addLine(rich, new ChainPosition(Height.of(2), foreign)));

        try (DiskIndex index = open()) {
            assertThat(index.history(rich, 1_000, ChainPosition.END)).isEmpty();
            index.follow(tip, 100);
            assertThat(index.history(rich, 1_000, ChainPosition.END)).isEqualTo(linesByHand(trunk, rich));
        }
    }

    @Test
    void anIndexThatKeepsFailingRecoversOnceTheDiskWorks() throws IOException {
        try (DiskIndex index = open()) {
            Path obstacle = failAtOnce();

            for (int i = 0; i < 10; i++) {
                assertThat(index.follow(tip, 100)).isFalse();
                assertThat(index.history(TestBlocks.person(0), 10, ChainPosition.END))
                        .isEmpty();
            }
            assertThat(reports.lines()).singleElement().asString().contains("after a pause");
            assertThat(index.progress().phase()).isEqualTo(IndexProgress.Phase.FAILED);
            assertThat(index.progress().nextTry()).isEqualTo(now.plusSeconds(5));

            removeObstacle(obstacle);
            assertThat(index.follow(tip, 100)).as("during the pause").isFalse();
            now = index.progress().nextTry();
            assertThat(index.follow(tip, 3)).isFalse();
            assertThat(index.progress().phase()).isEqualTo(IndexProgress.Phase.REBUILDING);
            assertThat(index.follow(tip, 100)).isTrue();

            assertKnows(index, trunk);
            assertThat(index.progress()).isEqualTo(IndexProgress.following(Height.of(8)));
        }
    }

    @Test
    void pausesGrowToTenMinutes() throws IOException {
        try (DiskIndex index = open()) {
            Path obstacle = failAtOnce();
            List<Long> pauses = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                index.follow(tip, 100);
                pauses.add(Duration.between(now, index.progress().nextTry()).toSeconds());
                now = index.progress().nextTry();
            }

            assertThat(pauses).startsWith(5L, 5L, 5L, 10L, 20L, 40L).endsWith(600L, 600L);
            removeObstacle(obstacle);
        }
    }

    @Test
    void anAnswerThatLacksADamagedBlockSaysSo() throws IOException {
        Address rich = TestBlocks.person(1);
        try (DiskIndex index = open()) {
            index.follow(tip, 100);
            HistoryLine oldest = index.history(rich, 1_000, ChainPosition.END).stream()
                    .reduce((newer, older) -> older)
                    .orElseThrow();
            assertThat(index.takeUnreadable()).isEmpty();
            Block block = trunk.get((int) oldest.position().height().value() - 1);
            try (FileChannel log = FileChannel.open(directory.resolve("blocks.log"), StandardOpenOption.WRITE)) {
                log.write(
                        ByteBuffer.allocate(64),
                        blocks.entry(block.id()).orElseThrow().place().offset() + 64);
            }

            assertThat(index.history(rich, 1_000, ChainPosition.END)).doesNotContain(oldest);
            assertThat(index.takeUnreadable()).contains(block.height());
        }
    }

    @Test
    void aLookupAndAProofNoticeDamageInAnotherTransactionOfTheBlock() throws IOException {
        try (DiskIndex index = open()) {
            index.follow(tip, 100);
            for (Block block : trunk.subList(0, 2)) {
                try (FileChannel log = FileChannel.open(directory.resolve("blocks.log"), StandardOpenOption.WRITE)) {
                    log.write(
                            ByteBuffer.wrap(new byte[] {7}),
                            blocks.entry(block.id()).orElseThrow().place().end() - 1);
                }
            }

            assertThat(index.transaction(trunk.get(0).transactions().get(0).id()))
                    .isEmpty();
            assertThat(index.takeUnreadable()).contains(Height.of(1));
            assertThat(index.inclusion(new ChainPosition(Height.of(2), 0), Height.of(2)))
                    .isEmpty();
            assertThat(index.takeUnreadable()).contains(Height.of(2));
        }
        assertThat(reports.kinds()).containsExactly(DiskReport.Kind.DAMAGE_SKIPPED, DiskReport.Kind.DAMAGE_SKIPPED);
    }

    @Test
    void noProofComesFromABlockWhoseTransactionsHaveAnotherRoot() throws IOException {
        BlockHeader header = TestBlocks.branch(tip, 9, 1, 0, 3).get(0).header();
        blocks.append(List.of(new Block(header, trunk.get(0).transactions())));
        try (DiskIndex index = open()) {
            index.follow(header.id(), 100);

            assertThat(index.inclusion(new ChainPosition(Height.of(9), 0), Height.of(9)))
                    .isEmpty();
            assertThat(index.takeUnreadable()).contains(Height.of(9));
        }
        assertThat(reports.kinds()).containsExactly(DiskReport.Kind.DAMAGE_SKIPPED);
    }

    @Test
    void anExcerptHasTheTransactionsOfItsAddressesInTheirOrder() throws IOException {
        Set<Address> addresses = Set.of(TestBlocks.person(0), TestBlocks.person(3));
        try (DiskIndex index = open()) {
            index.follow(tip, 100);

            for (Block block : trunk) {
                assertThat(index.excerpt(block.height(), addresses))
                        .contains(new Excerpt(
                                block.header(),
                                Excerpt.all(block).transactions().stream()
                                        .filter(at -> !Collections.disjoint(
                                                HistoryLines.addresses(at.transaction()), addresses))
                                        .toList()));
            }
        }
    }

    /** With few lines in each block, and with more in one block than are looked up at once. */
    @ParameterizedTest
    @ValueSource(ints = {3, 40, 400})
    void excerptsComeInGroupsAndLeaveNoneOut(int transactions) throws IOException {
        Set<Address> addresses = Set.of(TestBlocks.person(0), TestBlocks.person(3));
        List<Block> chain = TestBlocks.branch(TestBlocks.GENESIS, 1, 3_000 / (transactions + 10), 5, transactions);
        blocks.append(chain);
        try (DiskIndex index = open()) {
            index.follow(chain.get(chain.size() - 1).id(), 1_000);
            List<Excerpt> all = new ArrayList<>();
            int calls = 0;
            for (List<Excerpt> next = index.excerpts(Height.of(1), addresses); !next.isEmpty(); calls++) {
                all.addAll(next);
                next = index.excerpts(
                        next.get(next.size() - 1).header().height().next(), addresses);
            }

            assertThat(all)
                    .isEqualTo(chain.stream()
                            .map(block ->
                                    index.excerpt(block.height(), addresses).orElseThrow())
                            .filter(excerpt -> !excerpt.transactions().isEmpty())
                            .toList());
            int lines = all.stream()
                    .mapToInt(excerpt -> excerpt.transactions().size())
                    .sum();
            assertThat(calls).isBetween(1, 1 + lines / 32);
        }
    }

    /** Counts allocated bytes: a decoded block takes several times its length, an encoded one is copied once. */
    @Test
    void answersAboutOneTransactionDoNotDecodeTheOthersInItsBlock() throws IOException {
        Address rare = new Address(Bytes.wrap(new byte[Address.SIZE]));
        List<Block> large = new ArrayList<>();
        for (int height = 1; height <= 2; height++) {
            List<Transaction> transactions = new ArrayList<>(
                    TestBlocks.branch(tip, height, 1, height, 2_000).get(0).transactions());
            transactions.add(700, TestBlocks.transaction(height, Payload.Transfer.to(rare, Amount.of(1))));
            large.add(TestBlocks.block(
                    height == 1 ? TestBlocks.GENESIS : large.get(0).id(), height, 7, transactions));
        }
        blocks.append(large);
        try (DiskIndex index = open()) {
            index.follow(large.get(1).id(), 100);
            Map<String, Function<Block, Optional<?>>> questions = Map.of(
                    "lookup",
                            block -> index.transaction(
                                    block.transactions().get(700).id()),
                    "excerpt", block -> index.excerpt(block.height(), Set.of(rare)),
                    "excerpts",
                            block -> index.excerpts(block.height(), Set.of(rare)).stream()
                                    .findAny(),
                    "history",
                            block -> index.history(rare, 1, new ChainPosition(block.height(), 701)).stream()
                                    .findAny(),
                    "proof", block -> index.inclusion(new ChainPosition(block.height(), 700), block.height()));

            questions.forEach((name, question) -> {
                assertThat(question.apply(large.get(0))).as(name).isPresent();
                long before = allocatedBytes();
                assertThat(question.apply(large.get(1))).as(name).isPresent();
                assertThat(allocatedBytes() - before)
                        .as("bytes allocated for a %s", name)
                        .isLessThan(
                                (name.equals("proof") ? 5L : 3L) * large.get(1).sizeBytes());
            });
        }
    }

    private static long allocatedBytes() {
        return ManagementFactory.getPlatformMXBean(ThreadMXBean.class).getCurrentThreadAllocatedBytes();
    }

    @Test
    void aClockThatIsSetBackDoesNotProlongAPause() throws IOException {
        try (DiskIndex index = open()) {
            Path obstacle = failAtOnce();
            index.follow(tip, 100);
            removeObstacle(obstacle);

            now = now.minusSeconds(86_400);

            assertThat(index.follow(tip, 100)).isTrue();
        }
    }

    /** Puts a directory where a file of the index belongs, so that it can be neither opened nor deleted. */
    private Path failAtOnce() throws IOException {
        Path file = IndexTables.files(directory.resolve("index")).get(0);
        Files.deleteIfExists(file);
        return Files.createDirectories(file.resolve("full"));
    }

    private static void removeObstacle(Path obstacle) throws IOException {
        Files.delete(obstacle);
        Files.delete(obstacle.getParent());
    }

    private DiskIndex open() throws IOException {
        return new DiskIndex(
                directory.resolve("index"),
                blocks,
                TestBlocks.SPEC,
                reports,
                new DiskIndex.Environment(() -> now, ForkJoinPool.commonPool()));
    }

    /** Changes the tables without the index, and sets a matching clean mark. */
    private void plant(Consumer<IndexTables> change) throws IOException {
        try (DiskIndex index = open()) {
            index.follow(tip, 100);
        }
        CleanShutdownMark mark = new CleanShutdownMark(
                directory.resolve("index.clean"), IndexTables.files(directory.resolve("index")), new RecordedReports());
        CleanShutdownMark.Reach reach = mark.take().orElseThrow();
        try (IndexTables tables = IndexTables.open(directory.resolve("index"))) {
            change.accept(tables);
        }
        mark.set(reach);
    }

    /** The index is empty at first, and returns the same answers as before once it has followed the chain. */
    private void assertMadeAgain(DiskReport.Kind kind) throws IOException {
        try (DiskIndex again = open()) {
            assertThat(again.height()).isEqualTo(Height.GENESIS);
            assertThat(again.follow(tip, 100)).isTrue();
            assertKnows(again, trunk);
            for (int person = 0; person < 8; person++) {
                assertThat(again.history(TestBlocks.person(person), 1_000, ChainPosition.END))
                        .isEqualTo(linesByHand(trunk, TestBlocks.person(person)));
            }
        }
        assertThat(reports.kinds()).contains(kind);
    }

    private static void assertKnows(DiskIndex index, List<Block> chain) {
        for (Block block : chain) {
            for (int i = 0; i < block.transactions().size(); i++) {
                Transaction transaction = block.transactions().get(i);
                assertThat(index.transaction(transaction.id()))
                        .contains(new Location(new ChainPosition(block.height(), i), block.id(), transaction));
            }
        }
    }

    private static List<HistoryLine> linesByHand(List<Block> chain, Address address) {
        List<HistoryLine> newestFirst = new ArrayList<>();
        for (Block block : chain) {
            HistoryLinesTest.all(block, REWARD, Map.of()).stream()
                    .filter(line -> line.address().equals(address))
                    .forEach(line -> newestFirst.add(0, line.entry()));
        }
        return newestFirst;
    }
}
