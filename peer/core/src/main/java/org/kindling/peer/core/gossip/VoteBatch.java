package org.kindling.peer.core.gossip;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.message.Message;

/**
 * Foreign votes waiting to be relayed. Votes that arrive within {@value #DELAY_MILLIS} ms leave in one message per
 * link, without those that the link has sent meanwhile.
 *
 * <p>Rationale: validators vote at about the same time, and every mesh member relays every vote. One message per vote
 * and link costs a peer more than counting the votes.
 */
final class VoteBatch {
    private static final long DELAY_MILLIS = 50;

    /** Links that have the vote, by vote. */
    private final Map<Vote, Set<LinkId>> waiting = new LinkedHashMap<>();

    /** The only links that may get the vote, for the few waiting ones that are not for all. */
    private final Map<Vote, List<LinkId>> restricted = new LinkedHashMap<>();

    private long dueMillis = Long.MAX_VALUE;

    /** Adds new votes received from this link. */
    void add(LinkId from, List<Vote> votes) {
        votes.forEach(vote ->
                waiting.computeIfAbsent(vote, any -> new LinkedHashSet<>()).add(from));
    }

    void restrict(Vote vote, List<LinkId> links) {
        restricted.put(vote, links);
    }

    /** Notes that this link has these votes. */
    void addHolder(LinkId link, List<Vote> votes) {
        if (waiting.isEmpty()) {
            return;
        }
        for (Vote vote : votes) {
            Set<LinkId> holders = waiting.get(vote);
            if (holders != null) {
                holders.add(link);
            }
        }
    }

    /**
     * Whether the delay has passed. Must be called at every step, because the first call after an addition starts the
     * delay.
     */
    boolean isDue(long nowMillis) {
        if (!waiting.isEmpty() && dueMillis == Long.MAX_VALUE) {
            dueMillis = nowMillis + DELAY_MILLIS;
        }
        return nowMillis >= dueMillis;
    }

    void send(List<GossipLink> members, Outbox out) {
        members.forEach(member -> relay(member, out));
        waiting.clear();
        restricted.clear();
        dueMillis = Long.MAX_VALUE;
    }

    private void relay(GossipLink to, Outbox out) {
        List<Vote> missing = new ArrayList<>();
        waiting.forEach((vote, holders) -> {
            if (!holders.contains(to.link()) && mayGet(to.link(), vote)) {
                missing.add(vote);
            }
        });
        if (to.shortLink().isLazy()) {
            missing.forEach(vote -> to.shortLink().announce(vote.shortId()));
        } else {
            to.shortLink().relayed(missing.size());
            send(to.link(), missing, out);
        }
    }

    private boolean mayGet(LinkId link, Vote vote) {
        List<LinkId> only = restricted.isEmpty() ? null : restricted.get(vote);
        return only == null || only.contains(link);
    }

    static void send(LinkId to, List<Vote> votes, Outbox out) {
        for (int from = 0; from < votes.size(); from += BlockVotes.CAST_MAX) {
            int end = Math.min(votes.size(), from + BlockVotes.CAST_MAX);
            out.send(to, new Message.Votes(votes.subList(from, end)));
        }
    }

    /** Deadline of the waiting votes; {@link Long#MAX_VALUE} if there are none. */
    long nextDeadline() {
        return dueMillis;
    }
}
