package org.kindling.peer.boundary;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Validators;

/**
 * A validator, and the best sign that it still runs.
 *
 * @param stake what it has in the present set; 0 if it is not in that set
 * @param lastSeenMillis latest link, vote or peer record, Unix time; 0 if none is known
 */
public record Voter(PublicKey key, Part part, long stake, Sign sign, long lastSeenMillis) {
    /** Its place in a change of validators. */
    public enum Part {
        PRESENT,
        /** Only in the set before the last change, whose votes are needed until that is complete. */
        LEAVING,
        /** Its appointment or stake is not final yet, or the change that adds it is not complete. */
        ENTERING
    }

    /** The strongest first. */
    public enum Sign {
        VOTES,
        /** It votes for blocks that this peer does not have. */
        VOTES_ELSEWHERE,
        /** Its peer is this one or linked to it, and does not vote; one with a copied key also through others. */
        LINKED,
        /** It was seen within a day, so it may only sleep; an exclusion is warned against. */
        SEEN_LATELY,
        ABSENT;

        /** Whether it is known to run, so that an exclusion is refused. */
        public boolean runs() {
            return this != SEEN_LATELY && this != ABSENT;
        }
    }

    /** Whether finality waits for a vote that does not come. */
    public boolean isMissed() {
        return (stake > 0 || part == Part.LEAVING) && sign != Sign.VOTES;
    }

    /** The validators to exclude if none are named. */
    public static List<PublicKey> lost(List<Voter> all) {
        return all.stream()
                .filter(voter -> voter.isMissed() && !voter.sign().runs())
                .map(Voter::key)
                .sorted()
                .toList();
    }

    /** Whether those that vote would make blocks final after this exclusion, which also dismisses all leaving ones. */
    public static boolean suffice(List<Voter> all, Collection<PublicKey> excluded) {
        Map<PublicKey, Long> left = new TreeMap<>();
        all.stream()
                .filter(voter -> voter.stake() > 0 && !excluded.contains(voter.key()))
                .forEach(voter -> left.put(voter.key(), voter.stake()));
        return !left.isEmpty()
                && Electorate.of(Validators.of(left))
                        .isSupermajority(all.stream()
                                .filter(voter -> voter.sign() == Sign.VOTES)
                                .map(Voter::key)
                                .toList());
    }
}
