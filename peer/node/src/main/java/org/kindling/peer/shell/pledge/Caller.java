package org.kindling.peer.shell.pledge;

import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Letter;

/**
 * Calls the peers of one other ledger.
 *
 * <p>One call <em>tells</em> this ledger's news as soon as they are final. Another one <em>listens</em>: it names the
 * mark of the latest answer, and the other peer holds it until that changes. So a payment is fast in both directions,
 * even if only one side can reach the other.
 */
final class Caller {
    /** For a letter of the largest size on a slow line. */
    private static final long TIMEOUT_MILLIS = PostOffice.HOLD_MILLIS + 40_000;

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

    private final Surroundings around;
    private final PartnerHttp http;
    private final Correspondence other;
    private final Line telling = new Line();
    private final Line listening = new Line();
    private final Map<WalletUrl, Hash> marks = new HashMap<>();
    private final Map<WalletUrl, Throwable> failures = new HashMap<>();
    private List<WalletUrl> urls = List.of();
    private Optional<WalletUrl> working = Optional.empty();
    private Optional<Letter.Wish> theirWish = Optional.empty();
    private Optional<Correspondence.Edition> told = Optional.empty();
    private Optional<Correspondence.Edition> tried = Optional.empty();
    private Optional<Long> awaited = Optional.empty();
    private Optional<String> problem = Optional.empty();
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

    Caller(Surroundings around, PartnerHttp http, Correspondence other) {
        this.around = around;
        this.http = http;
        this.other = other;
        this.awaitedSinceMillis = around.now();
        this.pollAtMillis = around.now() + STAND_IN_MILLIS;
    }

    /** Why the latest exchange has failed. */
    Optional<String> problem() {
        return problem;
    }

    /** Has the other side send its letter again, soon. */
    void forget() {
        repeatAtMillis = Math.min(repeatAtMillis, around.now() + RETRY_MILLIS_WITH_NEWS);
    }

    /** Makes the calls that are due. */
    void advance(Standing standing, Correspondence.Edition edition, int partnerships) {
        long now = around.now();
        telling.pace.share(partnerships);
        listening.pace.share(partnerships);
        note(standing, now);
        if (urls.isEmpty() || other.isOver()) {
            problem = Optional.empty();
            return;
        }
        boolean isCarrier = standing.isValidator() || isStandIn(standing, now);
        if (!isCarrier && now < pollAtMillis || isBackingOff(standing, edition, now)) {
            return;
        }
        // Only the calls of a running exchange are paced.
        boolean isRunning = working.isPresent() && told.isPresent() && standing.stage() == Partnership.Stage.OPEN;
        if (!isCarrier || working.isEmpty() || !told.equals(Optional.of(edition))) {
            if (telling.isFree(now) && (!isRunning || telling.pace.allows(now))) {
                telling.pace.count(isRunning ? 1 : 0, now);
                tell(edition);
            }
        } else if (listening.isFree(now) && (!isRunning || listening.pace.allows(now))) {
            listen(isRunning);
        }
    }

