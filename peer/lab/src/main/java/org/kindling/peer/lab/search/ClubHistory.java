package org.kindling.peer.lab.search;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.kindling.protocol.Check;
import org.kindling.protocol.Slug;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Voting;

/**
 * A small club, and the events in it.
 *
 * @param seed of latencies, disks and the choices of the peers
 */
public record ClubHistory(int validators, Voting.Stall stall, long seed, List<ClubEvent> events) {

    public static final int VALIDATORS_MAX = ClubEvent.MACHINES_MAX;

    public ClubHistory {
        Check.argument(
                validators >= 1 && validators <= VALIDATORS_MAX,
                "a small club has 1 to %s validators, not %s",
                VALIDATORS_MAX,
                validators);
        events = List.copyOf(events);
    }

    /** The stall rule as {@code --when-stalled} names it. */
    public static String wordOf(Voting.Stall stall) {
        return stall == Voting.Stall.OPERATOR ? "operators" : Slug.of(stall);
    }

    /** The version of the rules with which the club is founded. */
    int firstVersion() {
        List<ClubEvent.Kind> kinds = events.stream().map(ClubEvent::kind).toList();
        if (kinds.contains(ClubEvent.Kind.UPGRADE_FROM_2)) {
            return RuleSet.SECOND_VERSION;
        }
        return kinds.contains(ClubEvent.Kind.UPGRADE_FROM_3) ? Feature.BOOKS.firstVersion() : RuleSet.LATEST_VERSION;
    }

    /** The histories with one event less, and then the one with a validator less. */
    List<ClubHistory> smaller() {
        List<ClubHistory> all = new ArrayList<>();
        for (int i = events.size() - 1; i >= 0 && events.size() > 1; i--) {
            List<ClubEvent> rest = new ArrayList<>(events);
            rest.remove(i);
            all.add(new ClubHistory(validators, stall, seed, rest));
        }
        if (validators > 1) {
            all.add(new ClubHistory(validators - 1, stall, seed, events));
        }
        return all;
    }

    /** The command that repeats it. */
    public String replay() {
        return "kindling lab search " + events.stream().map(ClubEvent::toString).collect(Collectors.joining(" "))
                + " --validators " + validators + " --when-stalled " + wordOf(stall) + " --seeds " + seed;
    }
}
