package org.kindling.peer.club.partners.step;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Transaction;

/**
 * Decides when a peer of one other ledger is called, and which.
 *
 * <p>One call <em>tells</em> this ledger's news as soon as they are final. Another one <em>listens</em>: it names the
 * mark of the latest answer, and the other peer holds it until that changes. So a payment is fast in both directions,
 * even if only one side can reach the other.
 */
final class Caller {
    /** For a letter of the largest size on a slow line. */
    private static final long TIMEOUT_MILLIS = Post.HOLD_MILLIS + 40_000;

    private static final long GAP_MILLIS = 400;
    private static final long RETRY_MILLIS_MIN = 1_000;
    private static final long RETRY_MILLIS_MAX = 60_000;
    private static final long RETRY_MILLIS_WITH_NEWS = 5_000;
    private static final long RETRY_MILLIS_WHEN_OVER = 3_600_000;

    /** A peer that is no validator steps in once there was no progress for so long. */
    private static final long STAND_IN_MILLIS = 10_000;

    /** Otherwise it calls only so often. */
    private static final long POLL_MILLIS = 60_000;

    /** Both sides repeat even a large letter so often, because the other may have lost it. */
    private static final long REPEAT_MILLIS = 600_000;

    private final Line telling = new Line();
    private final Line listening = new Line();
    private final Map<WalletUrl, Hash> marks = new LinkedHashMap<>();
    private final Map<WalletUrl, Throwable> failures = new LinkedHashMap<>();
    private List<WalletUrl> urls = List.of();
    private Optional<WalletUrl> working = Optional.empty();
    private Optional<Object> told = Optional.empty();
    private Optional<Object> tried = Optional.empty();
    private Optional<Long> awaited = Optional.empty();
    private Optional<Failure> problem = Optional.empty();
    private int turn;
    private long awaitedSinceMillis;
    private long repeatAtMillis;
    private long pollAtMillis;
    private long failingSinceMillis;
    private long failedAtMillis;

    /** It has one call at a time. */
    private static final class Line {
        private final Pace pace = new Pace();
        private boolean isBusy;
        private long begunMillis;

        boolean isFree(long nowMillis) {
            return !isBusy && Math.abs(nowMillis - begunMillis) >= GAP_MILLIS;
        }
    }

    /**
     * @param urls those of the other ledger
     * @param edition changes whenever there is something to tell
     * @param partnerships the number of those that are open
     * @param isOver whether both sides have ended
     * @param mayBeLastCopy whether the parent may need this peer for the exit
     */
    record Situation(
            List<WalletUrl> urls,
            Standing standing,
            Object edition,
            int partnerships,
            boolean isOver,
            boolean mayBeLastCopy) {}

    /** @param after present if it listens */
    record Call(WalletUrl url, Optional<Hash> after, Object edition, boolean isPaced) {
        boolean tells() {
            return after.isEmpty();
        }

        /** A small letter that is not held gets its answer at once, unless that is the exit of a child. */
        long timeoutMillis(int bytes, boolean awaitsExit) {
            return tells() && bytes < Transaction.BYTES_MAX && !awaitsExit ? Post.HOLD_MILLIS / 2 : TIMEOUT_MILLIS;
        }
    }

    record Failure(WalletUrl url, Throwable cause) {}

    Caller(long now) {
        this.awaitedSinceMillis = now;
        this.pollAtMillis = now + STAND_IN_MILLIS;
    }

    /** That of the first URL, once all have failed. */
    Optional<Failure> problem() {
        return problem;
    }

    /** Has the other side send its letter again, soon. */
    void forget(long now) {
        repeatAtMillis = Math.min(repeatAtMillis, now + RETRY_MILLIS_WITH_NEWS);
    }

