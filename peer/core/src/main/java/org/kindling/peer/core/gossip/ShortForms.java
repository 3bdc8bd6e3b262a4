package org.kindling.peer.core.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.message.Message;

/**
 * Short ids in place of transactions and votes that a link most likely has: announcements, as in the lazy push of
 * Plumtree, and the votes of a block (decision 29).
 *
 * <p>What is still missing {@value #WAIT_MILLIS} ms after its announcement is requested from every link that has
 * announced it. Rationale: a link that announces and does not answer then delays nothing.
 */
public final class ShortForms {
    /** Ids within this time leave in one message. */
    static final long BATCH_MILLIS = 50;

    static final long WAIT_MILLIS = 100;

    private static final int VOTES_MAX = 1_024;
    private static final Message EMPTY = new Message.ShortGossip(List.of(), List.of(), 0);

    private final Mesh mesh;
    private final SeenTransactions seen;
    /** Recent votes with a valid signature. */
    private final Map<Long, Vote> votes = new BoundedMap<>(VOTES_MAX);

    private long announceMillis = Long.MAX_VALUE;
    private long requestMillis = Long.MAX_VALUE;

    ShortForms(Mesh mesh, SeenTransactions seen) {
        this.mesh = mesh;
        this.seen = seen;
    }

    /** Tells a new link that this peer reads short forms. */
    public void offer(LinkId link, Outbox out) {
        out.send(link, EMPTY);
    }

    /** Whether this link reads short forms, and the other fields that came with them. */
    public boolean areUnderstoodBy(LinkId link) {
        return mesh.find(link).map(found -> found.shortLink().isUnderstood()).orElse(false);
    }

    /** Handles all of the message except requested transactions. */
    public void received(LinkId from, Message.ShortGossip message, long nowMillis, Outbox out) {
        mesh.find(from).map(GossipLink::shortLink).ifPresent(link -> {
            if (!link.isUnderstood()) {
                link.understands();
                // In a private network, the first offer is lost if it arrives before this peer counts as a member.
                offer(from, out);
            }
            if (message.duplicates() > 0) {
                link.reportedDuplicates(message.duplicates());
            }
            for (long id : message.have()) {
                if (!isKnown(id, from)) {
                    link.await(id, nowMillis + WAIT_MILLIS);
                }
            }
            requestMillis = Math.min(requestMillis, link.nextDueMillis());
            if (!message.want().isEmpty()) {
                answer(from, link, message.want(), out);
            }
        });
    }

    /** Also notes that the link has it. */
    private boolean isKnown(long id, LinkId holder) {
        Optional<Hash> transaction = seen.withShortId(id);
        return transaction.isPresent() ? seen.addHolder(transaction.get(), holder) : votes.containsKey(id);
    }

    private void answer(LinkId to, ShortLink link, List<Long> wanted, Outbox out) {
        link.takeShortened(wanted).ifPresent(block -> out.send(to, block));
        List<Vote> found = wanted.stream()
                .distinct()
                .map(votes::get)
                .filter(Objects::nonNull)
                .toList();
        if (!found.isEmpty()) {
            link.hadToRequest(found.size());
            VoteBatch.send(to, found, out);
        }
    }

    /** @param vote with a valid signature */
    void remember(Vote vote) {
        votes.putIfAbsent(vote.shortId(), vote);
    }

    /** Counts transactions or votes from this link that were of no use. */
    public void noteDuplicates(LinkId from, int copies) {
        if (copies > 0) {
            mesh.find(from).ifPresent(link -> link.shortLink().receivedDuplicates(copies));
        }
    }

    // ------------------------------------------------------------------ blocks

    /** The block with ids in place of its votes. */
    static Message.CompactBlock shortened(Message.CompactBlock block) {
        BlockVotes all = block.votes();
        return new Message.CompactBlock(
                block.header(),
                block.shortIds(),
                new BlockVotes(List.of(), all.guilt(), all.ruleChange()),
                all.cast().stream().map(Vote::shortId).toList());
    }

    /** The block with its votes in full; empty if one is unknown. */
    public Optional<Message.CompactBlock> withVotes(Message.CompactBlock block) {
        if (block.voteIds().isEmpty()) {
            return Optional.of(block);
        }
        List<Vote> cast = block.voteIds().stream()
                .map(votes::get)
                .filter(Objects::nonNull)
                .toList();
        BlockVotes others = block.votes();
        return cast.size() < block.voteIds().size()
                ? Optional.empty()
                : Optional.of(new Message.CompactBlock(
                        block.header(), block.shortIds(), new BlockVotes(cast, others.guilt(), others.ruleChange())));
    }

    /** Requests a compact block again, with its votes in full. */
    public void requestWithVotes(LinkId from, Hash block, Outbox out) {
        out.send(from, new Message.ShortGossip(List.of(), List.of(Message.CompactBlock.shortId(block)), 0));
    }

    // ------------------------------------------------------------------ timers

    /** Has the ids that links have collected sent by this time. */
    void announceBy(long millis) {
        announceMillis = Math.min(announceMillis, millis);
    }

    void wake(long nowMillis, Outbox out) {
        if (nowMillis >= announceMillis) {
            announceMillis = Long.MAX_VALUE;
            for (GossipLink link : mesh.all()) {
                inParts(
                        link.shortLink().takeUnannounced(),
                        ids -> out.send(link.link(), new Message.ShortGossip(ids, List.of(), 0)));
            }
        }
        if (nowMillis >= requestMillis) {
            requestMillis = Long.MAX_VALUE;
            for (GossipLink link : mesh.all()) {
                inParts(
                        missing(link, nowMillis),
                        ids -> out.send(link.link(), new Message.ShortGossip(List.of(), ids, 0)));
                requestMillis = Math.min(requestMillis, link.shortLink().nextDueMillis());
            }
        }
    }

    /** A transaction that is being checked is awaited again, because that copy may be forged. */
    private List<Long> missing(GossipLink link, long nowMillis) {
        List<Long> missing = new ArrayList<>();
        for (long id : link.shortLink().takeDue(nowMillis)) {
            if (seen.withShortId(id).filter(seen::isInCheck).isPresent()) {
                link.shortLink().await(id, nowMillis + WAIT_MILLIS);
            } else if (!isKnown(id, link.link())) {
                missing.add(id);
            }
        }
        return missing;
    }

    private static void inParts(List<Long> ids, Consumer<List<Long>> send) {
        for (int from = 0; from < ids.size(); from += Message.IDS_MAX) {
            send.accept(ids.subList(from, Math.min(ids.size(), from + Message.IDS_MAX)));
        }
    }

    void reportDuplicates(Outbox out) {
        for (GossipLink link : mesh.all()) {
            int count = link.shortLink().takeDuplicates();
            if (count > 0) {
                out.send(link.link(), new Message.ShortGossip(List.of(), List.of(), count));
            }
        }
    }

    long nextDeadlineMillis() {
        return Math.min(announceMillis, requestMillis);
    }
}
