package org.kindling.cli.tracker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.InfoHash;

final class BlocklistTest {
    @TempDir
    private Path directory;

    @Test
    void readsHashesInBothCasesWithCommentsAndLineEndsOfWindows() throws Exception {
        Path file = Files.writeString(
                directory.resolve("list.txt"),
                "\ufeff" + "AB".repeat(20) + "\r\n# comment é\r\n\r\n  " + "cd".repeat(20) + "  # complaint 7\r\n"
                        + "AB".repeat(20),
                UTF_8);

        Blocklist blocklist = Blocklist.read(List.of(file));

        assertThat(blocklist.describe()).isEqualTo("refuses 2 torrents on the blocklist");
        assertThat(blocklist.torrents().contains(hash("ab"))).isTrue();
        assertThat(blocklist.torrents().contains(hash("cd"))).isTrue();
        assertThat(blocklist.torrents().contains(hash("ef"))).isFalse();
    }

    @Test
    void namesTheLinesThatItDoesNotUnderstand() throws Exception {
        Path first = Files.writeString(directory.resolve("a.txt"), "ab".repeat(20) + "\n" + "ab".repeat(19) + "\n");
        Path second = Files.writeString(directory.resolve("b.txt"), "magnet:?xt=urn:btih:" + "ab".repeat(20));

        Blocklist blocklist = Blocklist.read(List.of(first, second));

        assertThat(blocklist.torrents().size()).isEqualTo(1);
        assertThat(blocklist.describe()).contains("1 torrent ", "2 lines", "a.txt:2, b.txt:1");
    }

    @Test
    void aMissingFileIsNamed() {
        assertThatThrownBy(() -> Blocklist.read(List.of(directory.resolve("missing.txt"))))
                .hasMessageContaining("missing.txt' does not exist");
    }

    private static InfoHash hash(String octet) {
        return new InfoHash(Bytes.fromHex(octet.repeat(20)));
    }
}
