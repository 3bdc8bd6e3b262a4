package org.kindling.peer.core.voting;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.peer.core.rules.KnownVersion;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;

/**
 * The latest correctly signed vote of each validator that is too early to count. It is only passed on.
 *
 * <p>Rationale: a validator that has signed with a clock that was ahead, and then loses its disk, must learn of that
 * vote. Each vote that it signs before that time would contradict it.
 */
final class FutureVotes {
    /** Decades; a vote beyond that is no mistake of a clock. */
    private static final long AHEAD_SLOTS_MAX = Integer.MAX_VALUE;

    /** The latest version of the rules that release 0.4 knows. */
    private static final int UNSAFE_VERSION_MAX = 3;

    private final VotingRules rules;
    private final Map<PublicKey, Vote> latest = new TreeMap<>();
    private final Set<PublicKey> relayed = new TreeSet<>();
    private Slot now;

    FutureVotes(VotingRules rules, Slot now) {
        this.rules = rules;
        this.now = now;
    }

    /** Rationale: a validator of an earlier release counts its own, and convicts itself if it has voted since. */
    static boolean areSafeFor(Session link) {
        return KnownVersion.of(link.agent()) > UNSAFE_VERSION_MAX;
    }

    /** Moves time forward, and drops the votes whose time has come. */
    void reach(Slot slot) {
        if (slot.isAfter(now)) {
            now = slot;
            latest.values().removeIf(vote -> !isTooEarly(vote));
            relayed.clear();
        }
    }

    boolean isTooEarly(Vote vote) {
        return vote.target().slot().isAfter(now.plus(rules.interval()));
    }

    boolean isNews(Vote vote) {
        Vote known = latest.get(vote.validator());
        return isTooEarly(vote)
                && rules.isOurs(vote.content())
                && !vote.target().slot().isAfter(now.plus(AHEAD_SLOTS_MAX))
                && (known == null || vote.target().slot().isAfter(known.target().slot()));
    }

    /** @return whether to relay the vote; at most once a slot for each validator, which no honest one exceeds */
    boolean add(Vote vote) {
        if (!isNews(vote)) {
            return false;
        }
        latest.put(vote.validator(), vote);
        return relayed.add(vote.validator());
    }

    /** Those of these validators; the others are dropped. */
    List<Vote> of(Electorate voters) {
        latest.keySet().removeIf(key -> !voters.contains(key));
        return List.copyOf(latest.values());
    }
}
