package org.kindling.peer.shell.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Prints how start time and memory of a ledger depend on its length; run with {@code -Pbench}.
 */
@Tag("bench")
final class LongChainBench {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {1_000, 10_000, 100_000, 1_000_000})
    void open(int blocks) throws IOException {
        BlockHeader tip = LongChain.write(directory, blocks);
        long before = usedBytes();
        long start = System.nanoTime();
        try (PeerFiles home = PeerFiles.open(directory, report -> {})) {
            NetworkSpec spec = home.networkSpec().orElseThrow();
            try (Store store = home.store(spec, Runnable::run)) {
                Chain chain = new Chain(spec, Limits.standard(), store.archive(), store.storedState());
                double seconds = (System.nanoTime() - start) / 1e9;

                assertThat(chain.head().block()).isEqualTo(tip.id());
                System.out.printf(
                        Locale.ROOT,
                        "%,10d blocks: open after %.2f s, %,d KiB%n",
                        blocks,
                        seconds,
                        (usedBytes() - before) / 1_024);
            }
        }
    }

    private static long usedBytes() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
