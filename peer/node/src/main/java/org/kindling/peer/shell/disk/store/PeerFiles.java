package org.kindling.peer.shell.disk.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.kindling.files.BearerToken;
import org.kindling.files.DirectoryLock;
import org.kindling.files.NodeKeyFile;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.log.ChannelFile;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.EncryptedSeed;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * The data directory of one peer: its key, its network, its API token and its {@link Store}.
 *
 * <p>Used by one process at a time ({@link DirectoryLock}). Only the owner may read the files created here.
 */
public final class PeerFiles implements Closeable {
    private static final String TOKEN_FILE = "api.token";

    private final Path directory;
    private final DirectoryLock lock;
    private final Consumer<DiskReport> reports;

    private PeerFiles(Path directory, DirectoryLock lock, Consumer<DiskReport> reports) {
        this.directory = directory;
        this.lock = lock;
        this.reports = reports;
    }

    /**
     * Locks this directory; creates it if it is missing.
     *
     * @param reports receives every difference from the expected contents; on any thread
     * @throws NewerFormat if a later version wrote one of its files
     * @throws IOException if another process has it, it cannot be written, or others can read it and it has unrelated
     *     files
     */
    public static PeerFiles open(Path directory, Consumer<DiskReport> reports) throws IOException {
        requireUsable(directory);
        new DirectoryInventory(directory).requireNoOtherFiles();
        requireKnownFormats(directory);
        PrivateFiles.createDirectory(directory);
        return new PeerFiles(
                directory, DirectoryLock.take(directory, "peer", new LedgerSwap(directory)::finish), reports);
    }

    /**
     * Checks a directory without changing it.
     *
     * @throws NewerFormat if a later version wrote one of its files
     */
    public static void requireKnownFormats(Path directory) throws IOException {
        DirectoryFormats.requireKnown(directory);
    }

    /** Opening makes the directory private, so it must not be one that is used for something else. */
    private static void requireUsable(Path directory) throws IOException {
        boolean isUsable =
                !PrivateFiles.isOpenToOthers(directory) || Files.exists(directory.resolve(DirectoryInventory.KEY));
        if (isUsable) {
            return;
        }
        try (Stream<Path> content = Files.list(directory)) {
            if (content.anyMatch(file -> !file.toString().endsWith(".log"))) {
                throw new IOException(directory + " can be read by others and has unrelated files; run: chmod 700 "
                        + directory + ", or choose another data directory");
            }
        }
    }

    /**
     * The node key in this directory; creates one at the first start.
     *
     * @throws IOException if others may read the file, it is damaged, or it is missing although a peer has used this
     *     directory; a peer never changes its identity by itself
     */
    public KeyPair nodeKey(SecureRandom random) throws IOException {
        return nodeKey(random, Optional.empty());
    }

    /**
     * As {@link #nodeKey(SecureRandom)}, for a file that may be encrypted.
     *
     * @param unlocked the key in an encrypted file
     */
    public KeyPair nodeKey(SecureRandom random, Optional<KeyPair> unlocked) throws IOException {
        SmallFile file = file(DirectoryInventory.KEY);
        List<String> traces = new DirectoryInventory(directory).tracesOfPeer();
        if (!file.exists() && !traces.isEmpty()) {
            throw new IOException(file.path() + " is missing although " + String.join(", ", traces)
                    + " show that a peer has used this directory; restore it from a backup, or remove these files too to start"
                    + " with another identity");
        }
        if (!file.exists()) {
            KeyPair fresh = KeyPair.generate(random);
            file.write(fresh.seed().toArray());
            return fresh;
        }
        PrivateFiles.requirePrivate(file.path());
        Optional<EncryptedSeed> encrypted = new NodeKeyFile(file.path()).encrypted();
        if (encrypted.isPresent()) {
            return unlocked.filter(key -> key.publicKey().equals(encrypted.get().publicKey()))
                    .orElseThrow(() -> new IOException(file.path()
                            + " is encrypted; start this peer with 'kindling peer', which asks for the passphrase"));
        }
        Bytes seed = Bytes.wrap(file.read().orElse(new byte[0]));
        if (seed.size() != KeyPair.SEED_SIZE) {
            List<String> all = new ArrayList<>(List.of(DirectoryInventory.KEY));
            all.addAll(traces);
            throw new IOException(file.path() + " is damaged; restore it from a backup, or remove "
                    + String.join(", ", all)
                    + " to start with another identity, which needs a network or a capsule again");
        }
        return KeyPair.fromSeed(seed);
    }

