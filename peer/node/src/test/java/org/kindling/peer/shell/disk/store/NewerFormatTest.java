package org.kindling.peer.shell.disk.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.files.NewerFormat;
import org.kindling.peer.boundary.storage.FetchedSnapshot;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.shell.disk.RecordedReports;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.peer.shell.disk.log.ChannelFile;
import org.kindling.peer.shell.disk.log.LogHeader;
import org.kindling.peer.shell.disk.log.LogOpening;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.Slot;

/** A data directory in which a later version has written a file. */
final class NewerFormatTest {
    private static final int SMALL_FILE_HEADER = 20;

    private final RecordedReports reports = new RecordedReports();
    private final List<Block> chain = TestBlocks.chain(3, 1);

    @TempDir
    private Path path;

    @BeforeEach
    void useDirectory() throws IOException {
        try (PeerFiles directory = PeerFiles.open(path, reports)) {
            directory.nodeKey(new SecureRandom());
            directory.apiToken(new SecureRandom());
            try (Store store = directory.store(TestBlocks.SPEC, Runnable::run)) {
                chain.forEach(block -> persist(store, new StoredEntry.CheckedBlock(block)));
                persist(store, new StoredEntry.OwnTransaction(TestBlocks.transaction(1)));
                persist(store, new StoredEntry.AddressBook(book()));
                persist(store, new StoredEntry.StateSnapshot(snapshot()));
            }
        }
        assertThat(reports.lines()).isEmpty();
    }

    private static void persist(Store store, StoredEntry entry) {
        try {
            store.persist(List.of(entry));
        } catch (IOException e) {
            throw new AssertionError("a store in a temporary directory can be written", e);
        }
    }

    private static SavedAddressBook book() {
        return new SavedAddressBook(Bytes.wrap(new byte[SavedAddressBook.SECRET_SIZE]), List.of());
    }

    private static Snapshot snapshot() {
        return new Snapshot(Hash.ZERO, Height.of(1), StateTrie.EMPTY, MountainRange.EMPTY, Bytes.EMPTY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"network.spec", "network.spec.old", "address.book"})
    void aSmallFileOfALaterFormatIsRefusedAndNothingChanges(String name) throws IOException {
        byte[] content = Files.readAllBytes(path.resolve(name));
        writeSmallFile(name, 2, Arrays.copyOfRange(content, SMALL_FILE_HEADER, content.length));

        assertRefused(name, "has format 2, and this version of kindling reads format 1");
    }

