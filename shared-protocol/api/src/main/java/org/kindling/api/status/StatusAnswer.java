package org.kindling.api.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.api.chain.HeadAnswer;
import org.kindling.api.file.FilesSummary;
import org.kindling.api.ledger.ValidatorExit;
import org.kindling.api.link.DiscoveryAnswer;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;

/**
 * A summary of the state of a peer. Optional parts are absent if they do not apply, and from earlier peers.
 *
 * @param mining whether the peer was told or appointed to extend the chain
 * @param waiting transactions in the mempool
 * @param storage as text; programs use {@link #isStorageWritable}
 * @param membership absent in an open network
 * @param validator absent if its key has no stake and was not proven guilty
 * @param load absent while it catches up, until it has followed a few blocks, and under proof of work
 */
public record StatusAnswer(
        Network network,
        NodeId node,
        List<String> endpoints,
        HeadAnswer head,
        FinalitySummary finality,
        Sync sync,
        int links,
        boolean mining,
        int waiting,
        DiscoveryAnswer discovery,
        String storage,
        Optional<Boolean> storageWritable,
        long gossipDropped,
        long strangersRefused,
        Optional<OwnMembership> membership,
        Optional<OwnValidatorStatus> validator,
        Optional<LoadStatus> load,
        Optional<Pause> pause,
        Optional<MissingKey> missingKey,
        Optional<ValidatorExit> exit,
        Optional<DuplicateNode> duplicateNode,
        Optional<StorageFailure> storageFailure,
        Optional<IndexStatus> index,
        Optional<RepairLog> repairs,
        Optional<RulesAnswer> rules,
        Optional<History> history,
        Optional<Build> build,
        Optional<FilesSummary> files) {
    /** Without build and files. */
    public StatusAnswer(
            Network network,
            NodeId node,
            List<String> endpoints,
            HeadAnswer head,
            FinalitySummary finality,
            Sync sync,
            int links,
            boolean mining,
            int waiting,
            DiscoveryAnswer discovery,
            String storage,
            Optional<Boolean> storageWritable,
            long gossipDropped,
            long strangersRefused,
            Optional<OwnMembership> membership,
            Optional<OwnValidatorStatus> validator,
            Optional<LoadStatus> load,
            Optional<Pause> pause,
            Optional<MissingKey> missingKey,
            Optional<ValidatorExit> exit,
            Optional<DuplicateNode> duplicateNode,
            Optional<StorageFailure> storageFailure,
            Optional<IndexStatus> index,
            Optional<RepairLog> repairs,
            Optional<RulesAnswer> rules,
            Optional<History> history) {
        this(
                network,
                node,
                endpoints,
                head,
                finality,
                sync,
                links,
                mining,
                waiting,
                discovery,
                storage,
                storageWritable,
                gossipDropped,
                strangersRefused,
                membership,
                validator,
                load,
                pause,
                missingKey,
                exit,
                duplicateNode,
                storageFailure,
                index,
                repairs,
                rules,
                history,
                Optional.empty(),
                Optional.empty());
    }

    /** The text in {@link #storage} while the disk accepts writes. */
    public static final String STORAGE_FINE = "fine";

    /** Whether the disk accepts writes; earlier peers say so only as text. */
    public boolean isStorageWritable() {
        return storageWritable.orElse(storage.equals(STORAGE_FINE));
    }

    /** The network of the peer. */
    public record Network(
            NetworkId id, String name, String addressPrefix, Optional<Unit> unit, Optional<Hash> fingerprint) {}

    /**
     * The program that the peer runs.
     *
     * @param commit absent if its sources came without one
     * @param date of the commit, such as 2026-01-31
     * @param modified whether the sources differed from the commit
     * @param latestRules the newest version of the rules that it knows
     */
    public record Build(Optional<String> commit, Optional<String> date, boolean modified, int latestRules) {
        private static final int SHORT_COMMIT = 7;

        /** One line for people. */
        public String describe() {
            return commit.map(id -> id.substring(0, Math.min(SHORT_COMMIT, id.length())))
                            .orElse("unknown commit")
                    + date.map(day -> " of " + day).orElse("")
                    + (modified ? ", modified" : "")
                    + "; knows the rules up to version " + latestRules;
        }
    }

    /** How far the peer has caught up. */
    public record Sync(long height, long target, boolean caughtUp) {}

    /**
     * What the peer lacks below its head, or before its chain can be trusted.
     *
     * @param checked the height up to which it has all blocks
     * @param snapshot the height of the snapshot from which it works; absent until it has one
     * @param remedy present if its links contradict the block that its capsule names
     */
    public record History(long checked, Optional<Long> snapshot, String words, Optional<String> remedy) {}

    /** The newest block is in the future, so no other follows for a time. */
    public record Pause(Instant until, String words, String remedy) {}

    /**
     * The peer was started without the validator key with which its data directory has voted.
     *
     * @param key absent if an earlier release has voted
     */
    public record MissingKey(String words, String remedy, Optional<PublicKey> key) {}

    /** Another peer with the same node key was noticed in the last ten minutes. */
    public record DuplicateNode(Instant lastSeen, String words, String remedy) {}

    /**
     * Why the disk refuses writes.
     *
     * @param reason such as {@code disk-full}
     * @param words the error of the system
     */
    public record StorageFailure(String reason, String words, String remedy) {}
}
