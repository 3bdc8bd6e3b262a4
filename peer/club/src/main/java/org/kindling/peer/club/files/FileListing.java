package org.kindling.peer.club.files;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.file.FileEvent;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.core.file.FileRegister;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.IndexedRegister;
import org.kindling.peer.shell.disk.index.HistoryLines;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Height;

/** Reads the files of the best chain from the index, a moment after each block. Confined to the peer's event loop. */
final class FileListing {
    /** As long as the index waits after a new block. */
    private static final long LOOK_MILLIS = 250;
    /** While the index stands still. */
    private static final long RETRY_MILLIS = 1_000;

    private final ServiceHost host;
    private final PeerAccess peer;
    private final Consumer<FileEvent.Listed> core;
    private final Consumer<PeerView> heads;
    private final IndexedRegister<FileRegister> register;
    private Optional<Hash> seen = Optional.empty();
    private boolean isLooking;
    private volatile boolean hasFiles;

    /**
     * @param listed empty until the chain has had a record of files, and while a block cannot be read
     * @param last the last block of the index
     */
    private record Look(Optional<FileEvent.Listed> listed, Optional<Hash> last) {}

    FileListing(ServiceHost host, Consumer<FileEvent.Listed> core, Consumer<PeerView> heads) {
        this.heads = heads;
        this.host = host;
        this.peer = host.peer();
        this.core = core;
        this.register = new IndexedRegister<>(
                Set.of(HistoryLines.FILES, EntryKind.REGISTRY.at()),
                () -> new FileRegister(host.peer().spec()),
                (files, transaction, header) -> files.add(transaction.body(), header));
    }

    /** The best chain has another end. */
    void wake() {
        if (!isLooking) {
            lookAfter(LOOK_MILLIS);
        }
    }

    private void lookAfter(long millis) {
        isLooking = true;
        host.timers()
                .after(
                        millis,
                        () -> look().compose(look -> peer.ask(view -> looked(look, view)))
                                .onFailure(busy -> lookAfter(RETRY_MILLIS)));
    }

    private Future<Look> look() {
        if (hasFiles) {
            return register.catchUp(peer::askIndex).compose(done -> peer.askIndex(this::list));
        }
        return peer.askIndex(index -> {
                    hasFiles =
                            !index.nextWith(HistoryLines.FILES, Height.GENESIS).isAbove(index.height());
                    return new Look(Optional.empty(), index.lastBlock());
                })
                .compose(none -> hasFiles ? look() : Future.succeededFuture(none));
    }

    private Look list(Index index) {
        List<ListedFile> files = register.read(index, FileRegister::files);
        boolean isComplete = register.isComplete(index);
        Optional<Hash> last = index.lastBlock();
        return new Look(
                last.filter(any -> isComplete).map(id -> new FileEvent.Listed(files, index.height(), id)), last);
    }

    /** @return whether it looks again */
    private boolean looked(Look look, PeerView view) {
        heads.accept(view);
        PeerView.Head head = view.head();
        look.listed().ifPresent(core);
        boolean hasHead =
                look.last().map(head.block()::equals).orElse(head.height().isGenesis());
        isLooking = !hasHead || (hasFiles && look.listed().isEmpty());
        if (isLooking) {
            lookAfter(look.last().equals(seen) ? RETRY_MILLIS : LOOK_MILLIS);
        }
        seen = look.last();
        return isLooking;
    }
}