    @Test
    void aNodeKeyOfALaterFormatIsRefusedAndNothingChanges() throws IOException {
        writeSmallFile("node.key", 3, new byte[40]);

        assertRefused("node.key", "has format 3, and this version of kindling reads format 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"blocks.log", "own.log"})
    void aLogOfALaterFormatIsRefusedAndNothingChanges(String name) throws IOException {
        byte[] content = Files.readAllBytes(path.resolve(name));
        LogHeader header = LogHeader.read(content, 0).orElseThrow();
        new LogHeader(2, header.kind(), header.network(), header.salt())
                .encoded()
                .get(content, 0, LogHeader.BYTES);
        Files.write(path.resolve(name), content);

        assertRefused(name, "has format 2, and this version of kindling reads format 1");
    }

    @Test
    void anAddressBookOfALaterVersionIsRefusedAndNothingChanges() throws IOException {
        writeSmallFile("address.book", 1, new byte[] {4, 1, 2, 3});

        assertRefused("address.book", "has format 4, and this version of kindling reads format 3");
    }

    @Test
    void aNetworkSpecWithUnknownRulesIsRefusedAndNothingChanges() throws IOException {
        byte[] known = LedgerCodec.encode(TestBlocks.SPEC);
        byte[] emptyField31 = {(byte) 0xFA, 0x01, 0x00};
        byte[] spec = Arrays.copyOf(known, known.length + emptyField31.length);
        System.arraycopy(emptyField31, 0, spec, known.length, emptyField31.length);
        writeSmallFile("network.spec", 1, spec);

        assertRefused("network.spec", "is intact but has an entry unknown to this version of kindling");
    }

    @Test
    void anOwnLogWithAnUnknownTypeOfEntryIsRefusedAndNothingChanges() throws IOException {
        write("own.log", LogHeader.OWN, new byte[] {9, 1, 2, 3});

        assertRefused("own.log", "is intact but has an entry unknown to this version of kindling");
    }

    @Test
    void aBlockLogWithUnknownBlocksIsRefusedAndStaysAsItIs() throws IOException {
        write("blocks.log", LogHeader.BLOCKS, new byte[] {9, 1, 2, 3});
        byte[] before = Files.readAllBytes(path.resolve("blocks.log"));

        try (PeerFiles directory = PeerFiles.open(path, reports)) {
            assertThatThrownBy(() -> directory.store(TestBlocks.SPEC, Runnable::run))
                    .isInstanceOf(NewerFormat.class)
                    .hasMessageContaining("blocks.log is intact");
        }

        assertThat(path.resolve("blocks.log")).hasBinaryContent(before);
        assertThat(reports.lines()).isEmpty();
    }

    @Test
    void filesThatTheBlockLogCanReplaceAreBuiltAgain() throws IOException {
        Path snapshot;
        try (Stream<Path> snapshots = Files.list(path.resolve("snapshots"))) {
            snapshot = snapshots.findFirst().orElseThrow();
        }
        Files.writeString(snapshot, "KINDSNP3, and more");
        writeSmallFile("index.clean", 2, new byte[40]);
        Files.createDirectory(path.resolve("frozen"));
        byte[] salt = Arrays.copyOfRange(Files.readAllBytes(path.resolve("blocks.log")), 48, 56);
        Files.write(
                path.resolve("frozen/pages"),
                ByteBuffer.allocate(32)
                        .put("KINDFRZ\0".getBytes(StandardCharsets.US_ASCII))
                        .putInt(3)
                        .put(salt)
                        .array());

        try (PeerFiles directory = PeerFiles.open(path, reports);
                Store store = directory.store(TestBlocks.SPEC, Runnable::run)) {
            assertThat(store.storedState().headers())
                    .isEqualTo(chain.stream().map(Block::header).toList());
            assertThat(store.archive().block(chain.get(2).id())).contains(chain.get(2));
        }

        assertThat(reports.lines())
                .anyMatch(line -> line.startsWith("rebuilt file=pages has format 3"))
                .anyMatch(line -> line.startsWith("ignored file=index.clean the file is of a later format"))
                .anyMatch(line -> line.endsWith("this version of kindling does not read its format"));
    }

    @Test
    void afterAnUpgradeToTheFourthRulesTheOwnLogHasOneEntryThatEarlierReleasesRefuse() throws IOException {
        Block third = persistUnderRules(3, chain.get(2));
        assertThat(entriesUnknownToEarlierReleases()).isZero();

        Block fourth = persistUnderRules(4, third);
        assertThat(entriesUnknownToEarlierReleases()).isOne();
        persistUnderRules(4, fourth);
        assertThat(entriesUnknownToEarlierReleases()).isOne();

        try (OwnLog own = OwnLog.open(path.resolve("own.log"), TestBlocks.SPEC.id(), ChannelFile::open, reports)) {
            own.forget(Set.of(TestBlocks.transaction(1).id()));
        }
        assertThat(entriesUnknownToEarlierReleases()).isOne();
        assertThat(reports.lines()).isEmpty();
    }

    @Test
    void aLostOwnLogGetsThatEntryAgainWithoutANewBlock() throws IOException {
        persistUnderRules(4, chain.get(2));
        Files.delete(path.resolve("own.log"));

        try (PeerFiles directory = PeerFiles.open(path, reports);
                Store store = directory.store(TestBlocks.SPEC, Runnable::run)) {
            assertThat(store.storedState().headers()).hasSize(4);
            persist(store, new StoredEntry.RecordSequence(1));
        }

        assertThat(entriesUnknownToEarlierReleases()).isOne();
    }

    @Test
    void aFetchedSnapshotUnderTheFourthRulesBringsThatEntryToo() throws IOException {
        BlockHeader header = new BlockHeader(chain.get(2).header().fields().with(to -> to.version = 4));

        try (PeerFiles directory = PeerFiles.open(path, reports);
                Store store = directory.store(TestBlocks.SPEC, Runnable::run)) {
            persist(
                    store,
                    new StoredEntry.Fetched(new FetchedSnapshot(header, Slot.of(7), BigInteger.TEN, snapshot())));
        }

        assertThat(entriesUnknownToEarlierReleases()).isOne();
    }

    private Block persistUnderRules(int version, Block parent) throws IOException {
        Block first = TestBlocks.block(parent.id(), parent.height().value() + 1, 0, List.of());
        Block block = new Block(new BlockHeader(first.header().fields().with(to -> to.version = version)), List.of());
        try (PeerFiles directory = PeerFiles.open(path, reports);
                Store store = directory.store(TestBlocks.SPEC, Runnable::run)) {
            persist(store, new StoredEntry.CheckedBlock(block));
        }
        return block;
    }

    /** Releases up to 0.4 know the types 1 to 4. */
    private long entriesUnknownToEarlierReleases() throws IOException {
        LogOpening.Opened<Byte> own = new LogOpening(
                        path.resolve("own.log"),
                        LogHeader.OWN,
                        TestBlocks.SPEC.id(),
                        OwnLogEntry.BYTES_MAX,
                        ChannelFile::open,
                        reports)
                .open(content -> content[0]);
        own.log().close();
        return own.frames().stream().filter(frame -> frame.content() > 4).count();
    }

    private void assertRefused(String name, String reason) throws IOException {
        Map<Path, Bytes> before = contents();

        assertThatThrownBy(() -> PeerFiles.open(path, reports))
                .isInstanceOf(NewerFormat.class)
                .hasMessageStartingWith(path.resolve(name) + " " + reason)
                .hasMessageEndingWith("nothing was changed, start the version that wrote the file");

        assertThat(contents()).isEqualTo(before);
    }

    private Map<Path, Bytes> contents() throws IOException {
        Map<Path, Bytes> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(path)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(file, Bytes.wrap(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    private void write(String name, int kind, byte[] entry) throws IOException {
        new LogOpening(path.resolve(name), kind, TestBlocks.SPEC.id(), 100, ChannelFile::open, reports)
                .create(List.of(entry));
    }

    private void writeSmallFile(String name, int version, byte[] content) throws IOException {
        ByteBuffer file = ByteBuffer.allocate(SMALL_FILE_HEADER + content.length);
        file.put("KINDFIL\0".getBytes(StandardCharsets.US_ASCII))
                .putInt(version)
                .putInt(content.length);
        CRC32C checksum = new CRC32C();
        checksum.update(file.array(), 0, file.position());
        checksum.update(content);
        file.putInt((int) checksum.getValue()).put(content);
        Files.write(path.resolve(name), file.array());
    }
}
