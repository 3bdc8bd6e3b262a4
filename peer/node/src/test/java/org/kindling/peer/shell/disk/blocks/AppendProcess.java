package org.kindling.peer.shell.disk.blocks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;

/**
 * Appends blocks until it is killed, and prints each height once its block is synced; the content of every block
 * follows from its height.
 */
final class AppendProcess {
    private AppendProcess() {}

    public static void main(String[] arguments) throws IOException {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        Path path = Path.of(arguments[0]);
        try (PeerFiles directory = PeerFiles.open(path, report -> out.println("report " + report.line()));
                Store store = directory.store(TestBlocks.SPEC, Runnable::run)) {
            List<BlockHeader> headers = store.storedState().headers();
            Hash tip = headers.isEmpty()
                    ? TestBlocks.GENESIS
                    : headers.get(headers.size() - 1).id();
            for (long height = headers.size() + 1; ; height++) {
                Block block = block(tip, height);
                store.persist(List.of(
                        new StoredEntry.CheckedBlock(block),
                        new StoredEntry.OwnTransaction(TestBlocks.transaction((int) height)),
                        new StoredEntry.RecordSequence(height)));
                out.println("promised " + height);
                tip = block.id();
                store.index().follow(tip, 10);
            }
        }
    }

    static Block block(Hash parent, long height) {
        return TestBlocks.branch(parent, height, 1, 0, (int) (height % 7)).get(0);
    }
}
