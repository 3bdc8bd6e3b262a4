package org.kindling.peer.core.voting;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.TwoVotes;
import org.kindling.protocol.ledger.Vote;

/**
 * Correctly signed votes for unknown blocks. When there are too many, those for the block with the oldest first vote
 * are dropped.
 */
final class EarlyVotes {
    private static final int VOTES_MAX = 2_048;
    /** Two prove the guilt of a validator; more have no use. */
    private static final int VOTES_PER_SLOT_MAX = 2;

    private final Map<Hash, Set<Vote>> byBlock = new LinkedHashMap<>();
    private final Map<PublicKey, Set<Vote>> byValidator = new LinkedHashMap<>();
    private int size;

    boolean contains(Vote vote) {
        return byValidator
                .getOrDefault(vote.validator(), Collections.emptySet())
                .contains(vote);
    }

    /** @return whether the vote is new and worth keeping */
    boolean add(Vote vote) {
        Set<Vote> ofValidator = byValidator.getOrDefault(vote.validator(), Collections.emptySet());
        int sameSlot = 0;
        for (Vote other : ofValidator) {
            sameSlot += other.target().slot().equals(vote.target().slot()) ? 1 : 0;
        }
        if (sameSlot >= VOTES_PER_SLOT_MAX || ofValidator.contains(vote)) {
            return false;
        }
        if (size >= VOTES_MAX) {
            Iterator<Hash> oldest = byBlock.keySet().iterator();
            remove(oldest.next());
        }
        byBlock.computeIfAbsent(vote.target().block(), any -> new LinkedHashSet<>())
                .add(vote);
        byValidator
                .computeIfAbsent(vote.validator(), any -> new LinkedHashSet<>())
                .add(vote);
        size++;
        return true;
    }

    /** Removes and returns the votes for a block, in the order of their arrival. */
    List<Vote> remove(Hash block) {
        Set<Vote> votes = byBlock.remove(block);
        if (votes == null) {
            return List.of();
        }
        size -= votes.size();
        for (Vote vote : votes) {
            byValidator.computeIfPresent(vote.validator(), (validator, others) -> {
                others.remove(vote);
                return others.isEmpty() ? null : others;
            });
        }
        return List.copyOf(votes);
    }

    /** The votes that prove, together with this one, the guilt of its validator. */
    List<Vote> contradicting(Vote vote) {
        List<Vote> contradicting = new ArrayList<>();
        for (Vote other : byValidator.getOrDefault(vote.validator(), Collections.emptySet())) {
            if (TwoVotes.isGuilt(vote, other)) {
                contradicting.add(other);
            }
        }
        return contradicting;
    }
}
