package org.kindling.peer.shell.disk.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.boundary.storage.StateImage;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.RecordedReports;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Setting;

final class SnapshotStoreTest {
    @TempDir
    private Path directory;

    private final RecordedReports reports = new RecordedReports();
    private final List<BlockHeader> headers = new ArrayList<>();
    private final List<Snapshot> states = new ArrayList<>();

    @Test
    void theNewestStateComesBackWhole() throws IOException {
        grow(3);
        SnapshotStore snapshotStore = snapshotStore(Runnable::run);
        states.forEach(snapshotStore::write);

        Snapshot newest =
                snapshotStore(Runnable::run).newest(headers, FrozenChain.NONE).orElseThrow();

        assertThat(newest.block()).isEqualTo(states.get(2).block());
        assertThat(newest.height()).isEqualTo(states.get(2).height());
        assertThat(newest.history()).isEqualTo(states.get(2).history());
        assertThat(newest.state()).isEqualTo(states.get(2).state());
        assertThat(newest.votes()).isEqualTo(states.get(2).votes());
        assertThat(files()).hasSize(SnapshotStore.KEPT);
        assertThat(reports.lines()).isEmpty();
    }

    @Test
    void aMaskedStateComesBackWithItsRoot(@TempDir Path folder) throws Exception {
        ClubFixture club = new ClubFixture(new RuleSet(4, 0), 1);
        club.must(ClubFixture.FOUNDER, Payload.Configure.of(Setting.PRIVATE_DEBTS, 1));
        Path file = folder.resolve("state");
        SnapshotFile.write(
                file,
                club.spec().id(),
                new Snapshot(
                        Hash.ZERO, Height.GENESIS, club.state(), MountainRange.EMPTY.append(Hash.ZERO), Bytes.EMPTY));

        StateImage read = SnapshotFile.read(file, club.spec().id()).state();

        assertThat(read.root()).isEqualTo(club.state().root());
        assertThat(StateTrie.of(read).maskedFor(club.spec())).isEqualTo(club.state());
    }

    @Test
    void aDamagedOneIsIgnoredAndTheOlderUsed() throws IOException {
        grow(2);
        states.forEach(snapshotStore(Runnable::run)::write);
        Path newest = files().get(1);
        byte[] whole = Files.readAllBytes(newest);

        for (int at = 0; at < whole.length; at += 3) {
            byte[] rotten = whole.clone();
            rotten[at] ^= 1;
            Files.write(newest, rotten);
            assertThat(snapshotStore(Runnable::run)
                            .newest(headers, FrozenChain.NONE)
                            .map(Snapshot::block))
                    .contains(states.get(0).block());
        }
        assertThat(reports.kinds()).containsOnly(DiskReport.Kind.IGNORED).hasSize((whole.length + 2) / 3);
    }

    @Test
    void aTruncatedOneIsIgnored() throws IOException {
        grow(1);
        snapshotStore(Runnable::run).write(states.get(0));
        byte[] whole = Files.readAllBytes(files().get(0));

        for (int length = 0; length < whole.length; length += 7) {
            Files.write(files().get(0), Arrays.copyOf(whole, length));
            assertThat(snapshotStore(Runnable::run).newest(headers, FrozenChain.NONE))
                    .isEmpty();
        }
    }

    @Test
    void aStateOfABlockThatIsNotInTheLogIsIgnored() throws IOException {
        grow(2);
        states.forEach(snapshotStore(Runnable::run)::write);

        assertThat(snapshotStore(Runnable::run)
                        .newest(headers.subList(0, 1), FrozenChain.NONE)
                        .map(Snapshot::block))
                .contains(states.get(0).block());
    }

    @Test
    void aStateWhoseHistoryTheNextBlockDeniesIsIgnored() throws IOException {
        grow(2);
        Snapshot honest = states.get(0);
        Snapshot forged = new Snapshot(
                honest.block(),
                honest.height(),
                honest.state(),
                MountainRange.EMPTY.append(Hash.ZERO).append(Hash.ZERO),
                honest.votes());
        snapshotStore(Runnable::run).write(forged);

        assertThat(snapshotStore(Runnable::run).newest(headers, FrozenChain.NONE))
                .isEmpty();
    }

