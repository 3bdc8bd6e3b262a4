package org.kindling.peer.shell.api.submission;

import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.kindling.http.Problem;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;

/**
 * Gives all copies of a submission one verdict, so that a client can rely on a refusal; see decision 53. One serves a
 * listener, on its event loop.
 *
 * <p>An attempt names an epoch, and is refused once that is forgotten. Rationale: neither a restart nor the bound on
 * memory lets a late copy in.
 */
public final class Attempts {
    /** Accepted attempts in an epoch. The present epoch and the one before take at most 12 MiB. */
    static final int EPOCH_SIZE = 32_768;

    private static final int REFUSAL_WEIGHT = 4;
    private static final int DIGITS = 16;
    private static final Future<Optional<Problem>> ACCEPTED = Future.succeededFuture(Optional.empty());

    private final RandomGenerator random;
    private Epoch present;
    private Epoch previous;

    private static final class Epoch {
        final String name;
        final Map<Long, Future<Optional<Problem>>> refusals = new HashMap<>();
        /** The short ids of the accepted transactions. */
        final Set<Long> accepted = new HashSet<>();

        int size;

        Epoch(RandomGenerator random) {
            name = HexFormat.of().toHexDigits(random.nextLong());
        }
    }

    public Attempts(RandomGenerator random) {
        this.random = random;
        this.present = new Epoch(random);
        this.previous = present;
    }

    public String epoch() {
        if (present.size >= EPOCH_SIZE) {
            previous = present;
            present = new Epoch(random);
        }
        return present.name;
    }

    /** The verdict on the first copy, with its refusal if it is one; empty if this is the first copy. */
    Optional<Future<Optional<Problem>>> earlier(String attempt, long transaction) {
        return Optional.ofNullable(epochOf(attempt).refusals.get(key(attempt, transaction)));
    }

    /** @param transaction its short id */
    void add(String attempt, long transaction, Future<Optional<Problem>> verdict) {
        Epoch epoch = epochOf(attempt);
        Long key = key(attempt, transaction);
        epoch.refusals.put(key, verdict);
        verdict.onSuccess(refusal -> {
            epoch.refusals.put(key, refusal.isEmpty() ? ACCEPTED : Future.succeededFuture(refusal));
            if (refusal.isEmpty()) {
                epoch.accepted.add(transaction);
            } else {
                present.size += REFUSAL_WEIGHT - 1;
            }
        });
        present.size++;
        epoch();
    }

    /** Whether an attempt with these bytes was accepted lately. */
    boolean hasAccepted(long transaction) {
        return present.accepted.contains(transaction) || previous.accepted.contains(transaction);
    }

    private Epoch epochOf(String attempt) {
        if (attempt.length() != 2 * DIGITS || !attempt.chars().allMatch(HexFormat::isHexDigit)) {
            throw Parameters.badBody("an attempt is the epoch of /v1/network and " + DIGITS + " random hex digits");
        }
        Epoch epoch = attempt.startsWith(present.name) ? present : previous;
        if (!attempt.startsWith(epoch.name)) {
            throw ApiError.OTHER_EPOCH.rejection();
        }
        return epoch;
    }

    private static long key(String attempt, long transaction) {
        return HexFormat.fromHexDigitsToLong(attempt, DIGITS, 2 * DIGITS) ^ transaction;
    }
}
