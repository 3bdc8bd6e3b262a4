package org.kindling.peer.shell.disk.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.DropReason;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.storage.DroppedTransaction;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.SavedPeer;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.RecordedReports;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.Role;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;

final class PeerFilesTest {
    private final SecureRandom chance = new SecureRandom();
    private final RecordedReports reports = new RecordedReports();

    @TempDir
    private Path parent;

    @Test
    void aPeerKeepsItsKeyItsTokenAndItsNetwork() throws IOException {
        PublicKey key;
        String token;
        try (PeerFiles directory = open()) {
            assertThat(directory.networkSpec()).isEmpty();
            key = directory.nodeKey(chance).publicKey();
            token = directory.apiToken(chance);
            store(directory, TestBlocks.SPEC).close();
        }

        try (PeerFiles again = open()) {
            assertThat(again.nodeKey(chance).publicKey()).isEqualTo(key);
            assertThat(again.apiToken(chance)).isEqualTo(token).matches("[0-9a-f]{64}");
            assertThat(again.networkSpec()).contains(TestBlocks.SPEC);
        }
        assertThat(reports.lines()).isEmpty();
    }

    @Test
    void theNodeKeyMayBeALinkToAProvidedFile(@TempDir Path provided) throws IOException {
        PublicKey key;
        try (PeerFiles directory = open()) {
            key = directory.nodeKey(chance).publicKey();
        }
        Path secret = provided.resolve("node.key");
        Files.move(path().resolve("node.key"), secret);
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("r--------"));
        Files.createSymbolicLink(path().resolve("node.key"), secret);