    @Test
    void accountsThatDoNotMatchTheirRootAreIgnored() throws IOException {
        grow(1);
        Snapshot honest = states.get(0);
        snapshotStore(Runnable::run)
                .write(new Snapshot(
                        honest.block(),
                        honest.height(),
                        new Claimed(Hash.ZERO, honest.state()),
                        honest.history(),
                        honest.votes()));

        assertThat(snapshotStore(Runnable::run).newest(headers, FrozenChain.NONE))
                .isEmpty();
        assertThat(reports.lines()).singleElement().asString().contains("state root");
    }

    @Test
    void snapshotsAreWrittenInTheBackgroundAndOnlyTheNewestPendingOne() throws IOException {
        grow(3);
        List<Runnable> elsewhere = new ArrayList<>();
        SnapshotStore snapshotStore = snapshotStore(elsewhere::add);

        states.forEach(snapshotStore::write);
        assertThat(files()).isEmpty();
        elsewhere.forEach(Runnable::run);

        assertThat(elsewhere).hasSize(1);
        assertThat(files()).singleElement().asString().contains("000000000003-");
    }

    @Test
    void aSnapshotThatDoesNotFitLeavesNoFile() throws IOException {
        grow(1);
        Snapshot honest = states.get(0);

        snapshotStore(Runnable::run)
                .write(new Snapshot(
                        honest.block(),
                        honest.height(),
                        new TooLarge(honest.state()),
                        honest.history(),
                        honest.votes()));

        assertThat(files()).isEmpty();
        assertThat(reports.lines()).singleElement().asString().contains("No space left on device");
    }

    @Test
    void aHalfWrittenSnapshotIsDeletedAtOpening() throws IOException {
        Files.write(directory.resolve("000000000007-0123456789abcdef.snap.new"), new byte[100]);

        snapshotStore(Runnable::run);

        assertThat(files()).isEmpty();
    }

    private SnapshotStore snapshotStore(Executor background) throws IOException {
        return new SnapshotStore(directory, TestBlocks.SPEC.id(), background, reports);
    }

    private List<Path> files() throws IOException {
        try (var found = Files.list(directory)) {
            return found.sorted().toList();
        }
    }

    private void grow(int blocks) {
        Hash tip = TestBlocks.GENESIS;
        MountainRange history = MountainRange.EMPTY.append(tip);
        StateTrie state = StateTrie.EMPTY;
        for (int height = 1; height <= blocks; height++) {
            state = state.with(TestBlocks.person(height), new Account(Amount.of(height), height));
            Block block = TestBlocks.block(tip, height, 0, List.of(), state.root(), history);
            tip = block.id();
            history = history.append(tip);
            headers.add(block.header());
            states.add(new Snapshot(tip, block.height(), state, history, Bytes.of((byte) height, (byte) 7)));
        }
    }

    /** More than fits on the disk. */
    private record TooLarge(StateImage actual) implements StateImage {
        @Override
        public Hash root() {
            return actual.root();
        }

        @Override
        public long accounts() {
            return actual.accounts();
        }

        @Override
        public Account account(Address address) {
            return actual.account(address);
        }

        @Override
        public void forEach(BiConsumer<Address, Account> visitor) {
            actual.forEach(visitor);
            throw new UncheckedIOException(new IOException("No space left on device"));
        }
    }

    /** Accounts with a state root that does not match. */
    private record Claimed(Hash root, StateImage actual) implements StateImage {
        @Override
        public long accounts() {
            return actual.accounts();
        }

        @Override
        public Account account(Address address) {
            return actual.account(address);
        }

        @Override
        public void forEach(BiConsumer<Address, Account> visitor) {
            actual.forEach(visitor);
        }
    }
}
