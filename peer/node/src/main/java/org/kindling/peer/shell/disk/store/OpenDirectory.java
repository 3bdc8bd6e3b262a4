package org.kindling.peer.shell.disk.store;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.RecentDiskReports;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.NetworkSpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A data directory, locked and opened by this process: node key, network and ledger. Blocks on the disk. */
public record OpenDirectory(
        PeerFiles directory, KeyPair key, String apiToken, NetworkSpec spec, Store store, RecentDiskReports reports) {
    private static final Logger LOG = LoggerFactory.getLogger("org.kindling.peer.disk");

    /** A locked data directory whose network may not be known yet. */
    public record Locked(PeerFiles directory, KeyPair key, String apiToken, RecentDiskReports reports) {
        public Optional<NetworkSpec> network() {
            return directory.networkSpec();
        }

        public OpenDirectory open(NetworkSpec spec, Executor background) throws IOException {
            return new OpenDirectory(directory, key, apiToken, spec, directory.store(spec, background), reports);
        }
    }

    /** @param nodeKey the key in an encrypted {@code node.key} */
    public static Locked open(Path path, Optional<KeyPair> nodeKey) throws IOException {
        RecentDiskReports reports = new RecentDiskReports(OpenDirectory::log, InstantSource.system());
        PeerFiles directory = PeerFiles.open(path, reports);
        try {
            SecureRandom random = new SecureRandom();
            return new Locked(directory, directory.nodeKey(random, nodeKey), directory.apiToken(random), reports);
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /** Closes the ledger cleanly, then releases the lock. */
    public void close() throws IOException {
        try {
            store.close();
        } finally {
            directory.close();
        }
    }

    public NodeId node() {
        return NodeId.of(key.publicKey());
    }

    private static void log(DiskReport report) {
        if (report.isOrdinary()) {
            LOG.info("{}", report.line());
        } else {
            LOG.warn("{}", report.line());
        }
    }
}
