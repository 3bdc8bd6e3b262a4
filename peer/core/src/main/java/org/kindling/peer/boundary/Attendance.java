package org.kindling.peer.boundary;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Validators;

/**
 * Which validators could vote now, as far as one peer can tell.
 *
 * @param validators all whose votes count, the heaviest first
 * @param mayFail how many of those that are not missing may fail, the heaviest first, before finality stops; -1 if too
 *     many are missing already
 * @param isSettled false while the peer starts or catches up; it then calls no validator missing
 * @param isOwnHindered whether the key of this peer is a validator and could not vote now
 * @param beginners those that run, but do not vote until they know that their copied keys have never signed
 */
public record Attendance(
        Map<PublicKey, State> validators,
        int mayFail,
        boolean isSettled,
        boolean isOwnHindered,
        List<PublicKey> beginners) {
    /** Of a network without validators. */
    public static final Attendance NONE =
            new Attendance(new LinkedHashMap<>(), 0, /* isSettled= */ false, /* isOwnHindered= */ false, List.of());

    /** What is known of one validator. */
    public enum State {
        RUNNING,
        MISSING,
        /** Nothing shows that it runs, but a peer of an earlier release may be it, or lead to it. */
        UNKNOWN
    }

    public Attendance {
        validators = Collections.unmodifiableMap(new LinkedHashMap<>(validators));
        beginners = List.copyOf(beginners);
    }

    /** The validators in this state, the heaviest first. */
    public List<PublicKey> all(State state) {
        return validators.keySet().stream()
                .filter(key -> validators.get(key) == state)
                .toList();
    }

    /** As {@link #mayFail()}. During a change of validators, the weaker of both sets decides. */
    public static int tolerance(Electorate voters, Predicate<PublicKey> isMissing) {
        return Math.min(tolerance(voters.now(), isMissing), tolerance(voters.before(), isMissing));
    }

    private static int tolerance(Validators set, Predicate<PublicKey> isMissing) {
        long[] weights = set.keys().stream()
                .filter(isMissing.negate())
                .mapToLong(set::weightOf)
                .sorted()
                .toArray();
        long left = LongStream.of(weights).sum();
        int failed = 0;
        while (set.isSupermajority(left)) {
            failed++;
            left -= weights[weights.length - failed];
        }
        return failed - 1;
    }
}
