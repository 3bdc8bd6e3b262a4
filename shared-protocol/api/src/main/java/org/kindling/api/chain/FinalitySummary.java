package org.kindling.api.chain;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.api.json.JsonName;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

/**
 * Which blocks are final, and whether further ones become final.
 *
 * @param words the state as a sentence
 * @param votedLately share of the voting weight; more than two thirds make a block final
 * @param reason of a stall; absent from earlier peers
 * @param whenStalled of a stall; absent from earlier peers
 * @param agreedHeight of a conflict: no block above it can be relied on; absent from earlier peers
 * @param remedies what to try, the most harmless step first; absent if all is well, and from earlier peers
 * @param margin absent without validators, at a peer that the members refuse, and from earlier peers
 */
public record FinalitySummary(
        State state,
        String words,
        @JsonName("final") Checkpoint finalised,
        Checkpoint justified,
        double votedLately,
        Optional<StallReason> reason,
        Optional<StallPolicy> whenStalled,
        Optional<Long> agreedHeight,
        Optional<List<Step>> remedies,
        Optional<Margin> margin) {
    /** Without a margin. */
    public FinalitySummary(
            State state,
            String words,
            Checkpoint finalised,
            Checkpoint justified,
            double votedLately,
            Optional<StallReason> reason,
            Optional<StallPolicy> whenStalled,
            Optional<Long> agreedHeight,
            Optional<List<Step>> remedies) {
        this(
                state,
                words,
                finalised,
                justified,
                votedLately,
                reason,
                whenStalled,
                agreedHeight,
                remedies,
                Optional.empty());
    }

    /** Without remedies. */
    public FinalitySummary(
            State state,
            String words,
            Checkpoint finalised,
            Checkpoint justified,
            double votedLately,
            Optional<StallReason> reason,
            Optional<StallPolicy> whenStalled,
            Optional<Long> agreedHeight) {
        this(state, words, finalised, justified, votedLately, reason, whenStalled, agreedHeight, Optional.empty());
    }

    /**
     * One remedy.
     *
     * @param kind for programs, such as {@code start-validators}
     * @param validators those that it concerns
     */
    public record Step(String kind, String words, List<PublicKey> validators) {}

    /**
     * How far the network is from a stall, as this peer sees it.
     *
     * @param running how many validators could vote now
     * @param missing those that could not, the heaviest first
     * @param unknown those of which this peer cannot tell
     * @param mayFail how many more may fail, the heaviest first, if the unknown ones run; -1 if too many are missing
     */
    public record Margin(int running, List<PublicKey> missing, List<PublicKey> unknown, int mayFail, String words) {}

    /** Progress of finality. */
    public enum State {
        /** The network has no validators. */
        OFF,
        WORKS,
        /** The peer is catching up, or the chain pauses. */
        WAITING,
        STALLED,
        /** Contradicting blocks are final. */
        CONFLICT,
        /** A value of a later release. */
        UNKNOWN
    }

    /** Why no further block becomes final. */
    public enum StallReason {
        /** The peer has no link, so it receives no votes. */
        ISOLATED,
        VALIDATORS_OFFLINE,
        /** Enough validators are online again. */
        RESUMING,
        /** A value of a later release. */
        UNKNOWN
    }

    /** What ends a stall, besides the return of the validators. */
    public enum StallPolicy {
        /** Nothing. */
        WAIT,
        /** Their loss of weight. */
        LEAK,
        /** A decision of the operators. */
        OPERATOR,
        /** A value of a later release. */
        UNKNOWN
    }

    /** A slot that validators vote on, and the latest block at that slot. */
    public record Checkpoint(long slot, Instant time, long height, Hash block) {}
}
