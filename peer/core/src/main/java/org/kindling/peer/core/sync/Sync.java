package org.kindling.peer.core.sync;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

/**
 * Follows the heaviest chain: headers first (as in Bitcoin Core since 0.10), then bodies from many links in parallel.
 *
 * <p>One link at a time is asked for headers, outbound links first. The next one takes over when it times out, closes,
 * has no more headers, or sends headers that do not extend the best chain. Rationale: identical headers from several
 * links prove nothing more.
 *
 * <p>Claimed work only decides which link to ask; headers prove it, and bodies are fetched for proven headers only.
 * Headers whose bodies no link has are dropped.
 *
 * <p>After a time without new blocks a random link is asked for headers. Rationale: a peer whose links withhold blocks
 * sees the same as one in a quiet network, and a request costs a hundred bytes.
 */
public final class Sync {
    private static final Comparator<SyncPeer> MOST_PROMISING_FIRST = Comparator.comparingInt(SyncPeer::headerTimeouts)
            .thenComparing(syncPeer -> syncPeer.link().direction() != Direction.OUTBOUND)
            .thenComparing(syncPeer -> syncPeer.tip().work(), Comparator.reverseOrder());

    /** While the network rests, a random link is asked at most so often. */
    private static final long RESTING_MILLIS = 60_000;

    private static final int UNDELIVERED_MAX = 16;

    private final Limits.Sync limits;
    private final Chain chain;
    private final RandomGenerator random;
    private final long quietMillisMax;
    private final TreeMap<LinkId, SyncPeer> peers = new TreeMap<>();
    private final BlockRequests requests = new BlockRequests();
    private final FailedRequests failedRequests = new FailedRequests();
    /** The tips of links that ended during a download. */
    private final Set<Hash> undelivered = new LinkedHashSet<>();

    private boolean isBlockExpected = true;
    private long quietSinceMillis;
    private long catchingUpUntilMillis;
    private BigInteger bestWork;
    /** No link times out or ends its pause before this; it may be too early after a response. */
    private long peersDeadlineMillis = Long.MAX_VALUE;
    /** Whether the input of the link selection has changed, and the values it was based on. */
    private boolean isSelectionStale = true;

    private BigInteger selectionWork = BigInteger.ZERO;
    private boolean selectionHadRoom;

    /** @param quietMillisMax time without a new block after which a random link is asked */
    public Sync(Limits.Sync limits, Chain chain, RandomGenerator random, long quietMillisMax, long nowMillis) {
        this.limits = limits;
        this.chain = chain;
        this.random = random;
        this.quietMillisMax = quietMillisMax;
        this.quietSinceMillis = nowMillis;
        this.bestWork = chain.bestHeader().work();
    }

    public void established(LinkId link, ChainTip tip, long nowMillis, Outbox out) {
        SyncPeer syncPeer = new SyncPeer(link, tip, limits);
        peers.put(link, syncPeer);
        isSelectionStale = true;
        requestHeaders(nowMillis, out);
    }

    public void lost(LinkId link) {
        SyncPeer gone = peers.remove(link);
        if (gone != null && (!gone.hasSentAllHeaders() || gone.isLate() || gone.openBlocks() > 0)) {
            undelivered.removeIf(chain::hasBlock);
            if (undelivered.size() < UNDELIVERED_MAX) {
                undelivered.add(gone.tip().block());
            }
        }
        isSelectionStale = true;
        requests.lost(link);
    }

    /** Requests headers from a link that announced a block with an unknown parent. */
    public void unknownParent(LinkId link, long nowMillis, Outbox out) {
        SyncPeer syncPeer = peers.get(link);
        if (syncPeer != null && !syncPeer.isHeadersRequestOpen() && isCandidate(syncPeer, nowMillis)) {
            requestHeadersFrom(syncPeer, List.of(), false, nowMillis, out);
        }
    }

    /** The last header that this link has sent, if it is still known. */
    public Optional<Hash> lastHeader(LinkId link) {
        return Optional.ofNullable(peers.get(link))
                .flatMap(SyncPeer::lastHeader)
                .filter(chain::hasHeader);
    }

