package org.kindling.peer.shell.disk.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.BlockHeader;

class HistoryNodesTest {
    @TempDir
    private Path directory;

    @Test
    void provesEveryBlockBelowEveryLaterOneAlsoAfterChangesOfTheBranch() {
        SplittableRandom random = new SplittableRandom(44);
        List<Hash> ids = new ArrayList<>(List.of(TestBlocks.GENESIS));
        try (IndexTables tables = IndexTables.open(directory)) {
            HistoryNodes nodes = new HistoryNodes(tables);
            for (int made = 0; made < 600; made++) {
                if (random.nextInt(30) == 0) {
                    ids.subList(Math.max(1, ids.size() - random.nextInt(40)), ids.size())
                            .clear();
                }
                BlockHeader header = TestBlocks.block(ids.get(ids.size() - 1), ids.size(), made, List.of())
                        .header();
                tables.putBlock(ids.size(), header.id());
                nodes.added(header);
                ids.add(header.id());

                int size = random.nextBoolean() ? ids.size() : 1 + random.nextInt(ids.size());
                int height = random.nextInt(size);
                assertThat(nodes.path(height, size))
                        .as("block %s of %s", height, size)
                        .isEqualTo(MountainRange.inclusionProof(ids.subList(0, size), height)
                                .siblings());
            }
        }
    }
}
