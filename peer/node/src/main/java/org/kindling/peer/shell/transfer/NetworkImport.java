package org.kindling.peer.shell.transfer;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.kindling.files.Draft;
import org.kindling.files.FileHash;
import org.kindling.files.NewerFormat;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.ImportedChain;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Creates the data directory of a new peer, with a key of its own, from a {@link NetworkFile}.
 *
 * <p>Every rule and signature is checked, as for blocks from other peers.
 *
 * @param data must not exist
 */
public record NetworkImport(Path file, Path data) {
    /** Size of the blocks that are written and synced together. */
    private static final int BATCH_BYTES = 8 << 20;

    /** Memory of a block without transactions. */
    private static final int EMPTY_BYTES = 2_048;

    /** Distance of the snapshot from the last block, which another branch may replace. */
    private static final int SNAPSHOT_DEPTH = 64;

    /**
     * Reads the whole file, then creates the directory; if that fails, the directory does not exist.
     *
     * @param percent receives the progress
     * @throws NetworkFile.Invalid if the file is damaged, or none of this kind
     * @throws NewerFormat if a later version wrote it
     */
    public NetworkFile.Summary run(IntConsumer percent) throws IOException {
        if (Draft.isTaken(data)) {
            throw new IOException("'" + data + "' already exists; choose another directory");
        }

        try (BufferedInputStream buffer =
                        new BufferedInputStream(Files.newInputStream(file), NetworkFile.BUFFER_BYTES);
                Draft draft = Draft.beside(data)) {
            MessageDigest sha256 = FileHash.newDigest();
            DataInputStream in = new DataInputStream(new DigestInputStream(buffer, sha256));
            NetworkSpec spec = readRules(in);

            ImportedChain chain = new ImportedChain(spec);
            try (PeerFiles directory = PeerFiles.open(draft.of(data), report -> {})) {
                SecureRandom random = new SecureRandom();
                directory.nodeKey(random);
                directory.apiToken(random);
                try (Store store = directory.store(spec, Runnable::run)) {
                    copy(in, chain, store, percent);
                    byte[] checksum = sha256.digest();
                    if (!MessageDigest.isEqual(buffer.readNBytes(checksum.length + 1), checksum)) {
                        throw invalid("is damaged: its checksum does not match; copy or export it again");
                    }
                }
            }
            draft.publish();
            return new NetworkFile.Summary(
                    spec, chain.last().height().value(), chain.last().id());
        } catch (EOFException e) {
            throw invalid("is truncated; copy or export it again");
        }
    }

    private NetworkSpec readRules(DataInputStream in) throws IOException {
        byte[] magic = in.readNBytes(Long.BYTES);
        if (!isMagic(magic)) {
            throw invalid("is no exported network; create one with: kindling network export --data DIR FILE");
        }
        int version = in.readInt();
        if (version > NetworkFile.VERSION) {
            throw NewerFormat.version(file, version, NetworkFile.VERSION);
        }
        try {
            return LedgerReader.networkSpec(content(in, LedgerReader.SPEC_BYTES_MAX));
        } catch (MalformedException e) {
            throw invalid("has rules that this version of kindling cannot read (" + e.getMessage()
                    + "); copy it again, or use the version that wrote it");
        }
    }

    private static boolean isMagic(byte[] bytes) {
        return bytes.length == Long.BYTES && ByteBuffer.wrap(bytes).getLong() == NetworkFile.MAGIC;
    }

    private void copy(DataInputStream in, ImportedChain chain, Store store, IntConsumer percent) throws IOException {
        long end = in.readLong();
        List<StoredEntry> batch = new ArrayList<>();
        int size = 0;
        for (long height = 1; height <= end; height++) {
            Block block = block(in, height);
            Optional<Fault> fault = chain.add(block);
            if (fault.isPresent()) {
                throw damaged(height, fault.get().text());
            }
            batch.add(new StoredEntry.CheckedBlock(block));
            if (height == end - SNAPSHOT_DEPTH) {
                batch.add(new StoredEntry.StateSnapshot(chain.snapshot()));
            }
            size += EMPTY_BYTES + block.sizeBytes();
            if (size >= BATCH_BYTES || height == end) {
                write(batch, chain, store);
                size = 0;
            }
            NetworkFile.report(height, end, percent);
        }
        if (chain.lastFinal().slot().value() > 0) {
            store.persist(List.of(new StoredEntry.FinalCheckpoint(new LastFinal(chain.lastFinal(), Optional.empty()))));
        }
    }

    private static void write(List<StoredEntry> batch, ImportedChain chain, Store store) throws IOException {
        for (Optional<FrozenPage> page = chain.nextPage(); page.isPresent(); page = chain.nextPage()) {
            batch.add(new StoredEntry.OldBlocks(page.get()));
        }
        store.persist(batch);
        batch.clear();
    }

    private Block block(DataInputStream in, long height) throws IOException {
        try {
            return LedgerReader.block(content(in, LedgerReader.BLOCK_BYTES_MAX));
        } catch (MalformedException e) {
            throw damaged(height, String.valueOf(e.getMessage()));
        }
    }

    private byte[] content(DataInputStream in, int most) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > most) {
            throw invalid("is damaged: a part of it has an impossible length; copy or export it again");
        }
        byte[] content = new byte[length];
        in.readFully(content);
        return content;
    }

    private NetworkFile.Invalid damaged(long height, String why) {
        return invalid(
                "is damaged: the block at height " + height + " is invalid (" + why + "); copy or export it again");
    }

    private NetworkFile.Invalid invalid(String what) {
        return new NetworkFile.Invalid(file, what);
    }
}
