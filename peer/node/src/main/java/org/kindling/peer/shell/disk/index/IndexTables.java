package org.kindling.peer.shell.disk.index;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.mapdb.BTreeMap;
import org.mapdb.DB;
import org.mapdb.DBMaker;
import org.mapdb.Serializer;

/**
 * The tables of the index in two MapDB files, with keys and values as big-endian bytes.
 * <ul>
 * <li>{@code transactions.db}, {@code places}: the positions of transactions, by their {@link PlaceKeys}
 * <li>{@code transactions.db}, {@code references}: transaction id of a payment, address of its sender (20) → height
 * (8), index (4) of the first transaction that stores a reference for it
 * <li>{@code transactions.db}, {@code spine}: height (8) → block id (32), the indexed chain
 * <li>{@code transactions.db}, {@code nodes}: level (1), first height (8) → hash, see {@link HistoryNodes}
 * <li>{@code transactions.db}, {@code steps} and {@code validators}: position → step, and one image, see
 * {@link ValidatorSteps}
 * <li>{@code histories.db}, {@code lines}: the positions of history lines, by the first 8 bytes of their addresses
 * <li>{@code histories.db}, {@code topics}: see {@link TopicTable}
 * </ul>
 *
 * <p>{@code places} and {@code lines} are {@link PositionTable}s, which have a part of their entries in memory. Other
 * transactions and addresses can have the same 8 bytes: the caller must check the positions it gets.
 *
 * <p>Only positions are stored. Rationale: answers are checked against the block log anyway, and small entries are
 * written quickly.
 *
 * <p>The files are closed but never committed. Rationale: a MapDB commit syncs the file, takes tens of milliseconds and
 * protects nothing here: after a crash the files are deleted whatever they contain.
 */
final class IndexTables implements Closeable {
    private static final int POSITION_BYTES = Long.BYTES + Integer.BYTES;
    /** Transactions in memory before they are written. With the history lines they take at most 6 MiB. */
    private static final int PLACES_GATHERED_MAX = 1 << 16;

    private static final int LINES_GATHERED_MAX = 1 << 17;

    private final DB transactionsFile;
    private final DB historiesFile;
    private final PositionTable places;
    private final BTreeMap<byte[], byte[]> references;
    private final BTreeMap<byte[], byte[]> spine;
    private final BTreeMap<byte[], byte[]> nodes;
    private final BTreeMap<byte[], byte[]> steps;
    private final BTreeMap<byte[], byte[]> validators;
    private final PositionTable lines;
    private final TopicTable topics;

    private IndexTables(DB transactionsFile, DB historiesFile) {
        this.transactionsFile = transactionsFile;
        this.historiesFile = historiesFile;
        this.places = new PositionTable(transactionsFile, "places", PLACES_GATHERED_MAX);
        this.references = table(transactionsFile, "references");
        this.spine = table(transactionsFile, "spine");
        this.nodes = table(transactionsFile, "nodes");
        this.steps = table(transactionsFile, "steps");
        this.validators = table(transactionsFile, "validators");
        this.lines = new PositionTable(historiesFile, "lines", LINES_GATHERED_MAX);
        this.topics = new TopicTable(historiesFile);
    }

    static IndexTables open(Path directory) {
        ExtractedLibrary.load();
        List<Path> files = files(directory);
        DB transactions = database(files.get(0));
        try {
            IndexTables tables = new IndexTables(transactions, database(files.get(1)));
            for (Path file : files) {
                PrivateFiles.restrict(file);
            }
            return tables;
        } catch (RuntimeException e) {
            transactions.close();
            throw e;
        } catch (IOException e) {
            transactions.close();
            throw new UncheckedIOException(e);
        }
    }

    static List<Path> files(Path directory) {
        return List.of(directory.resolve("transactions.db"), directory.resolve("histories.db"));
    }

    /** Deletes the files. */
    static void delete(Path directory) throws IOException {
        for (Path file : files(directory)) {
            Files.deleteIfExists(file);
        }
    }

