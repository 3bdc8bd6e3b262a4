package org.kindling.cli.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.bench.file.FilesBench;
import org.kindling.cli.InstalledPeers;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileHasher;

/** Files beside libtorrent 2.0, from Debian's python3-libtorrent. */
@Tag("interop")
final class LibtorrentFilesIT {
    private static final String PYTHON = "/usr/bin/python3";

    /** Prints the size and the root of each file in the folder {@code files}. */
    private static final String ROOTS = """
        import libtorrent
        files = libtorrent.file_storage()
        libtorrent.add_files(files, "files")
        torrent = libtorrent.create_torrent(files, 0, libtorrent.create_torrent.v2_only)
        libtorrent.set_piece_hashes(torrent, ".")
        for entry in torrent.generate()[b"info"][b"file tree"].values():
            print(entry[b""][b"length"], entry[b""][b"pieces root"].hex())
        """;

    @TempDir
    private Path directory;

    /** Around the padding of SHA-256, and around every number of blocks up to a piece and of pieces up to 17. */
    private static int[] sizes() {
        IntStream blocks = IntStream.rangeClosed(1, 17).map(count -> count * Content.BLOCK_BYTES);
        IntStream pieces = IntStream.rangeClosed(2, 17).map(count -> count * Content.PIECE_BYTES);
        return IntStream.concat(IntStream.of(2, 32, 56, 64), IntStream.concat(blocks, pieces))
                .flatMap(boundary -> IntStream.of(boundary - 1, boundary, boundary + 1))
                .toArray();
    }

    @Test
    void rootsEqualThoseOfLibtorrent() throws Exception {
        Path folder = Files.createDirectory(directory.resolve("files"));
        List<String> expected = new ArrayList<>();
        for (int size : sizes()) {
            byte[] bytes = new byte[size];
            new Random(size).nextBytes(bytes);
            Files.write(folder.resolve("of-" + size), bytes);
            Content content = new FileHasher().add(bytes, 0, size).finish("any").content();
            expected.add(size + " " + content.root().hex());
        }

        Process libtorrent = new ProcessBuilder(PYTHON, "-c", ROOTS)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(libtorrent.getInputStream().readAllBytes(), UTF_8);

        assertThat(libtorrent.waitFor()).as(output).isZero();
        assertThat(output.lines()).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    @ExtendWith(InstalledPeers.class)
    void theBenchmarkCopiesTheSameFileWithLibtorrent() {
        FilesBench.Load load = new FilesBench.Load(/* fileBytes= */ 300_000, /* files= */ 1, /* rounds= */ 1);
        FilesBench.Rivals rivals = new FilesBench.Rivals(Optional.of(PYTHON), Optional.empty());

        FilesBench.Result result = new FilesBench(load, rivals, directory, message -> {}).run();

        assertThat(result.libtorrent().orElseThrow().speed().mibPerSecond()).isPositive();
        assertThat(result.kindling().speed().mibPerSecond()).isPositive();
    }
}
