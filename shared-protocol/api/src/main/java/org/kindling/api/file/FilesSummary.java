package org.kindling.api.file;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/**
 * The files of the ledger as one peer keeps them.
 *
 * @param count of those that are not removed
 * @param bytes their size
 * @param whole how many of them this peer has
 * @param removed those that can still be restored
 * @param usedBytes of the quota
 * @param tooFew how many have fewer than {@code copiesMin} copies
 * @param scarce the oldest of these
 * @param problem present while the disk is full or fails, or a file with too few copies finds no room
 */
public record FilesSummary(
        int count,
        long bytes,
        int whole,
        int removed,
        long quotaBytes,
        long usedBytes,
        int copiesMin,
        int tooFew,
        List<Scarce> scarce,
        Optional<FileObstacle> problem,
        Activity activity) {

    /** A file with too few copies. */
    public record Scarce(Hash id, String name, int copies) {}

    /**
     * Counters since the start of the peer.
     *
     * @param partners linked peers that exchange files
     * @param damaged how often a stored file was found damaged or missing
     * @param isChecking whether a requested check, or any audit, is under way
     */
    public record Activity(
            int partners,
            long sentBytes,
            long receivedBytes,
            long auditsPassed,
            long auditsFailed,
            long damaged,
            boolean isChecking) {}
}
