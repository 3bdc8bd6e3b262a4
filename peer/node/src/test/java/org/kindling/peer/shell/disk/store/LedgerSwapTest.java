package org.kindling.peer.shell.disk.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.files.PrivateFiles;

class LedgerSwapTest {
    private static final List<String> BOTH = List.of("blocks.log", "own.log", "frozen/pages", "network.spec");

    @TempDir
    private Path root;

    private Path directory(String name, String content, String... more) throws IOException {
        Path directory = root.resolve(name);
        PrivateFiles.createDirectory(directory);
        Files.createDirectory(directory.resolve("frozen"));
        for (String file : Stream.concat(BOTH.stream(), Stream.of(more)).toList()) {
            Files.writeString(directory.resolve(file), content);
        }
        return directory;
    }

    @Test
    void theNextStartFinishesASwapThatWasKilledAfterAnyMove() throws IOException {
        boolean wasUnfinished = true;
        for (int moves = 0; wasUnfinished; moves++) {
            Path data = directory("data" + moves, "old", "node.key", "capsule.trust", "capsule.trust.old");
            LedgerSwap swap = new LedgerSwap(data);
            swap.decide(directory("source" + moves, "new", "node.key"));
            for (int move = 0; move < moves; move++) {
                swap.step();
            }
            wasUnfinished = swap.isUnfinished();

            PeerFiles.open(data, report -> {}).close();

            assertThat(data.toFile().list())
                    .containsExactlyInAnyOrder(
                            "blocks.log", "own.log", "frozen", "network.spec", "node.key", "lock", "abandoned-1");
            assertThat(data.resolve("node.key")).hasContent("old");
            for (String file : BOTH.subList(0, 3)) {
                assertThat(data.resolve(file)).hasContent("new");
                assertThat(data.resolve("abandoned-1").resolve(file)).hasContent("old");
            }
        }
    }

    @Test
    void aSecondSwapKeepsTheFirstLedger() throws IOException {
        LedgerSwap swap = new LedgerSwap(directory("data", "first"));

        swap.replaceWith(directory("second", "second"));
        swap.replaceWith(directory("third", "third"));

        assertThat(root.resolve("data/abandoned-1/blocks.log")).hasContent("first");
        assertThat(swap.latest().orElseThrow().resolve("blocks.log")).hasContent("second");
    }

    @Test
    void anUnfinishedSwapIsNotCopied() throws IOException {
        Path data = directory("data", "old", "node.key");
        new LedgerSwap(data).decide(directory("source", "new"));

        assertThatThrownBy(() -> new PeerBackup(data).copyTo(root.resolve("copy"), List.of(), true, percent -> {}))
                .hasMessageContaining("run it again");
    }
}
