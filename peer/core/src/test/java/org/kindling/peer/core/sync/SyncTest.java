package org.kindling.peer.core.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.ChainFixture;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

class SyncTest {
    private static final long NOW = ChainFixture.NOW;
    private static final long QUIET = 3_000;
    private static final LinkId FIRST = new LinkId(Direction.OUTBOUND, 1);
    private static final LinkId SECOND = new LinkId(Direction.OUTBOUND, 2);

    private final Limits.Sync limits = Limits.standard().sync();
    private final Outbox out = new Outbox();
    private final ChainFixture ours = new ChainFixture();
    private final BlockFixture ledger = new BlockFixture();
    private final List<Block> theirs = ledger.run(ledger.genesis(), BlockFixture.MINER, 40);
    private final Sync sync = new Sync(limits, ours.chain(), new SplittableRandom(1), QUIET, NOW);

    private ChainTip tip() {
        Block last = theirs.get(theirs.size() - 1);
        return new ChainTip(last.height(), last.id(), BigInteger.valueOf(1_000_000));
    }

    private void offerAllHeaders() {
        theirs.forEach(block -> ours.chain().offerHeader(block.header(), NOW));
    }

    private Map<LinkId, List<Hash>> requested() {
        Map<LinkId, List<Hash>> requested = new LinkedHashMap<>();
        for (Action action : out.drain()) {
            if (action instanceof Action.Send send && send.message() instanceof Message.GetBlocks blocks) {
                requested
                        .computeIfAbsent(send.link(), link -> new ArrayList<>())
                        .addAll(blocks.ids());
            }
        }
        return requested;
    }

    private long headerRequests() {
        return out.drain().stream()
                .filter(action -> action instanceof Action.Send send && send.message() instanceof Message.GetHeaders)
                .count();
    }

    @Test
    void headersAreRequestedFromALinkWithMoreWork() {
        sync.established(FIRST, tip(), NOW, out);

        assertThat(headerRequests()).isEqualTo(1);
    }

    @Test
    void headersAreNotRequestedFromALinkWithoutMoreWork() {
        sync.established(FIRST, ours.chain().tip(), NOW, out);

        assertThat(headerRequests()).isZero();
    }

    @Test
    void bodiesAreRequestedOnceFromSeveralLinksOldestFirst() {
        offerAllHeaders();
        sync.established(FIRST, tip(), NOW, out);
        sync.established(SECOND, tip(), NOW, out);

        sync.requestBlocks(block -> false, NOW, out);
        sync.requestBlocks(block -> false, NOW, out);

        Map<LinkId, List<Hash>> requested = requested();
        List<Hash> all = new ArrayList<>();
        requested.values().forEach(all::addAll);
        assertThat(requested.keySet()).containsExactlyInAnyOrder(FIRST, SECOND);
        assertThat(requested.values())
                .allSatisfy(ids -> assertThat(ids.size()).isLessThanOrEqualTo(limits.blocksPerLink()));
        assertThat(all).doesNotHaveDuplicates().contains(theirs.get(0).id());
    }

    @Test
    void aLinkWithATimeoutIsAskedLast() {
        offerAllHeaders();
        sync.established(FIRST, tip(), NOW, out);
        sync.requestBlocks(block -> false, NOW, out);
        requested();
        sync.established(SECOND, tip(), NOW, out);

        long later = NOW + limits.blockTimeoutMillisMin();
        sync.wake(later, out);
        sync.requestBlocks(block -> false, later, out);

        Map<LinkId, List<Hash>> requested = requested();
        assertThat(requested.get(SECOND))
                .hasSize(limits.blocksPerLink())
                .contains(theirs.get(0).id());
        assertThat(requested.getOrDefault(FIRST, List.of())).hasSizeLessThanOrEqualTo(1);
    }

