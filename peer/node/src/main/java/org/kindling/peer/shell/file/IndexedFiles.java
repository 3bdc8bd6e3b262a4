package org.kindling.peer.shell.file;

import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.file.FileEvent;
import org.kindling.peer.core.file.FileRegister;
import org.kindling.peer.shell.disk.Excerpt;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.index.HistoryLines;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/** The files of the indexed chain. Each block is read once, unless the chain changes its branch. Thread-safe. */
public final class IndexedFiles {

    private final NetworkSpec spec;
    private FileRegister register;
    private boolean hasFiles;

    /** The last block that was read. */
    private Height height = Height.GENESIS;

    private Hash block = Hash.ZERO;

    public IndexedFiles(NetworkSpec spec) {
        this.spec = spec;
        this.register = new FileRegister(spec);
    }

    /** Empty until the chain has had a record of files, and while a block cannot be read. */
    public synchronized Optional<FileEvent.Listed> in(Index index) {
        hasFiles =
                hasFiles || !index.nextWith(HistoryLines.FILES, Height.GENESIS).isAbove(index.height());
        if (!hasFiles) {
            return Optional.empty();
        }
        if (!height.isGenesis() && !index.contains(height, block)) {
            register = new FileRegister(spec);
            height = Height.GENESIS;
        }
        for (Height next = after(index); !next.isAbove(index.height()); next = after(index)) {
            Optional<Excerpt> read = index.excerpt(next, Set.of(HistoryLines.FILES, EntryKind.REGISTRY.at()));
            if (read.isEmpty()) {
                return Optional.empty();
            }
            BlockHeader header = read.get().header();
            read.get()
                    .transactions()
                    .forEach(each -> register.add(each.transaction().body(), header));
            height = next;
            block = header.id();
        }
        return index.lastBlock().map(last -> new FileEvent.Listed(register.files(), index.height(), last));
    }

    private Height after(Index index) {
        Height files = index.nextWith(HistoryLines.FILES, height.next());
        Height members = index.nextWith(EntryKind.REGISTRY.at(), height.next());
        return files.isAbove(members) ? members : files;
    }
}
