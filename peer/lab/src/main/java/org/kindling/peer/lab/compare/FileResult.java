package org.kindling.peer.lab.compare;

/**
 * What became of one file in one simulated network.
 *
 * @param members with the one that has added the file; all others are receivers
 * @param seconds from when the origin had the file until the last piece arrived anywhere
 * @param originCopies the bytes of the file that the origin has sent, divided by its size
 * @param whole receivers that have all of it at the end
 * @param receivedPercent of the file, at the average receiver at the end
 */
public record FileResult(
        Design design,
        long seed,
        int members,
        Kill kill,
        double seconds,
        double originCopies,
        int whole,
        double receivedPercent) {

    /** When the origin is killed. A run in which all have the file before that ends there. */
    public enum Kill {
        NEVER,
        /** After {@link FileComparison#halfwaySeconds}, in all designs alike. */
        SERVER_HALFWAY,
        /** When the receivers together have half of all bytes that they need; sooner in a faster design. */
        OWN_HALFWAY
    }

    /** Whether all members have the file. */
    public boolean isComplete() {
        return whole == members - 1;
    }

    FileResult with(Kill other) {
        return new FileResult(design, seed, members, other, seconds, originCopies, whole, receivedPercent);
    }
}