    @Test
    void aBlockThatALinkLacksIsRequestedFromAnother() {
        offerAllHeaders();
        sync.established(FIRST, tip(), NOW, out);
        sync.requestBlocks(block -> false, NOW, out);
        List<Hash> ids = requested().get(FIRST);
        sync.established(SECOND, tip(), NOW, out);

        sync.onNotFound(FIRST, ids, NOW);
        sync.requestBlocks(block -> false, NOW, out);

        assertThat(requested().keySet()).containsExactly(SECOND);
    }

    @Test
    void requestsOfAClosedLinkMoveToAnother() {
        offerAllHeaders();
        sync.established(FIRST, tip(), NOW, out);
        sync.requestBlocks(block -> false, NOW, out);
        List<Hash> ids = requested().get(FIRST);
        sync.established(SECOND, tip(), NOW, out);

        sync.lost(FIRST);
        sync.requestBlocks(block -> false, NOW, out);

        assertThat(requested().get(SECOND)).containsExactlyElementsOf(ids);
    }

    @Test
    void aFullHeadersMessageIsFollowedByTheNextRequest() {
        sync.established(FIRST, tip(), NOW, out);
        out.drain();

        sync.onHeaders(FIRST, Message.HEADERS_MAX, Optional.of(theirs.get(0).id()), NOW, out);

        assertThat(headerRequests()).isEqualTo(1);
    }

    @Test
    void headersAreRequestedAfterAQuietPeriod() {
        sync.established(FIRST, ours.chain().tip(), NOW, out);

        sync.wake(NOW + QUIET - 1, out);
        long before = headerRequests();
        sync.wake(NOW + QUIET, out);

        assertThat(before).isZero();
        assertThat(headerRequests()).isEqualTo(1);
    }

    @Test
    void headersAreRequestedFromOneLinkAtATime() {
        sync.established(FIRST, tip(), NOW, out);
        sync.established(SECOND, tip(), NOW, out);

        assertThat(linksAskedForHeaders()).containsExactly(FIRST);
    }

    @Test
    void afterATimeoutHeadersAreRequestedFromAnotherLink() {
        sync.established(FIRST, tip(), NOW, out);
        sync.established(SECOND, tip(), NOW, out);
        out.drain();

        sync.wake(NOW + limits.headersTimeoutMillis(), out);

        assertThat(linksAskedForHeaders()).startsWith(SECOND);
    }

    @Test
    void afterALostLinkHeadersAreRequestedFromAnother() {
        sync.established(FIRST, tip(), NOW, out);
        sync.established(SECOND, tip(), NOW, out);
        out.drain();

        sync.lost(FIRST);
        sync.wake(NOW + 1, out);

        assertThat(linksAskedForHeaders()).containsExactly(SECOND);
    }

    @Test
    void aLinkWithUnprovenWorkIsAskedOnceAndThenTheNext() {
        sync.established(FIRST, tip(), NOW, out);
        sync.established(SECOND, tip(), NOW, out);
        out.drain();

        sync.onHeaders(FIRST, 0, Optional.empty(), NOW, out);
        List<LinkId> next = linksAskedForHeaders();
        sync.onHeaders(SECOND, 0, Optional.empty(), NOW, out);

        assertThat(next).containsExactly(SECOND);
        assertThat(linksAskedForHeaders()).isEmpty();
    }

    @Test
    void endlessUselessHeadersDoNotBlockOtherLinks() {
        sync.established(FIRST, tip(), NOW, out);
        sync.established(SECOND, tip(), NOW, out);
        out.drain();

        sync.onHeaders(FIRST, Message.HEADERS_MAX, Optional.of(theirs.get(0).id()), NOW, out);

        assertThat(linksAskedForHeaders()).containsExactlyInAnyOrder(FIRST, SECOND);
    }

    private List<LinkId> linksAskedForHeaders() {
        return out.drain().stream()
                .filter(action -> action instanceof Action.Send send && send.message() instanceof Message.GetHeaders)
                .map(action -> ((Action.Send) action).link())
                .toList();
    }
}
