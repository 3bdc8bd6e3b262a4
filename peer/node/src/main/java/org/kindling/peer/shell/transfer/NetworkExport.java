package org.kindling.peer.shell.transfer;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.kindling.files.Draft;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.Peer;
import org.kindling.peer.shell.disk.store.PeerBackup;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Writes the network of a peer, which may be running, to a {@link NetworkFile}.
 *
 * <p>It reads a temporary copy of the ledger, beside the new file. Rationale: the best chain is known only to a peer
 * that has opened its data directory, and one directory is opened by one process.
 *
 * @param data data directory of the peer
 * @param file must not exist; readable by its owner only, because the rules of a private network are secret
 */
public record NetworkExport(Path data, Path file) {
    /**
     * Writes and syncs the file; if that fails, it does not exist.
     *
     * @param percent receives the progress
     */
    public NetworkFile.Summary run(IntConsumer percent) throws IOException {
        if (Draft.isTaken(file)) {
            throw new IOException("'" + file + "' already exists; choose another name");
        }
        try (Draft draft = Draft.beside(file)) {
            Path copy = draft.workspace();
            new PeerBackup(data).copyLedgerTo(copy);
            try (PeerFiles directory = PeerFiles.open(copy, report -> {})) {
                NetworkSpec spec = directory.networkSpec().orElseThrow(() -> new IOException(directory.whyNoNetwork()));
                try (Store store = directory.store(spec, Runnable::run)) {
                    NetworkFile.Summary summary = write(spec, store, draft.of(file), percent);
                    draft.publish();
                    return summary;
                }
            }
        }
    }

    private NetworkFile.Summary write(NetworkSpec spec, Store store, Path unfinished, IntConsumer percent)
            throws IOException {
        SecureRandom random = new SecureRandom();
        PeerSetup setup = PeerSetup.of(spec, KeyPair.generate(random), random).with(to -> to.archive = store.archive());
        PeerView peer = new Peer(setup, store.recoveredState(), Instant.now()).view();
        PeerView.Head head = peer.head();

        try (FileChannel channel = PrivateFiles.create(unfinished)) {
            BufferedOutputStream buffer =
                    new BufferedOutputStream(Channels.newOutputStream(channel), NetworkFile.BUFFER_BYTES);
            MessageDigest sha256 = NetworkFile.sha256();
            DataOutputStream out = new DataOutputStream(new DigestOutputStream(buffer, sha256));
            writeHeader(spec, head.height().value(), out);
            for (long height = 1; height <= head.height().value(); height++) {
                byte[] block = LedgerCodec.encode(block(height, store, peer));
                out.writeInt(block.length);
                out.write(block);
                NetworkFile.report(height, head.height().value(), percent);
            }
            out.flush();
            buffer.write(sha256.digest());
            buffer.flush();
            channel.force(true);
        }

        return new NetworkFile.Summary(spec, head.height().value(), head.block());
    }

    private static void writeHeader(NetworkSpec spec, long height, DataOutputStream out) throws IOException {
        byte[] rules = LedgerCodec.encode(spec);
        out.writeLong(NetworkFile.MAGIC);
        out.writeInt(NetworkFile.VERSION);
        out.writeInt(rules.length);
        out.write(rules);
        out.writeLong(height);
    }

    private Block block(long height, Store store, PeerView peer) throws IOException {
        Optional<Block> block = peer.headerAt(Height.of(height))
                .flatMap(header -> store.archive().block(header.id(), height));
        return block.orElseThrow(() -> new IOException("the block at height " + height + " in '" + data
                + "' is damaged; start the peer, which fetches it from others, and export again"));
    }
}
