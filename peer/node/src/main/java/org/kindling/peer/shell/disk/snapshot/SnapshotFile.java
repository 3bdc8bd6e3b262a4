package org.kindling.peer.shell.disk.snapshot;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.kindling.files.FileHash;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.boundary.storage.StateImage;
import org.kindling.peer.core.chain.trie.Masks;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;

/**
 * One state as a file, big-endian: {@code "KINDSNP2"} (8), network id (32), block id (32), height (8), state root (32),
 * leaves of the history (8), its peaks (count in 4, 32 each), state of the votes (length in 4), accounts (count in 8;
 * address 20, balance 8, nonce 8 each), SHA-256 of everything before (32).
 *
 * <p>It is used only if the checksum and the state root computed from the accounts match.
 */
public final class SnapshotFile {
    private static final long MAGIC = 0x4B_49_4E_44_53_4E_50_32L;
    private static final int PEAKS_MAX = Long.SIZE;
    private static final int BUFFER_BYTES = 1 << 16;

    private SnapshotFile() {}

    /** Writes and syncs a new file. */
    public static void write(Path file, NetworkId network, Snapshot snapshot) throws IOException {
        try (FileChannel channel = PrivateFiles.create(file)) {
            BufferedOutputStream buffer = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
            MessageDigest sha256 = FileHash.newDigest();
            DataOutputStream out = new DataOutputStream(new DigestOutputStream(buffer, sha256));
            out.writeLong(MAGIC);
            out.write(network.hash().toArray());
            out.write(snapshot.block().toArray());
            out.writeLong(snapshot.height().value());
            out.write(snapshot.state().root().toArray());
            writeHistory(out, snapshot.history());
            out.writeInt(snapshot.votes().size());
            out.write(snapshot.votes().toArray());
            writeAccounts(out, snapshot.state());
            out.flush();
            buffer.write(sha256.digest());
            buffer.flush();
            channel.force(true);
        }
    }

    private static void writeHistory(DataOutputStream out, MountainRange history) throws IOException {
        out.writeLong(history.size());
        out.writeInt(history.peaks().size());
        for (Hash peak : history.peaks()) {
            out.write(peak.toArray());
        }
    }

    private static void writeAccounts(DataOutputStream out, StateImage state) throws IOException {
        out.writeLong(state.accounts());
        try {
            state.forEach((address, account) -> write(out, address, account));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static void write(DataOutputStream out, Address address, Account account) {
        try {
            out.write(address.bytes().toArray());
            out.writeLong(account.balance().units());
            out.writeLong(account.nonce());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reads a state.
     *
     * @throws MalformedException if the file is damaged
     */
    public static Snapshot read(Path file, NetworkId network) throws IOException, MalformedException {
        try (BufferedInputStream buffer = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
            MessageDigest sha256 = FileHash.newDigest();
            DataInputStream in = new DataInputStream(new DigestInputStream(buffer, sha256));
            long magic = in.readLong();
            require(magic >>> Byte.SIZE == MAGIC >>> Byte.SIZE, "it has no snapshot header");
            require(magic == MAGIC, "this version of kindling does not read its format");
            require(new NetworkId(hash(in)).equals(network), "it belongs to another network");
            Hash block = hash(in);
            Height height = new Height(in.readLong());
            Hash root = hash(in);
            MountainRange history = readHistory(in);
            Bytes votes = readVotes(in);
            Map<Address, Account> accounts = readAccounts(in);
            byte[] checksum = sha256.digest();
            require(Bytes.wrap(buffer.readAllBytes()).equals(Bytes.wrap(checksum)), "its checksum does not match");
            StateImage listed = new ListedAccounts(accounts, root);
            // A masked root needs the spec, so only the core checks it.
            StateImage state = Masks.applyTo(listed::account) ? listed : StateTrie.of(listed);
            require(state.root().equals(root), "its accounts do not match its state root");
            return new Snapshot(block, height, state, history, votes);
        } catch (IllegalArgumentException e) {
            throw new MalformedException(Fault.OUT_OF_RANGE, "a snapshot: " + e.getMessage(), e);
        }
    }

    private static MountainRange readHistory(DataInputStream in) throws IOException, MalformedException {
        long size = in.readLong();
        int count = in.readInt();
        require(count >= 0 && count <= PEAKS_MAX, "its history has " + count + " peaks");
        List<Hash> peaks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            peaks.add(hash(in));
        }
        return MountainRange.ofPeaks(size, peaks);
    }

    /** Memory grows with the data read, so that a corrupted length never allocates memory. */
    private static Bytes readVotes(DataInputStream in) throws IOException, MalformedException {
        int length = in.readInt();
        require(length >= 0, "its votes have " + length + " bytes");
        byte[] votes = in.readNBytes(length);
        require(votes.length == length, "it is truncated");
        return Bytes.wrap(votes);
    }

    private static Map<Address, Account> readAccounts(DataInputStream in) throws IOException, MalformedException {
        long count = in.readLong();
        Map<Address, Account> accounts = new LinkedHashMap<>();
        for (long i = 0; i < count; i++) {
            Address address = new Address(Bytes.wrap(in.readNBytes(Address.SIZE)));
            Account account = new Account(Amount.of(in.readLong()), in.readLong());
            require(accounts.put(address, account) == null, "it has an account twice");
        }
        return accounts;
    }

    private static Hash hash(DataInputStream in) throws IOException {
        return new Hash(Bytes.wrap(in.readNBytes(Hash.SIZE)));
    }

    private static void require(boolean holds, String otherwise) throws MalformedException {
        if (!holds) {
            throw new MalformedException(Fault.UNREADABLE, "a snapshot: " + otherwise);
        }
    }

    /** The accounts as read, with the state root stored beside them. */
    private record ListedAccounts(Map<Address, Account> listed, Hash root) implements StateImage {
        @Override
        public long accounts() {
            return listed.size();
        }

        @Override
        public Account account(Address address) {
            return listed.getOrDefault(address, Account.EMPTY);
        }

        @Override
        public void forEach(BiConsumer<Address, Account> visitor) {
            listed.forEach(visitor);
        }
    }
}
