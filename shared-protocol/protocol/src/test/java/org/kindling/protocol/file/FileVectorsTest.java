package org.kindling.protocol.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

final class FileVectorsTest {

    static byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        for (int i = 0; i < size; i++) {
            bytes[i] = (byte) (i % 251);
        }
        return bytes;
    }

    static FileEntry entry(String name, int size) {
        return new FileHasher().add(bytes(size), 0, size).finish(name);
    }

    private static List<String[]> vectors(String kind) throws IOException {
        try (InputStream in = Objects.requireNonNull(FileVectorsTest.class.getResourceAsStream("/vectors/files.txt"))) {
            List<String[]> lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(kind + " "))
                    .map(line -> line.split(" ", -1))
                    .toList();
            assertThat(lines).isNotEmpty();
            return lines;
        }
    }

    @Test
    void hashesAreThoseOfOtherProgramsHoweverTheBytesArrive() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (String[] fields : vectors("content")) {
            byte[] bytes = bytes(Integer.parseInt(fields[1]));
            FileHasher hasher = new FileHasher();
            for (int from = 0, to; from < bytes.length; from = to) {
                to = Math.min(bytes.length, from + random.nextInt(100_000));
                hasher.add(bytes, from, to);
            }
            FileEntry entry = hasher.finish("a");
            Content.Id id = entry.content().id();

            assertThat(entry).isEqualTo(entry("a", bytes.length));
            assertThat(List.of(
                            entry.sha256().hex(),
                            entry.content().root().hex(),
                            HexFormat.of().toHexDigits(id.high())
                                    + HexFormat.of().toHexDigits(id.low())))
                    .as("%s bytes", bytes.length)
                    .containsExactly(fields[2], fields[3], fields[4]);
        }
    }

    @Test
    void additionsAndIdsAreAsSpecified() throws IOException {
        for (String[] fields : vectors("add")) {
            FileEntry entry = entry(fields[4], Integer.parseInt(fields[3]));
            FileRecord.Add add = new FileRecord.Add(
                    List.of(entry),
                    Optional.of(fields[2]).filter(id -> !id.equals("-")).map(Hash::fromHex));

            assertThat(add.inscription().content().hex()).isEqualTo(fields[5]);
            assertThat(FileRecord.decode(Bytes.fromHex(fields[5]))).contains(add);
            assertThat(add.id(new PublicKey(Bytes.fromHex(fields[1])), entry).hex())
                    .isEqualTo(fields[6]);
        }
    }

    @Test
    void changesAreAsSpecified() throws IOException {
        for (String[] fields : vectors("change")) {
            FileRecord change =
                    new FileRecord.Change(FileRecord.Change.Kind.valueOf(fields[1]), List.of(Hash.fromHex(fields[2])));

            assertThat(change.inscription().content().hex()).isEqualTo(fields[3]);
            assertThat(FileRecord.decode(Bytes.fromHex(fields[3]))).contains(change);
        }
    }
}
