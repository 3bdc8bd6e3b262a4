package org.kindling.api.file;

import java.util.Optional;

/**
 * The room for files at one peer.
 *
 * @param usedBytes of the quota; absent for a plain member while debts are private
 * @param shareBytes what the files of a plain member may take
 * @param reserveBytes free space that is left to the ledger
 * @param owner present if the request names one
 * @param refusal why the bytes of the request would not fit
 * @param recordBytes what the owner's records of files should take at most today without a fee, so that it can still
 *     pay; absent without a daily quota, and from earlier peers
 */
public record FileSpaceAnswer(
        long quotaBytes,
        Optional<Long> usedBytes,
        long shareBytes,
        long reserveBytes,
        Optional<Share> owner,
        Optional<FileObstacle> refusal,
        Optional<Long> recordBytes) {
    /** Without a daily quota. */
    public FileSpaceAnswer(
            long quotaBytes,
            Optional<Long> usedBytes,
            long shareBytes,
            long reserveBytes,
            Optional<Share> owner,
            Optional<FileObstacle> refusal) {
        this(quotaBytes, usedBytes, shareBytes, reserveBytes, owner, refusal, Optional.empty());
    }

    /** What the files of one owner take, and may take. */
    public record Share(long usedBytes, long limitBytes) {}
}
