package org.kindling.peer.core.snapshot;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.VerifiedSnapshot;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.trie.TrieAssembly;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.SnapshotStep;

/** The download of one verified offer, from all links that have its state. */
final class SnapshotDownload {
    private static final int OPEN_PER_LINK_MAX = 4;
    private static final long ANSWER_MILLIS = 4_000;

    /** A link that lacks a chunk may only have used up its allowance. */
    private static final long PAUSE_MILLIS = 500;

    private static final int REFUSALS_MAX = 6;

    private final SnapshotStep.Offer offer;
    private final BranchFinality votes;
    private final TrieAssembly assembly;
    private final Map<Long, Request> open = new TreeMap<>();
    private final Map<LinkId, Source> sources = new TreeMap<>();

    private record Request(LinkId link, long deadlineMillis) {}

    private static final class Source {
        private int refusals;
        private long pausedUntilMillis;
    }

    private SnapshotDownload(NetworkSpec spec, SnapshotStep.Offer offer, BranchFinality votes) {
        this.offer = offer;
        this.votes = votes;
        this.assembly =
                new TrieAssembly(offer.base().stateRoot(), spec.membership().secret());
    }

    /**
     * Verifies an offer: the validators of the trusted block have made its base final, and the header of the base names
     * everything else.
     *
     * @return empty if it is false
     */
    static Optional<SnapshotDownload> of(NetworkSpec spec, Hash trusted, SnapshotStep.Offer offer) {
        VotingRules rules = VotingRules.of(spec);
        Vote.Content content = offer.certificate().content();
        BlockHeader base = offer.base();
        boolean isTrue = offer.anchor().id().equals(trusted)
                && !offer.anchor().height().isAbove(base.height())
                && offer.anchor()
                        .ballot()
                        .electorate()
                        .equals(offer.certificate().electorate().root())
                && rules.isOurs(content)
                && rules.makesFinal(content)
                && content.source().block().equals(base.id())
                && base.ballot().finality().equals(BranchFinality.digest(offer.finality()))
                && offer.peaks().size() == Long.bitCount(base.height().value())
                && below(offer).root().equals(base.historyRoot())
                && offer.certificate().isTrulySigned(SignatureRule.best());
        try {
            return isTrue
                    ? Optional.of(new SnapshotDownload(spec, offer, BranchFinality.of(rules, offer.finality())))
                    : Optional.empty();
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    private static MountainRange below(SnapshotStep.Offer offer) {
        return MountainRange.ofPeaks(offer.base().height().value(), offer.peaks());
    }

    Checkpoint checkpoint() {
        return offer.certificate().content().source();
    }

    double progress() {
        return assembly.progress();
    }

    /**
     * Requests the missing chunks. A link that is late is not asked again.
     *
     * @return false if no link is left
     */
    boolean wake(List<LinkId> links, long nowMillis, Outbox out) {
        for (Request request : open.values()) {
            if (nowMillis >= request.deadlineMillis()) {
                source(request.link()).refusals = REFUSALS_MAX;
            }
        }
        List<LinkId> usable = links.stream()
                .filter(link -> source(link).refusals < REFUSALS_MAX)
                .toList();
        open.values().removeIf(request -> !usable.contains(request.link()));
        for (long path : assembly.missing()) {
            if (!open.containsKey(path)) {
                Optional<LinkId> next = usable.stream()
                        .filter(link -> nowMillis >= source(link).pausedUntilMillis && openAt(link) < OPEN_PER_LINK_MAX)
                        .min(Comparator.comparingLong(this::openAt));
                if (next.isEmpty()) {
                    break;
                }
                open.put(path, new Request(next.get(), nowMillis + ANSWER_MILLIS));
                out.send(
                        next.get(),
                        new Message.Snapshot(
                                new SnapshotStep.GetChunk(offer.base().id(), path)));
            }
        }
        return !usable.isEmpty();
    }

    private Source source(LinkId link) {
        return sources.computeIfAbsent(link, first -> new Source());
    }

    private long openAt(LinkId link) {
        return open.values().stream()
                .filter(request -> request.link().equals(link))
                .count();
    }

    /** @return false if the chunk is false */
    boolean received(LinkId from, SnapshotStep.Chunk chunk) {
        if (!chunk.name().block().equals(offer.base().id())) {
            return true;
        }
        if (!assembly.add(chunk)) {
            return false;
        }
        if (open.remove(chunk.name().path()) != null) {
            source(from).refusals = 0;
        }
        return true;
    }

    void notFound(LinkId from, List<Hash> ids, long nowMillis) {
        if (ids.contains(offer.base().id())
                && open.values().removeIf(request -> request.link().equals(from))) {
            source(from).refusals++;
            source(from).pausedUntilMillis = nowMillis + PAUSE_MILLIS;
        }
    }

    /** The result, once no chunk is missing. */
    Optional<VerifiedSnapshot> base() {
        BlockHeader header = offer.base();
        return assembly.trie()
                .map(accounts -> new VerifiedSnapshot(
                        header, offer.work(), below(offer).append(header.id()), LedgerState.of(accounts, votes)));
    }

    long nextDeadlineMillis(long nowMillis) {
        return nowMillis + PAUSE_MILLIS;
    }
}