        try (PeerFiles again = open()) {
            assertThat(again.nodeKey(chance).publicKey()).isEqualTo(key);
        }
    }

    @Test
    void everythingPersistedIsRecovered() throws IOException {
        List<Block> chain = TestBlocks.chain(3, 2);
        Transaction own = TestBlocks.transaction(77);
        SavedAddressBook book = book(remembered(true), remembered(false));
        try (PeerFiles directory = open();
                Store store = store(directory, TestBlocks.SPEC)) {
            assertThat(store.storedState()).isEqualTo(StoredState.nothing());
            store.persistAll(List.of(
                    List.of(new StoredEntry.CheckedBlock(chain.get(0)), new StoredEntry.OwnTransaction(own)),
                    List.of(new StoredEntry.CheckedBlock(chain.get(1)), new StoredEntry.RecordSequence(4))));
            store.persist(List.of(new StoredEntry.CheckedBlock(chain.get(2)), new StoredEntry.AddressBook(book)));
            assertThat(store.archive().block(chain.get(2).id())).contains(chain.get(2));
        }

        try (PeerFiles directory = open();
                Store store = store(directory, TestBlocks.SPEC)) {
            assertThat(store.storedState())
                    .isEqualTo(new StoredState(
                            chain.stream().map(Block::header).toList(),
                            Optional.empty(),
                            List.of(own),
                            book,
                            4,
                            LastSigned.NOTHING,
                            Optional.empty()));
        }
    }

    @Test
    void aTransactionIsRemovedWhenItsNonceWasUsedInTwoSuccessiveSnapshots() throws IOException {
        Transaction used = TestBlocks.transaction(1);
        Transaction waiting = TestBlocks.transaction(2);
        List<Transaction> afterOne;
        try (PeerFiles directory = open();
                Store store = store(directory, TestBlocks.SPEC)) {
            store.persist(List.of(new StoredEntry.OwnTransaction(used), new StoredEntry.OwnTransaction(waiting)));
            store.persist(List.of(usedUpTo(used, 1_000)));
            afterOne = store.storedState().ownTransactions();

            store.persist(List.of(usedUpTo(used, 2_000)));
        }

        assertThat(afterOne).containsExactly(used, waiting);
        try (PeerFiles directory = open();
                Store store = store(directory, TestBlocks.SPEC)) {
            assertThat(store.storedState().ownTransactions()).containsExactly(waiting);
        }
    }

    @Test
    void manyTransactionsAreRemovedInStepsWhileOthersAreAdded() throws IOException {
        int count = 1_200;
        List<StoredEntry> used = new ArrayList<>();
        StateTrie state = StateTrie.EMPTY;
        for (int nonce = 0; nonce < count; nonce++) {
            Transaction transaction = TestBlocks.transaction(nonce);
            used.add(new StoredEntry.OwnTransaction(transaction));
            state = state.with(transaction.sender(), new Account(Amount.of(1), count));
        }
        List<Transaction> open = List.of(TestBlocks.transaction(count), TestBlocks.transaction(count + 1));
        try (PeerFiles directory = open();
                Store store = store(directory, TestBlocks.SPEC)) {
            store.persist(used);
            store.persist(List.of(snapshot(state, 1_000)));
            store.persist(List.of(snapshot(state, 2_000)));
            for (Transaction transaction : open) {
                store.persist(List.of(new StoredEntry.OwnTransaction(transaction)));
            }
        }

        try (PeerFiles directory = open();
                Store store = store(directory, TestBlocks.SPEC)) {
            assertThat(store.storedState().ownTransactions()).containsExactlyElementsOf(open);
        }
    }

    @Test
    void aTransactionIsRemovedLongAfterItsExpiry() throws IOException {
        Transaction own = TestBlocks.transaction(1);
        long expiry = own.body().expiry().value();
        try (PeerFiles directory = open();
                Store store = store(directory, TestBlocks.SPEC)) {
            store.persist(List.of(new StoredEntry.OwnTransaction(own)));
            store.persist(List.of(snapshot(StateTrie.EMPTY, expiry + 1)));

            store.persist(List.of(snapshot(StateTrie.EMPTY, expiry + 1_001)));
        }

        try (PeerFiles directory = open();
                Store store = store(directory, TestBlocks.SPEC)) {
            assertThat(store.storedState()).isEqualTo(StoredState.nothing());
        }
    }

    private static StoredEntry.StateSnapshot usedUpTo(Transaction transaction, long height) {
        Account account = new Account(Amount.of(1), transaction.body().nonce() + 1);
        return snapshot(StateTrie.EMPTY.with(Address.of(transaction.body().sender()), account), height);
    }

    private static StoredEntry.StateSnapshot snapshot(StateTrie state, long height) {
        return new StoredEntry.StateSnapshot(
                new Snapshot(Hash.ZERO, Height.of(height), state, MountainRange.EMPTY, Bytes.EMPTY),
                Optional.of(Hash.ZERO),
                Height.of(height));
    }

    @Test
    void aTransactionStaysWhileTheSnapshotsThatSettleItAreNotFinal() throws IOException {
        Transaction own = TestBlocks.transaction(1);
        try (PeerFiles directory = open();
                Store store = store(directory, TestBlocks.SPEC)) {
            store.persist(List.of(new StoredEntry.OwnTransaction(own)));
            for (long height = 1_000; height <= 5_000; height += 1_000) {
                Snapshot stalled = usedUpTo(own, height).snapshot();
                store.persist(List.of(new StoredEntry.StateSnapshot(stalled, Optional.of(Hash.ZERO), Height.of(999))));
            }
            Snapshot ofAnotherBranch = usedUpTo(own, 6_000).snapshot();
            store.persist(List.of(new StoredEntry.StateSnapshot(ofAnotherBranch, Optional.empty(), Height.of(5_000))));
            assertThat(store.storedState().ownTransactions()).containsExactly(own);

            store.persist(List.of(usedUpTo(own, 7_000)));

            assertThat(store.storedState().ownTransactions()).isEmpty();
        }
    }

    @Test
    void aDroppedTransactionLeavesTheLogAndKeepsItsReason() throws IOException {
        Transaction own = TestBlocks.transaction(1);
        DroppedTransaction dropped = new DroppedTransaction(
                own.id(), new DropReason(Fault.BALANCE_TOO_LOW, 1, own.body().expiry()));
        try (PeerFiles directory = open();
                Store store = store(directory, TestBlocks.SPEC)) {
            store.persist(List.of(new StoredEntry.OwnTransaction(own), new StoredEntry.Dropped(List.of(dropped))));
            store.persist(List.of(snapshot(StateTrie.EMPTY, 1)));
        }

        try (PeerFiles directory = open();
                Store store = store(directory, TestBlocks.SPEC)) {
            StoredState recovered = store.storedState();
            assertThat(recovered.ownTransactions()).isEmpty();
            assertThat(recovered.dropped()).containsExactly(dropped);
        }
    }

    @Test
    void anOpenDirectoryCannotBeOpenedAgain() throws IOException {
        try (PeerFiles directory = open()) {
            assertThatThrownBy(this::open)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("is in use by another peer")
                    .hasMessageContaining("process " + ProcessHandle.current().pid())
                    .hasMessageContaining("choose another data directory");
            assertThat(directory.nodeKey(chance)).isNotNull();
        }
        open().close();
    }

    @Test
    void nothingInItIsOpenToOthers() throws IOException {
        try (PeerFiles directory = open()) {
            directory.nodeKey(chance);
            directory.apiToken(chance);
            try (Store store = store(directory, TestBlocks.SPEC)) {
                store.persist(List.of(
                        new StoredEntry.CheckedBlock(TestBlocks.chain(1, 0).get(0)),
                        new StoredEntry.OwnTransaction(TestBlocks.transaction(1)),
                        new StoredEntry.AddressBook(book())));
                assertThat(store.index().transaction(TestBlocks.GENESIS)).isEmpty();
            }
        }

        List<Path> made;
        try (Stream<Path> all = Files.walk(path())) {
            made = all.toList();
        }
        assertThat(made).hasSizeGreaterThan(10);
        for (Path file : made) {
            assertThat(permissions(file))
                    .as(file.toString())
                    .isEqualTo(Files.isDirectory(file) ? "rwx------" : "rw-------");
        }
    }

    @Test
    void aPeerDirectoryThatOthersMayReadBecomesPrivate() throws IOException {
        Files.createDirectory(path());
        Files.writeString(path().resolve("peer.log"), "started");
        open(path(), "rwxr-xr-x");

        open().close();
        assertThat(permissions(path())).isEqualTo("rwx------");
        try (PeerFiles directory = open()) {
            directory.nodeKey(chance);
        }
        open(path(), "rwxrwxrwx");
        open().close();

        assertThat(permissions(path())).isEqualTo("rwx------");
    }

    @Test
    void aReadableDirectoryWithUnrelatedFilesIsRefusedAndUnchanged() throws IOException {
        Files.createDirectories(path().resolve("photographs"));
        open(path(), "rwxr-xr-x");

        assertThatThrownBy(this::open).hasMessageContaining("chmod 700 " + path());

        assertThat(permissions(path())).isEqualTo("rwxr-xr-x");
        try (Stream<Path> content = Files.list(path())) {
            assertThat(content).hasSize(1);
        }
    }

    private static void open(Path directory, String permissions) throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString(permissions));
    }

    @Test
    void aKeyThatOthersMayReadIsRefusedAndTheFixNamed() throws IOException {
        try (PeerFiles directory = open()) {
            directory.nodeKey(chance);
            Files.setPosixFilePermissions(path().resolve("node.key"), PosixFilePermissions.fromString("rw-r-----"));

            assertThatThrownBy(() -> directory.nodeKey(chance))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("chmod 600 " + path().resolve("node.key"));
        }
    }

    @Test
    void aDamagedKeyIsNeverReplacedSilently() throws IOException {
        try (PeerFiles directory = open()) {
            directory.nodeKey(chance);
            Files.write(path().resolve("node.key"), new byte[] {1, 2, 3});

            assertThatThrownBy(() -> directory.nodeKey(chance)).hasMessageContaining("restore it from a backup");
        }
    }

    @Test
    void aDirectoryOfAnotherNetworkIsRefusedAndBothAreNamed() throws IOException {
        NetworkSpec other = new NetworkSpec(
                "other-net",
                1,
                "oth",
                0,
                TestBlocks.SPEC.rules(),
                TestBlocks.SPEC.blockReward(),
                TestBlocks.SPEC.feePerKibMin(),
                List.of());
        try (PeerFiles directory = open()) {
            store(directory, TestBlocks.SPEC).close();

            assertThatThrownBy(() -> store(directory, other))
                    .hasMessageContaining("'disk-test'")
                    .hasMessageContaining("'other-net'")
                    .hasMessageContaining("choose another data directory");
        }
    }

    @Test
    void aFileThatHoldsNoTokenIsReplaced() throws IOException {
        try (PeerFiles directory = open()) {
            directory.apiToken(chance);
            Files.writeString(path().resolve("api.token"), "short");

            assertThat(directory.apiToken(chance)).matches("[0-9a-f]{64}");
            assertThat(reports.kinds()).containsExactly(DiskReport.Kind.IGNORED);
        }
    }

    private PeerFiles open() throws IOException {
        return PeerFiles.open(path(), reports);
    }

    private static Store store(PeerFiles directory, NetworkSpec spec) throws IOException {
        return directory.store(spec, Runnable::run);
    }

    private Path path() {
        return parent.resolve("peer");
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private static SavedAddressBook book(SavedPeer... peers) {
        return new SavedAddressBook(Bytes.wrap(new byte[SavedAddressBook.SECRET_SIZE]), List.of(peers));
    }

    private static SavedPeer remembered(boolean isSigned) {
        KeyPair pair = KeyPair.fromSeed(Bytes.wrap(new byte[KeyPair.SEED_SIZE]));
        Endpoint endpoint = new Endpoint("peer.example", 4242);
        PeerRecord record = new PeerRecord.Content(
                        TestBlocks.SPEC.id(), pair.publicKey(), 3, List.of(endpoint), List.of(Role.values()), 0, 99)
                .sign(pair);
        return new SavedPeer(
                NodeId.of(pair.publicKey()),
                endpoint,
                isSigned ? Optional.of(record) : Optional.empty(),
                "http://tracker.example",
                12,
                isSigned ? 11 : 0,
                isSigned);
    }
}
