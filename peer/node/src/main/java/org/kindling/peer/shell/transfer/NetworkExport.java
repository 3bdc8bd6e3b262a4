package org.kindling.peer.shell.transfer;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.function.IntConsumer;
import org.kindling.files.Draft;
import org.kindling.files.FileHash;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Writes the network of a peer, which may be running, to a {@link NetworkFile}.
 *
 * <p>It reads a {@link LedgerCopy} beside the new file.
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
            NetworkFile.Summary summary =
                    LedgerCopy.read(data, draft.workspace(), ledger -> write(ledger, draft.of(file), percent));
            draft.publish();
            return summary;
        }
    }

    private NetworkFile.Summary write(LedgerCopy ledger, Path unfinished, IntConsumer percent) throws IOException {
        NetworkSpec spec = ledger.view().spec();
        PeerView.Head head = ledger.view().head();

        try (FileChannel channel = PrivateFiles.create(unfinished)) {
            BufferedOutputStream buffer =
                    new BufferedOutputStream(Channels.newOutputStream(channel), NetworkFile.BUFFER_BYTES);
            MessageDigest sha256 = FileHash.newDigest();
            DataOutputStream out = new DataOutputStream(new DigestOutputStream(buffer, sha256));
            writeHeader(spec, head.height().value(), out);
            for (long height = 1; height <= head.height().value(); height++) {
                byte[] block = LedgerCodec.encode(ledger.block(height));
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
}
