package org.kindling.peer.shell.transfer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.kindling.files.Draft;
import org.kindling.protocol.ledger.Block;

/** Reads the best chain of a data directory without its peer. */
public final class StoredBlocks {
    private StoredBlocks() {}

    /** Oldest first. A temporary copy of the ledger is made beside the directory. */
    public static void forEach(Path data, Consumer<Block> action) throws IOException {
        try (Draft draft = Draft.beside(data)) {
            LedgerCopy.read(data, draft.workspace(), ledger -> {
                long last = ledger.view().head().height().value();
                for (long height = 1; height <= last; height++) {
                    action.accept(ledger.block(height));
                }
                return last;
            });
        }
    }
}