    private void note(Standing standing, long now) {
        if (!urls.equals(other.partner().contact().urls())) {
            urls = other.partner().contact().urls();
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

    /** Any copy of a child may be the last one, which the parent needs for the exit. */
    private boolean isStandIn(Standing standing, long now) {
        boolean isChild = other.partner().open().role() == Partnership.Role.CHILD;
        return isChild && (standing.isAlone() || other.hasEndedThere())
                || standing.isCaughtUp() && awaited.isPresent() && now - awaitedSinceMillis >= STAND_IN_MILLIS;
    }

    /** The pause is a quarter of the time for which all URLs have failed. */
    private boolean isBackingOff(Standing standing, Correspondence.Edition edition, long now) {
        if (failingSinceMillis == 0) {
            return false;
        }
        long most = standing.isOver()
                ? RETRY_MILLIS_WHEN_OVER
                : tried.equals(Optional.of(edition)) ? RETRY_MILLIS_MAX : RETRY_MILLIS_WITH_NEWS;
        long pause = Math.max(RETRY_MILLIS_MIN, Math.min(most, (failedAtMillis - failingSinceMillis) / 4));
        return failures.size() == urls.size() && Math.abs(now - failedAtMillis) < pause;
    }

    private void tell(Correspondence.Edition edition) {
        WalletUrl url = working.orElseGet(this::nextUrl);
        tried = Optional.of(edition);
        call(telling, url, other.write(theirWish), PeerRoutes.LETTERS.at())
                .onSuccess(done -> {
                    told = Optional.of(edition);
                    pollAtMillis = around.now() + POLL_MILLIS;
                })
                .onComplete(done -> other.wake());
    }

    /** The URLs take turns while there are no news. Rationale: a peer may answer although it has fallen behind. */
    private void listen(boolean isPaced) {
        WalletUrl url = urls.get(turn % urls.size());
        ApiRoute.Target<byte[], byte[]> target = PeerRoutes.LETTERS.at();
        call(
                        listening,
                        url,
                        other.writeShort(theirWish),
                        target.with("after", marks.getOrDefault(url, Hash.ZERO).hex()))
                .onComplete(hasNews -> {
                    if (hasNews.failed() || !hasNews.result()) {
                        turn++;
                    } else if (isPaced) {
                        listening.pace.count(1, around.now());
                    }
                    other.wake();
                });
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

    /** @return whether there was a usable letter in the answer */
    private Future<Boolean> call(Line line, WalletUrl url, Future<Letter> own, ApiRoute.Target<byte[], byte[]> target) {
        line.isBusy = true;
        line.begunMillis = around.now();
        return own.compose(letter -> around.work(letter::encoded)
                        .compose(body -> http.post(url, target, letter.password(), body, timeoutMillis(line, body)))
                        .compose(body -> body.length == 0 ? Future.succeededFuture(false) : take(url, body))
                        .onSuccess(hasNews -> succeeded(url))
                        .onFailure(failure -> failed(url, failure)))
                .onComplete(done -> line.isBusy = false);
    }

    /** A small letter that is not held gets its answer at once, unless that is the exit of a child. */
    private long timeoutMillis(Line line, byte[] body) {
        boolean isQuick = line.equals(telling) && body.length < Transaction.BYTES_MAX && !other.awaitsExit();
        return isQuick ? PostOffice.HOLD_MILLIS / 2 : TIMEOUT_MILLIS;
    }

    private Future<Boolean> take(WalletUrl url, byte[] body) {
        return around.work(() -> Letter.decode(body))
                .compose(letter -> other.take(letter, Correspondence.Source.FETCHED))
                .map(arrival -> {
                    marks.put(url, arrival.mark());
                    theirWish = Optional.of(arrival.letter().wish());
                    problem = Optional.empty();
                    return arrival.kind() != Arrival.Kind.UNTRUSTED;
                });
    }

    private void succeeded(WalletUrl url) {
        failures.remove(url);
        failingSinceMillis = 0;
        working = Optional.of(url);
    }

    private void failed(WalletUrl url, Throwable failure) {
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
            failedAtMillis = around.now();
            failingSinceMillis = failingSinceMillis == 0 ? failedAtMillis : failingSinceMillis;
            problem = Optional.of(unreachable(urls.get(0), failures.getOrDefault(urls.get(0), failure)));
        }
    }

    private String unreachable(WalletUrl url, Throwable failure) {
        String name = other.partner().open().name();
        return PartnerHttp.Refusal.is(failure, PostFailure.Reason.UNKNOWN_PARTNERSHIP)
                ? "the peer at " + url + " does not know this partnership; the treasurer of '" + name
                        + "' has to accept this club's introduction"
                : "the peer of '" + name + "' at " + url + " cannot be reached: " + http.inWords(failure)
                        + "; ask that club to start it, or for its new address";
    }
}
