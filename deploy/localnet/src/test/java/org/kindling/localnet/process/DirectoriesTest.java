package org.kindling.localnet.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Temporary directories of commands. */
final class DirectoriesTest {
    @Test
    void theDirectoryOfAKilledCommandIsDeletedAndNoOther() throws Exception {
        Path killed = Files.createTempDirectory("kindling-killed-");
        Files.createFile(killed.resolve("deleted-when-unlocked"));
        Files.writeString(killed.resolve("lock"), "1");
        Files.createDirectories(killed.resolve("peer-1/snapshots"));
        Path peer = Files.createTempDirectory("kindling-peer-");
        Files.writeString(peer.resolve("lock"), "1");

        Path first = Directories.temporary("first");
        Path second = Directories.temporary("second");

        assertThat(killed).doesNotExist();
        assertThat(peer).as("the data directory of a peer").exists();
        assertThat(first).as("a directory in use").exists();
        Directories.delete(peer);
        Files.delete(peer.resolve("lock"));
        Files.delete(peer);
        for (Path left : new Path[] {first, second}) {
            Directories.delete(left);
            assertThat(left).doesNotExist();
        }
    }
}