    /**
     * Requests the headers that follow on the branch of this link, whatever its weight.
     *
     * @return false if another request is open
     */
    public boolean requestBranch(LinkId link, long nowMillis, Outbox out) {
        SyncPeer syncPeer = peers.get(link);
        if (syncPeer == null || syncPeer.isHeadersRequestOpen() || !isCandidate(syncPeer, nowMillis)) {
            return false;
        }
        requestHeadersFrom(syncPeer, lastHeader(link).stream().toList(), false, nowMillis, out);
        return true;
    }

    /** Notes the chain tip that a link claims. */
    public void claimed(LinkId link, ChainTip tip) {
        SyncPeer syncPeer = peers.get(link);
        if (syncPeer != null) {
            syncPeer.claimed(tip);
            isSelectionStale = true;
        }
    }

    /** Handles accepted headers up to {@code last}; a full message means that there are more. */
    public void onHeaders(LinkId link, int count, Optional<Hash> last, long nowMillis, Outbox out) {
        SyncPeer syncPeer = peers.get(link);
        if (syncPeer == null) {
            return;
        }
        syncPeer.receivedHeaders();
        last.ifPresent(syncPeer::sentHeader);
        isSelectionStale = true;
        boolean isExtended = chain.bestHeader().work().compareTo(bestWork) > 0;
        bestWork = chain.bestHeader().work();
        if (count == Message.HEADERS_MAX && last.isPresent()) {
            requestHeadersFrom(syncPeer, List.of(last.get()), isExtended, nowMillis, out);
        } else if (chain.hasRoomForHeaders()) {
            syncPeer.sentAllHeaders();
        }
        requestHeaders(nowMillis, out);
    }

    /**
     * Requests headers from the best candidate that claims more work than the best known header, or an unknown tip of
     * any weight: a lighter branch may be the final one. Returns quickly if nothing has changed.
     */
    private void requestHeaders(long nowMillis, Outbox out) {
        BigInteger ourWork = chain.bestHeader().work();
        boolean hasRoom = chain.hasRoomForHeaders();
        boolean isStale = isSelectionStale || hasRoom != selectionHadRoom || !ourWork.equals(selectionWork);
        isSelectionStale = false;
        selectionHadRoom = hasRoom;
        selectionWork = ourWork;
        if (isStale && hasRoom) {
            mostPromising(ourWork, nowMillis)
                    .ifPresent(best -> requestHeadersFrom(
                            best, List.of(), best.tip().work().compareTo(ourWork) > 0, nowMillis, out));
        }
    }

    /** A link that recently sent headers without blocks is asked only if there is no other. */
    private boolean isCandidate(SyncPeer syncPeer, long nowMillis) {
        return !syncPeer.isDistrustedAt(nowMillis)
                || peers.values().stream().allMatch(other -> other.isDistrustedAt(nowMillis));
    }

    /** Without rest, the next block of a link leads to its branch anyway. */
    private boolean hasHiddenBranch(SyncPeer syncPeer) {
        return !chain.hasHeader(syncPeer.tip().block())
                && syncPeer.headerTimeouts() == 0
                && ActiveRules.of(chain.state()).rules().rests();
    }

    private Optional<SyncPeer> mostPromising(BigInteger ourWork, long nowMillis) {
        SyncPeer best = null;
        for (SyncPeer syncPeer : peers.values()) {
            if (syncPeer.isLeading()) {
                return Optional.empty();
            }
            boolean isCandidate = !syncPeer.isHeadersRequestOpen()
                    && !syncPeer.hasSentAllHeaders()
                    && isCandidate(syncPeer, nowMillis)
                    && (syncPeer.tip().work().compareTo(ourWork) > 0 || hasHiddenBranch(syncPeer));
            if (isCandidate && (best == null || MOST_PROMISING_FIRST.compare(syncPeer, best) < 0)) {
                best = syncPeer;
            }
        }
        return Optional.ofNullable(best);
    }