    /** The node id of the peer in this directory, read without locking it; empty if there is none. */
    public static Optional<NodeId> nodeId(Path directory) {
        return NodeKeyFile.in(directory).publicKey().map(NodeId::of);
    }

    /** The network this directory belongs to, if it has one yet. */
    public Optional<NetworkSpec> networkSpec() {
        return file(DirectoryInventory.SPEC).read(LedgerReader::networkSpec);
    }

    /** Why there is no {@link #networkSpec}, and what to do, as a text that can follow "cannot start: ". */
    public String whyNoNetwork() {
        SmallFile file = file(DirectoryInventory.SPEC);
        return file.exists()
                ? file.path()
                        + " is damaged, and there is no intact older version; name the network again, use a capsule of"
                        + " it, or restore the file from a backup"
                : directory + " belongs to no network yet; name a network or use a capsule";
    }

    /**
     * The token that authorises changes through the API: 64 hexadecimal digits, created at the first call and kept in
     * {@code api.token}.
     */
    public String apiToken(SecureRandom random) throws IOException {
        Path file = directory.resolve(TOKEN_FILE);
        DirectoryInventory inventory = new DirectoryInventory(directory);
        Optional<String> held = BearerToken.read(file);
        if (held.isPresent()) {
            return held.get();
        }
        if (Files.exists(file)) {
            reports.accept(new DiskReport(DiskReport.Kind.IGNORED, file, "it contains no token; a new one is created"));
        } else if (!inventory.tracesOfPeer().isEmpty()) {
            reports.accept(inventory.missing(TOKEN_FILE, inventory.tracesOfPeer(), "a new one is created"));
        }
        return BearerToken.make(file, random);
    }

    /**
     * Opens the ledger of this network, which becomes the network of the directory if it had none.
     *
     * @param background executor that writes snapshots
     * @throws IOException if the directory belongs to another network, or its files cannot be read at all
     */
    public Store store(NetworkSpec spec, Executor background) throws IOException {
        new DirectoryInventory(directory).reportMissing(reports);
        Optional<NetworkSpec> kept = networkSpec();
        if (kept.isPresent() && !kept.get().id().equals(spec.id())) {
            throw new IOException(
                    directory + " belongs to network '" + kept.get().name() + "' ("
                            + kept.get().id() + "), not to '" + spec.name() + "' (" + spec.id()
                            + "); choose another data directory");
        }
        Store store = Store.open(directory, spec, new Store.World(ChannelFile::open, background, reports));
        try {
            keep(spec, kept.isPresent());
            return store;
        } catch (IOException e) {
            store.abandon();
            throw e;
        }
    }

    /**
     * Runs after the logs have been opened, which also contain the network id. Rationale: a damaged spec must not be
     * replaced by that of another network.
     */
    private void keep(NetworkSpec spec, boolean isKnown) throws IOException {
        SmallFile file = file(DirectoryInventory.SPEC);
        if (!isKnown) {
            file.writeTwice(LedgerCodec.encode(spec));
        } else if (!file.isIntact()) {
            file.write(LedgerCodec.encode(spec));
        }
    }

    private SmallFile file(String name) {
        return new SmallFile(directory.resolve(name), reports);
    }

    /** Releases the lock. */
    @Override
    public void close() throws IOException {
        lock.close();
    }
}