    /** The call that is due. It must end as {@link #answered}, {@link #failed} or {@link #abandoned}. */
    Optional<Call> next(long now, Situation situation) {
        Standing standing = situation.standing();
        Object edition = situation.edition();
        telling.pace.share(situation.partnerships());
        listening.pace.share(situation.partnerships());
        note(situation.urls(), standing, now);
        if (urls.isEmpty() || situation.isOver()) {
            problem = Optional.empty();
            return Optional.empty();
        }
        boolean isCarrier = standing.isValidator() || situation.mayBeLastCopy() || isStandIn(standing, now);
        if (!isCarrier && now < pollAtMillis || isBackingOff(standing, edition, now)) {
            return Optional.empty();
        }
        // Only the calls of a running exchange are paced.
        boolean isRunning = working.isPresent() && told.isPresent() && standing.stage() == Partnership.Stage.OPEN;
        boolean tells = !isCarrier || working.isEmpty() || !told.equals(Optional.of(edition));
        Line line = tells ? telling : listening;
        if (!line.isFree(now) || isRunning && !line.pace.allows(now)) {
            return Optional.empty();
        }
        line.isBusy = true;
        line.begunMillis = now;
        if (tells) {
            telling.pace.count(isRunning ? 1 : 0, now);
            tried = Optional.of(edition);
            return Optional.of(new Call(working.orElseGet(this::nextUrl), Optional.empty(), edition, isRunning));
        }
        // The URLs take turns while there are no news, because a peer may answer although it has fallen behind.
        WalletUrl url = urls.get(turn % urls.size());
        return Optional.of(new Call(url, Optional.of(marks.getOrDefault(url, Hash.ZERO)), edition, isRunning));
    }

    private void note(List<WalletUrl> latest, Standing standing, long now) {
        if (!urls.equals(latest)) {
            urls = latest;
            working = Optional.empty();
            failures.clear();
            failingSinceMillis = 0;
            repeatAtMillis = 0;
        }
        if (now >= repeatAtMillis) {
            repeatAtMillis = now + REPEAT_MILLIS;
            marks.clear();
            told = Optional.empty();
        }
        if (!standing.awaits().equals(awaited)) {
            awaited = standing.awaits();
            awaitedSinceMillis = now;
        }
    }

    private boolean isStandIn(Standing standing, long now) {
        return standing.isCaughtUp() && awaited.isPresent() && now - awaitedSinceMillis >= STAND_IN_MILLIS;
    }

    /** The pause is a quarter of the time for which all URLs have failed. */
    private boolean isBackingOff(Standing standing, Object edition, long now) {
        if (failingSinceMillis == 0) {
            return false;
        }
        long most = standing.isOver()
                ? RETRY_MILLIS_WHEN_OVER
                : tried.equals(Optional.of(edition)) ? RETRY_MILLIS_MAX : RETRY_MILLIS_WITH_NEWS;
        long pause = Math.max(RETRY_MILLIS_MIN, Math.min(most, (failedAtMillis - failingSinceMillis) / 4));
        return failures.size() == urls.size() && Math.abs(now - failedAtMillis) < pause;
    }

    private WalletUrl nextUrl() {
        if (failures.size() == urls.size()) {
            failures.clear();
        }
        return urls.stream()
                .filter(url -> !failures.containsKey(url))
                .findFirst()
                .orElseThrow();
    }

    /** @param answer empty if the wait has brought no news */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    void answered(long now, Call call, Optional<Arrival> answer) {
        (call.tells() ? telling : listening).isBusy = false;
        answer.ifPresent(arrival -> {
            marks.put(call.url(), arrival.mark());
            problem = Optional.empty();
        });
        failures.remove(call.url());
        failingSinceMillis = 0;
        working = Optional.of(call.url());
        if (call.tells()) {
            told = Optional.of(call.edition());
            pollAtMillis = now + POLL_MILLIS;
        } else if (answer.isEmpty() || answer.get().kind() == Arrival.Kind.UNTRUSTED) {
            turn++;
        } else if (call.isPaced()) {
            listening.pace.count(1, now);
        }
    }

    /** This peer could not write its letter, which says nothing about the other. */
    void abandoned(Call call) {
        (call.tells() ? telling : listening).isBusy = false;
        turn += call.tells() ? 0 : 1;
    }

    void failed(long now, Call call, Throwable failure) {
        abandoned(call);
        WalletUrl url = call.url();
        if (!urls.contains(url)) {
            return;
        }
        failures.put(url, failure);
        marks.remove(url);
        if (working.equals(Optional.of(url))) {
            working = Optional.empty();
            told = Optional.empty();
        }
        if (failures.size() == urls.size()) {
            failedAtMillis = now;
            failingSinceMillis = failingSinceMillis == 0 ? failedAtMillis : failingSinceMillis;
            problem = Optional.of(new Failure(urls.get(0), failures.getOrDefault(urls.get(0), failure)));
        }
    }
}
