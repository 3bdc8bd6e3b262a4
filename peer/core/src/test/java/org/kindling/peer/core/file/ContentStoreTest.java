package org.kindling.peer.core.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.file.Volume;
import org.kindling.peer.core.file.ContentStore.Appended;
import org.kindling.peer.core.file.ContentStore.Written;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileHasher;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.file.HashTree;
import org.kindling.protocol.file.Slice;
import org.kindling.protocol.identity.NodeId;

final class ContentStoreTest {

    private static final Bytes BYTES = bytes(2 * Content.PIECE_BYTES + 20_000);
    private static final Content CONTENT = contentOf(BYTES);
    private static final String NAME = CONTENT.root().hex() + "-" + CONTENT.size();
    private static final long FREE_BYTES = 10_000_000;

    private final Map<String, byte[]> files = new TreeMap<>();
    private final List<Integer> reads = new ArrayList<>();
    private final UploadHashes hashes = new UploadHashes();
    private final ContentStore store = new ContentStore(new Folder(files, reads));

    private static Bytes bytes(int size) {
        byte[] bytes = new byte[size];
        for (int i = 0; i < size; i++) {
            bytes[i] = (byte) (i % 251);
        }
        return Bytes.wrap(bytes);
    }

    private static Content contentOf(Bytes bytes) {
        return new FileHasher()
                .add(bytes.toArray(), 0, bytes.size())
                .finish("a")
                .content();
    }

    private Appended append(long offset, Bytes bytes) {
        return store.append(new FileRequest.Upload(CONTENT, offset, bytes), hashes, 0, /* isSynced= */ false);
    }

    private static FileStep.Delivery delivery(Slice slice) {
        int from = (int) slice.offset();
        return new FileStep.Delivery(
                CONTENT.id(),
                slice,
                HashTree.ofSlice(BYTES.toArray(), BYTES.size(), CONTENT.height())
                        .path(slice.level(), slice.index()),
                BYTES.slice(from, from + CONTENT.length(slice)));
    }

    private Written write(FileStep.Delivery delivery, long reserveBytes) {
        return store.write(CONTENT, delivery, reserveBytes, /* isSynced= */ false);
    }

    @Test
    void anUploadResumesAndIsServedOnlyOnceAllOfItFits() {
        assertThat(append(0, BYTES.slice(0, 300_000)).bytes()).isEqualTo(300_000);
        assertThat(append(7, BYTES.slice(7, 9)).bytes()).isEqualTo(300_000);
        assertThat(store.examine(CONTENT).uploadedBytes()).isEqualTo(300_000);
        assertThat(store.read(CONTENT, CONTENT.piece(0))).isEmpty();

        assertThat(append(300_000, BYTES.slice(300_000, BYTES.size())).bytes()).isEqualTo(BYTES.size());
        assertThat(files).containsOnlyKeys(NAME);
        for (Slice slice : List.of(CONTENT.piece(0), CONTENT.piece(2), new Slice(0, 33), new Slice(2, 5))) {
            ContentStore.Proven read = store.read(CONTENT, slice).orElseThrow();
            assertThat(new FileStep.Delivery(CONTENT.id(), slice, read.path(), read.bytes()))
                    .isEqualTo(delivery(slice));
        }
    }