    /**
     * Requests all missing bodies that are not on their way.
     *
     * @param isExpected whether a body comes in another way
     * @return the missing bodies that were left out for that reason
     */
    public List<Hash> requestBlocks(Predicate<Hash> isExpected, long nowMillis, Outbox out) {
        List<Hash> expected = new ArrayList<>();
        Map<LinkId, List<Hash>> requestsByLink = new LinkedHashMap<>();
        for (Hash block : chain.missingBodies(limits.blocksAhead())) {
            if (requests.isOpen(block)) {
                continue;
            }
            if (isExpected.test(block)) {
                expected.add(block);
                continue;
            }
            Optional<SyncPeer> syncPeer = bestFor(block, nowMillis);
            if (syncPeer.isEmpty()) {
                break;
            }
            requests.open(block, syncPeer.get().link(), syncPeer.get().requestedBlock(nowMillis));
            requestsByLink
                    .computeIfAbsent(syncPeer.get().link(), link -> new ArrayList<>())
                    .add(block);
        }
        requestsByLink.forEach((link, blocks) -> out.send(link, new Message.GetBlocks(blocks)));
        return expected;
    }

    /** The link with the fewest open requests whose tip is high enough; one that was late only if there is no other. */
    private Optional<SyncPeer> bestFor(Hash block, long nowMillis) {
        long height = chain.header(block).map(header -> header.height().value()).orElse(0L);
        return peers.values().stream()
                .filter(syncPeer -> syncPeer.hasRoomAt(nowMillis))
                .filter(syncPeer -> syncPeer.heightMax() >= height)
                .min(Comparator.comparing(SyncPeer::isLate).thenComparingInt(SyncPeer::openBlocks));
    }

    /** Handles a full block, requested or not. */
    public void onBlock(Hash block) {
        requests.close(block).map(peers::get).ifPresent(SyncPeer::deliveredBlock);
        failedRequests.arrived(block);
    }

    public void onNotFound(LinkId link, List<Hash> blocks, long nowMillis) {
        for (Hash block : blocks) {
            if (requests.isRequestedFrom(block, link)) {
                requests.close(block).map(peers::get).ifPresent(syncPeer -> {
                    syncPeer.lacksBlock(nowMillis);
                    includeDeadline(syncPeer, nowMillis);
                });
                failedRequests.notFound(block, link);
            }
        }
        dropUnavailableHeaders(nowMillis);
    }

    /** Drops the heaviest headers if no link has their next block. */
    private void dropUnavailableHeaders(long nowMillis) {
        for (Hash next : chain.missingBodies(1)) {
            List<SyncPeer> senders = peers.values().stream()
                    .filter(syncPeer -> syncPeer.lastHeader()
                            .filter(last -> chain.isSameBranch(next, last))
                            .isPresent())
                    .toList();
            if (failedRequests.isUnavailable(next, senders) && chain.forgetHeader(next)) {
                senders.forEach(syncPeer -> syncPeer.sentUnavailableHeaders(nowMillis));
                bestWork = chain.bestHeader().work();
                isSelectionStale = true;
            }
        }
    }

    /** Notes that the best chain has grown. */
    public void tipMoved(long nowMillis) {
        quietSinceMillis = nowMillis;
        if (chain.isPrefixOfBestHeaders()) {
            catchingUpUntilMillis = nowMillis + limits.blockTimeoutMillisMin();
        }
    }

    /**
     * Whether blocks towards a heavier chain arrive continuously.
     *
     * <p>Rationale: heavier headers alone do not count, or a peer that withholds bodies could stop production here.
     */
    public boolean isCatchingUp(long nowMillis) {
        return nowMillis < catchingUpUntilMillis && chain.isBehindBestHeader();
    }

    /** Whether a link claims more work than is known here, and has neither proven nor failed to prove it. */
    public boolean isAwaitingHeaders() {
        return peers.values().stream()
                .filter(syncPeer -> !syncPeer.hasSentAllHeaders() && syncPeer.headerTimeouts() == 0)
                .anyMatch(syncPeer ->
                        syncPeer.tip().work().compareTo(chain.bestHeader().work()) > 0);
    }

