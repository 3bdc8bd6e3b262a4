package org.kindling.peer.shell.transfer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.Archive;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.Peer;
import org.kindling.peer.shell.disk.store.PeerBackup;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * A temporary copy of the ledger of a peer, which may be running. Rationale: the best chain is known only to a peer
 * that has opened its data directory, and one directory is opened by one process.
 *
 * @param data the data directory of that peer
 */
record LedgerCopy(Path data, PeerView view, Archive archive, StoredState recovered) {
    @FunctionalInterface
    interface Reader<T> {
        T read(LedgerCopy ledger) throws IOException;
    }

    /** @param workspace receives the copy */
    static <T> T read(Path data, Path workspace, Reader<T> reader) throws IOException {
        new PeerBackup(data).copyLedgerTo(workspace);
        return open(data, workspace, reader);
    }

    /** As {@link #read}, also for an exported file. */
    static <T> T readAny(Path source, Path workspace, Reader<T> reader) throws IOException {
        if (Files.isDirectory(source)) {
            return read(source, workspace, reader);
        }
        new NetworkImport(source, workspace).run(percent -> {});
        return open(source, workspace, reader);
    }

    /** @param workspace has the copy already */
    static <T> T open(Path data, Path workspace, Reader<T> reader) throws IOException {
        try (PeerFiles directory = PeerFiles.open(workspace, report -> {})) {
            NetworkSpec spec = directory.networkSpec().orElseThrow(() -> new IOException(directory.whyNoNetwork()));
            try (Store store = directory.store(spec, Runnable::run)) {
                SecureRandom random = new SecureRandom();
                PeerSetup setup =
                        PeerSetup.of(spec, KeyPair.generate(random), random).with(to -> to.archive = store.archive());
                StoredState recovered = store.storedState();
                PeerView view = new Peer(setup, recovered, Instant.now()).view();
                if (view.history().hasGap()
                        || view.header(view.finality().last().block()).isEmpty()) {
                    throw new IOException("the peer in '" + data + "' has the blocks only up to height "
                            + view.history().checked() + "; let it run until 'kindling status' shows none missing");
                }
                return reader.read(new LedgerCopy(data, view, store.archive(), recovered));
            }
        }
    }

    BlockHeader header(long height) throws IOException {
        return view.headerAt(Height.of(height)).orElseThrow(() -> damaged(height));
    }

    long finalHeight() {
        return view.finality().lastHeight().value();
    }

    Block block(long height) throws IOException {
        return view.headerAt(Height.of(height))
                .flatMap(header -> archive.block(header.id(), height))
                .orElseThrow(() -> damaged(height));
    }

    IOException damaged(long height) {
        return new IOException("the block at height " + height + " in '" + data
                + "' is damaged; start the peer, which fetches it from others, and try again");
    }
}
