package org.kindling.peer.shell.file;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.file.FileEvent;
import org.kindling.peer.core.file.FileRegister;
import org.kindling.peer.shell.disk.Excerpt;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.index.HistoryLines;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/** The files of the indexed chain. Each block is read once, unless the chain changes its branch. Thread-safe. */
public final class IndexedFiles {

    private static final long TURN_NANOS = 20_000_000;
    private static final Set<Address> FOLLOWED = Set.of(HistoryLines.FILES, EntryKind.REGISTRY.at());

    private final NetworkSpec spec;
    private FileRegister register;
    private boolean hasFiles;
    private boolean isBehind;

    /** The last block that was read. */
    private Height height = Height.GENESIS;

    private Hash block = Hash.ZERO;

    public IndexedFiles(NetworkSpec spec) {
        this.spec = spec;
        this.register = new FileRegister(spec);
    }

    /**
     * Empty until the chain has had a record of files, while a block cannot be read, and while it {@link #isBehind}.
     */
    public synchronized Optional<FileEvent.Listed> in(Index index) {
        isBehind = false;
        hasFiles =
                hasFiles || !index.nextWith(HistoryLines.FILES, Height.GENESIS).isAbove(index.height());
        if (!hasFiles) {
            return Optional.empty();
        }
        if (!height.isGenesis() && !index.contains(height, block)) {
            register = new FileRegister(spec);
            height = Height.GENESIS;
        }
        long started = System.nanoTime();
        for (List<Excerpt> next = after(index); !next.isEmpty(); next = after(index)) {
            for (Excerpt excerpt : next) {
                BlockHeader header = excerpt.header();
                excerpt.transactions()
                        .forEach(each -> register.add(each.transaction().body(), header));
                height = header.height();
                block = header.id();
            }
            isBehind = System.nanoTime() - started > TURN_NANOS;
            if (isBehind) {
                return Optional.empty();
            }
        }
        if (FOLLOWED.stream()
                .anyMatch(address -> !index.nextWith(address, height.next()).isAbove(index.height()))) {
            return Optional.empty();
        }
        return index.lastBlock().map(last -> new FileEvent.Listed(register.files(), index.height(), last));
    }

    /** Whether the last call has stopped early. Rationale: the writes of the ledger wait for the same thread. */
    synchronized boolean isBehind() {
        return isBehind;
    }

    private List<Excerpt> after(Index index) {
        return index.excerpts(height.next(), FOLLOWED);
    }
}