    /** Whether a link claims more work than is known here, and has let its last request time out. */
    public boolean isLeftUnanswered() {
        return peers.values().stream()
                .filter(SyncPeer::isSilent)
                .anyMatch(syncPeer ->
                        syncPeer.tip().work().compareTo(chain.bestHeader().work()) > 0);
    }

    /** Whether a link that has ended or is silent offered a block that is missing. No other branch replaces it. */
    public boolean isBrokenOff() {
        return !undelivered.stream().allMatch(chain::hasBlock)
                || peers.values().stream()
                        .anyMatch(syncPeer -> syncPeer.isSilent()
                                && !chain.hasBlock(syncPeer.tip().block()));
    }

    /** @param isExpected false while the network rests */
    public void expectBlocks(boolean isExpected) {
        isBlockExpected = isExpected;
    }

    private long askAfterMillis() {
        return isBlockExpected ? quietMillisMax : Math.max(quietMillisMax, RESTING_MILLIS);
    }

    public void wake(long nowMillis, Outbox out) {
        expireBlocks(nowMillis);
        if (peersDeadlineMillis <= nowMillis) {
            peersDeadlineMillis = Long.MAX_VALUE;
            for (SyncPeer syncPeer : peers.values()) {
                if (syncPeer.headersDeadlineMillis() <= nowMillis) {
                    syncPeer.expireHeaders();
                    isSelectionStale = true;
                }
                includeDeadline(syncPeer, nowMillis);
            }
        }
        requestHeaders(nowMillis, out);
        if (nowMillis - quietSinceMillis >= askAfterMillis()) {
            quietSinceMillis = nowMillis;
            askRandomPeer(nowMillis, out);
        }
    }

    /** Includes the header time-out and the pause of this link in the common deadline. */
    private void includeDeadline(SyncPeer syncPeer, long nowMillis) {
        peersDeadlineMillis = Math.min(peersDeadlineMillis, syncPeer.headersDeadlineMillis());
        if (syncPeer.pausedUntilMillis() > nowMillis) {
            peersDeadlineMillis = Math.min(peersDeadlineMillis, syncPeer.pausedUntilMillis());
        }
    }

    private void expireBlocks(long nowMillis) {
        Map<Hash, LinkId> expired = requests.takeExpired(nowMillis);
        for (LinkId link : new TreeSet<>(expired.values())) {
            int count = Collections.frequency(expired.values(), link);
            Optional.ofNullable(peers.get(link)).ifPresent(slow -> slow.expireBlocks(count, nowMillis));
        }
        expired.forEach(failedRequests::timedOut);
        if (!expired.isEmpty()) {
            dropUnavailableHeaders(nowMillis);
        }
    }

    private void askRandomPeer(long nowMillis, Outbox out) {
        List<SyncPeer> idle = peers.values().stream()
                .filter(syncPeer -> !syncPeer.isHeadersRequestOpen() && isCandidate(syncPeer, nowMillis))
                .toList();
        if (!idle.isEmpty()) {
            requestHeadersFrom(idle.get(random.nextInt(idle.size())), List.of(), false, nowMillis, out);
        }
    }

    private void requestHeadersFrom(
            SyncPeer syncPeer, List<Hash> first, boolean isLeading, long nowMillis, Outbox out) {
        List<Hash> locator = new ArrayList<>(first);
        for (Hash block : chain.locator()) {
            if (locator.size() < Message.LOCATOR_MAX && !locator.contains(block)) {
                locator.add(block);
            }
        }
        syncPeer.requestedHeaders(isLeading, nowMillis);
        includeDeadline(syncPeer, nowMillis);
        out.send(syncPeer.link(), new Message.GetHeaders(locator));
    }

    public long nextDeadlineMillis(long nowMillis) {
        long next = Math.min(requests.nextDeadlineMillis(), quietSinceMillis + askAfterMillis());
        next = Math.min(next, peersDeadlineMillis);
        return isCatchingUp(nowMillis) ? Math.min(next, catchingUpUntilMillis) : next;
    }
}