    @Test
    void theEndOfAnUploadReadsOnlyWhatCameInNoWholePiece() {
        append(0, BYTES.slice(0, Content.PIECE_BYTES));
        hashes.catchUp();

        assertThat(append(Content.PIECE_BYTES, BYTES.slice(Content.PIECE_BYTES, BYTES.size()))
                        .bytes())
                .isEqualTo(BYTES.size());
        assertThat(reads).containsExactly(20_000);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "262144, 0", "544288, 0", "0, 262144"})
    void aResumedUploadIsVerifiedFromTheDisk(int offset, int size) {
        append(0, BYTES.slice(0, Content.PIECE_BYTES));
        hashes.catchUp();
        Objects.requireNonNull(files.get(NAME + ".upload"))[4_096] ^= 1;

        int next = (int) append(offset, BYTES.slice(offset, offset + size)).bytes();

        assertThat(append(next, BYTES.slice(next, BYTES.size()))).isEqualTo(new Appended(Written.FORGED, 0));
    }

    @Test
    void theHashesOfIgnoredOrLostBytesCoverNoWrongOnes() {
        Bytes right = BYTES.slice(0, Content.PIECE_BYTES);
        append(0, right);
        hashes.catchUp();
        store.erase(CONTENT);
        append(0, Bytes.of((byte) 9));
        append(1, right.slice(1, right.size()));
        append(0, right);
        hashes.catchUp();

        assertThat(append(right.size(), BYTES.slice(right.size(), BYTES.size())))
                .isEqualTo(new Appended(Written.FORGED, 0));
    }

    @Test
    void anAcknowledgedUploadOutlastsTheLossOfItsRename() {
        append(0, BYTES);
        files.put(NAME + ".upload", Objects.requireNonNull(files.remove(NAME)));

        assertThat(store.examine(CONTENT).pieces().cardinality()).isEqualTo(CONTENT.pieces());
        assertThat(files).containsOnlyKeys(NAME);
    }

    @Test
    void damageAfterTheLossOfItsRenameCostsAnUploadOnePiece() {
        append(0, BYTES);
        byte[] stored = Objects.requireNonNull(files.remove(NAME));
        stored[Content.PIECE_BYTES] ^= 1;
        files.put(NAME + ".upload", stored);

        assertThat(store.examine(CONTENT).pieces().stream()).containsExactly(0, 2);
        assertThat(files).containsOnlyKeys(NAME + ".part");
    }

    @Test
    void wrongBytesAreNeverKept() {
        FileStep.Delivery other = delivery(CONTENT.piece(1));

        assertThat(append(0, Bytes.wrap(new byte[BYTES.size()]))).isEqualTo(new Appended(Written.FORGED, 0));
        assertThat(append(0, BYTES.concat(BYTES))).isEqualTo(new Appended(Written.FORGED, 0));
        assertThat(write(new FileStep.Delivery(CONTENT.id(), CONTENT.piece(0), other.path(), other.bytes()), 0))
                .isEqualTo(Written.FORGED);
        assertThat(files).isEmpty();
    }

    @Test
    void slicesInAnyOrderGiveTheSameFileAsAnUpload() {
        append(0, BYTES);
        byte[] uploaded = files.remove(NAME);
        append(0, BYTES.slice(0, 5));
        for (int block = CONTENT.blocks() - 1; block > 0; block--) {
            write(delivery(new Slice(0, block)), 0);
        }
        assertThat(store.examine(CONTENT).pieces().stream()).containsExactly(1, 2);

        write(delivery(new Slice(0, 0)), 0);
        assertThat(store.finish(CONTENT)).isTrue();
        assertThat(files).containsOnlyKeys(NAME);
        assertThat(Arrays.equals(files.get(NAME), uploaded)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "262144, 1", "544287, 2", "544352, 1"})
    void damageOfBytesOrOfAPathCostsOnePiece(int position, int piece) {
        append(0, BYTES);
        Objects.requireNonNull(files.get(NAME))[position] ^= 1;

        assertThat(store.read(CONTENT, CONTENT.piece(piece))).isEmpty();
        assertThat(store.isIntact(CONTENT, 0, 3)).isFalse();
        assertThat(store.examine(CONTENT).pieces().stream()).hasSize(2).doesNotContain(piece);
        assertThat(store.scan().contents()).containsExactly(Map.entry(CONTENT, false));

        write(delivery(CONTENT.piece(piece)), 0);
        assertThat(store.examine(CONTENT).pieces().cardinality()).isEqualTo(3);
        assertThat(store.scan().contents()).containsExactly(Map.entry(CONTENT, true));
    }

    @Test
    void nothingIsWrittenIntoTheReserve() {
        assertThat(store.append(
                        new FileRequest.Upload(CONTENT, 0, BYTES),
                        hashes,
                        FREE_BYTES - BYTES.size() + 1,
                        /* isSynced= */ false))
                .isEqualTo(new Appended(Written.DISK_FULL, 0));
        assertThat(write(delivery(CONTENT.piece(0)), FREE_BYTES - 1)).isEqualTo(Written.DISK_FULL);
        assertThat(files).isEmpty();
    }

    @Test
    void leftoversOfACrashGoAndForeignFilesStay() {
        append(0, BYTES);
        List.of(NAME + ".part", NAME + ".upload", "notes.txt").forEach(name -> files.put(name, new byte[1]));

        assertThat(store.scan().contents()).containsExactly(Map.entry(CONTENT, true));
        assertThat(files).containsOnlyKeys(NAME, "notes.txt");

        files.put(NAME + ".part", new byte[1]);
        files.put(NAME + ".upload", new byte[1]);
        store.erase(CONTENT);
        assertThat(files).containsOnlyKeys("notes.txt");
    }

    @Test
    void theAnswerToAnAuditIsThatOfTheVectorAndNeedsIntactPieces() throws IOException {
        String[] fields =
                Files.readAllLines(Path.of("../../shared-protocol/protocol/src/test/resources/vectors/files.txt"))
                        .stream()
                        .filter(line -> line.startsWith("audit "))
                        .findFirst()
                        .orElseThrow()
                        .split(" ", -1);
        Bytes bytes = bytes(Integer.parseInt(fields[1]));
        Content content = contentOf(bytes);
        FileStep.Challenge challenge = new FileStep.Challenge(
                content.id(),
                Long.parseLong(fields[2]),
                Stream.of(fields[4].split(",", -1)).map(Integer::valueOf).toList());
        NodeId holder = new NodeId(Bytes.fromHex(fields[3]));
        store.append(new FileRequest.Upload(content, 0, bytes), hashes, 0, /* isSynced= */ false);

        assertThat(store.digest(content, challenge, holder)).contains(Hash.fromHex(fields[5]));
        files.values().forEach(file -> file[bytes.size() - 1] ^= 1);
        assertThat(store.digest(content, challenge, holder)).isEmpty();
    }

    /** A disk that never fails; the lab has one that does. */
    private record Folder(Map<String, byte[]> files, List<Integer> reads) implements Volume {

        @Override
        public List<String> names() {
            return List.copyOf(files.keySet());
        }

        @Override
        public long freeBytes() {
            return FREE_BYTES;
        }

        @Override
        public Optional<Handle> open(String name) {
            return files.containsKey(name) ? Optional.of(create(name)) : Optional.empty();
        }

        @Override
        public Handle create(String name) {
            files.putIfAbsent(name, new byte[0]);
            return new Opened(files, reads, name);
        }

        @Override
        public void rename(String from, String to) {
            files.put(to, Objects.requireNonNull(files.remove(from)));
        }

        @Override
        public void delete(String name) {
            files.remove(name);
        }
    }

    private record Opened(Map<String, byte[]> files, List<Integer> reads, String name) implements Volume.Handle {

        private byte[] all() {
            return Objects.requireNonNull(files.get(name));
        }

        @Override
        public long length() {
            return all().length;
        }

        @Override
        public boolean read(long position, byte[] into) {
            reads.add(into.length);
            boolean fits = position + into.length <= length();
            if (fits) {
                System.arraycopy(all(), (int) position, into, 0, into.length);
            }
            return fits;
        }

        @Override
        public void write(long position, byte[] bytes) {
            files.put(name, Arrays.copyOf(all(), (int) Math.max(length(), position + bytes.length)));
            System.arraycopy(bytes, 0, all(), (int) position, bytes.length);
        }

        @Override
        public void sync() {}

        @Override
        public void close() {}
    }
}
