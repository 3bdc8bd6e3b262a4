package org.kindling.peer.core.voting;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.sync.Sync;
import org.kindling.protocol.crypto.Hash;

/**
 * Fetches the branch behind a certificate that the local chain does not explain, however light it is.
 *
 * <p>Its blocks are applied like all others, from the block at which the two chains have parted. So the rules of the
 * ledger judge each change of validators on it, and its votes either move this peer there or prove a conflict.
 * Rationale: in a resting network no later block would lead there.
 *
 * <p>One branch is fetched at a time, and each for a limited time, because other blocks are not requested meanwhile.
 */
final class BranchSearch {
    /** Time for a block that is merely on its way, and between two requests for headers. */
    private static final long STEP_MILLIS = 1_000;

    /** Longest time for one part of a branch, and the pause after a request or a part that led nowhere. */
    private static final long PATIENCE_MILLIS = 10_000;

    private final Chain chain;
    private final Sync sync;
    private final Outbox out;
    private final Map<LinkId, Progress> links = new LinkedHashMap<>();
    private @Nullable Part fetching;
    private long nextStepMillis;

    private record Part(LinkId link, Hash last, long untilMillis) {}

    private static final class Progress {
        private Optional<Hash> askedAfter = Optional.empty();
        private long askAgainMillis;
        private long fetchAgainMillis;
    }

    BranchSearch(Chain chain, Sync sync, Outbox out) {
        this.chain = chain;
        this.sync = sync;
        this.out = out;
    }

    /** @param unexplained the links whose branches are needed */
    void wake(Supplier<List<LinkId>> unexplained, long nowMillis) {
        if (nowMillis < nextStepMillis) {
            return;
        }
        nextStepMillis = nowMillis + STEP_MILLIS;
        List<LinkId> needed = unexplained.get();
        links.keySet().retainAll(needed);
        if (fetching != null && isOver(fetching, nowMillis)) {
            chain.endSeek(fetching.last());
            fetching = null;
        }
        if (!sync.isCatchingUp(nowMillis)) {
            links.forEach((link, progress) -> advance(link, progress, nowMillis));
        }
        needed.forEach(link -> links.putIfAbsent(link, new Progress()));
    }

    private boolean isOver(Part part, long nowMillis) {
        return !links.containsKey(part.link()) || chain.hasBlock(part.last()) || nowMillis >= part.untilMillis();
    }

    private void advance(LinkId link, Progress progress, long nowMillis) {
        Optional<Hash> last = sync.lastHeader(link);
        if (last.isPresent() && !chain.hasBlock(last.get())) {
            if (fetching == null && nowMillis >= progress.fetchAgainMillis) {
                fetching = new Part(link, last.get(), nowMillis + PATIENCE_MILLIS);
                progress.fetchAgainMillis = nowMillis + 2 * PATIENCE_MILLIS;
                chain.seek(last.get());
            }
        } else if ((!last.equals(progress.askedAfter) || nowMillis >= progress.askAgainMillis)
                && sync.requestBranch(link, nowMillis, out)) {
            progress.askedAfter = last;
            progress.askAgainMillis = nowMillis + PATIENCE_MILLIS;
            progress.fetchAgainMillis = nowMillis;
        }
    }

    long nextDeadlineMillis() {
        return links.isEmpty() ? Long.MAX_VALUE : nextStepMillis;
    }
}