    private static DB database(Path file) {
        try {
            boolean exists = Files.exists(file);
            return DBMaker.volumeDB(ReservedVolume.open(file), exists).make();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static BTreeMap<byte[], byte[]> table(DB file, String name) {
        return file.treeMap(name, Serializer.BYTE_ARRAY_DELTA, Serializer.BYTE_ARRAY)
                .createOrOpen();
    }

    TopicTable topics() {
        return topics;
    }

    Optional<Hash> blockAt(long height) {
        byte[] block = spine.get(heightKey(height));
        return block == null ? Optional.empty() : Optional.of(Hash.of(block));
    }

    void putBlock(long height, Hash block) {
        spine.put(heightKey(height), block.toArray());
    }

    void removeBlock(long height) {
        spine.remove(heightKey(height));
        topics.remove(height);
    }

    Hash node(int level, long from) {
        return Hash.of(Objects.requireNonNull(nodes.get(nodeKey(level, from)), "a node of the history is missing"));
    }

    void putNode(int level, long from, Hash node) {
        nodes.put(nodeKey(level, from), node.toArray());
    }

    private static byte[] nodeKey(int level, long from) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put((byte) level)
                .putLong(from)
                .array();
    }

    void putStep(ChainPosition position, byte[] step) {
        steps.put(bytes(position), step);
    }

    Iterator<byte[]> stepsDownwards() {
        return steps.descendingValueIterator();
    }

    /** Removes the steps in all blocks from this height on. */
    void removeSteps(long height) {
        List.copyOf(steps.tailMap(heightKey(height)).keySet()).forEach(steps::remove);
    }

    Optional<byte[]> validatorImage() {
        return Optional.ofNullable(validators.get(heightKey(0)));
    }

    void putValidatorImage(byte[] image) {
        validators.put(heightKey(0), image);
    }

    /** The positions of the transactions with this key, newest first. */
    List<ChainPosition> places(long key) {
        return places.find(key, ChainPosition.END, Integer.MAX_VALUE);
    }

    void addPlace(long key, ChainPosition position) {
        places.add(key, position);
    }

    /** Removes the transactions and history lines of all blocks from this height on. */
    void removePositions(long height) {
        places.removeFrom(height);
        lines.removeFrom(height);
    }

    /** The position of the reference of a payment. */
    Optional<ChainPosition> reference(Hash payment, Address sender) {
        byte[] found = references.get(referenceKey(payment, sender));
        return found == null ? Optional.empty() : Optional.of(position(ByteBuffer.wrap(found)));
    }

    /** Without effect if the payment has a reference, because only the first one counts. */
    void addReference(Hash payment, Address sender, ChainPosition position) {
        references.putIfAbsent(referenceKey(payment, sender), bytes(position));
    }

    /** Without effect if the reference of the payment is at another position. */
    void removeReference(Hash payment, Address sender, ChainPosition position) {
        if (reference(payment, sender).equals(Optional.of(position))) {
            references.remove(referenceKey(payment, sender));
        }
    }

    /** Removes the references in all blocks from this height on; reads the whole table. */
    void removeReferences(long height) {
        List<byte[]> keys = new ArrayList<>();
        references.forEach((byte[] key, byte[] place) -> {
            if (position(ByteBuffer.wrap(place)).height().value() >= height) {
                keys.add(key);
            }
        });
        keys.forEach(references::remove);
    }

    void addLine(Address address, ChainPosition position) {
        lines.add(key(address), position);
    }

    /** The positions of the history lines of this address and of others with the same key, newest first. */
    List<ChainPosition> linesBefore(Address address, ChainPosition before, int max) {
        return lines.find(key(address), before, max);
    }

    /** The same from one position on and before another, oldest first. */
    List<ChainPosition> linesFrom(Address address, ChainPosition from, ChainPosition before, int max) {
        return lines.findFrom(key(address), from, before, max);
    }

    /** Different transactions may have the same key; 2^32 attempts find two of them. */
    static long key(Hash transaction) {
        return transaction.bytes().longAt(0);
    }

    /** Different addresses may have the same key. */
    static long key(Address address) {
        return address.bytes().longAt(0);
    }

    private static ChainPosition position(ByteBuffer in) {
        return new ChainPosition(new Height(in.getLong()), in.getInt());
    }

    private static byte[] bytes(ChainPosition position) {
        return ByteBuffer.allocate(POSITION_BYTES)
                .putLong(position.height().value())
                .putInt(position.index())
                .array();
    }

    private static byte[] referenceKey(Hash payment, Address sender) {
        return payment.bytes().concat(sender.bytes()).toArray();
    }

    private static byte[] heightKey(long height) {
        return ByteBuffer.allocate(Long.BYTES).putLong(height).array();
    }

    /** Writes what is only in memory, and closes the files. */
    @Override
    public void close() {
        try {
            places.write();
            lines.write();
        } finally {
            abandon();
        }
    }

    /** Closes the files without writing what is only in memory. */
    void abandon() {
        try {
            transactionsFile.close();
        } finally {
            historiesFile.close();
        }
    }
}
