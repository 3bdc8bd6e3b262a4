package org.kindling.peer.lab.scenario.membership;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.membership.MembershipRules;

/**
 * A network with members, and what happens in it.
 *
 * @param validators the number of founding validators; each runs on a machine whose node key is another key
 * @param admins the number of founding administrators; half of them, rounded up, must approve critical changes
 */
public record ClubPlan(MembershipRules.Access access, int validators, int admins, List<ClubStep> steps) {
    private static final int VALIDATORS_MAX = 7;

    public ClubPlan {
        steps = List.copyOf(steps);
    }

    /** A random plan. Two of three are for a private network, which has more rules. */
    public static ClubPlan draw(long seed, int steps) {
        SplittableRandom random = new SplittableRandom(seed);
        return new ClubPlan(
                random.nextInt(3) == 0 ? MembershipRules.Access.COMMUNITY : MembershipRules.Access.PRIVATE,
                1 + random.nextInt(VALIDATORS_MAX),
                2 + random.nextInt(2),
                Stream.generate(() -> ClubStep.draw(random)).limit(steps).toList());
    }

    /** How many administrators must approve a critical change. */
    public int adminsNeeded() {
        return (admins + 1) / 2;
    }

    /** Half of the networks are founded with version 1, the others with 2 or the latest one; they may be upgraded. */
    RuleSet firstRules() {
        return (validators + admins) % 2 == 0
                ? new RuleSet(admins % 2 == 0 ? RuleSet.LATEST_VERSION : RuleSet.SECOND_VERSION, 0)
                : RuleSet.FIRST;
    }

    /** Plans without some steps, the longest omission first; then one with a validator less. */
    List<ClubPlan> smaller() {
        List<ClubPlan> plans = new ArrayList<>();
        for (int length = Integer.highestOneBit(steps.size()); length > 0; length /= 2) {
            for (int end = steps.size(); end > 0; end -= length) {
                List<ClubStep> rest = new ArrayList<>(steps);
                rest.subList(Math.max(0, end - length), end).clear();
                plans.add(new ClubPlan(access, validators, admins, rest));
            }
        }
        if (validators > 1) {
            plans.add(new ClubPlan(access, validators - 1, admins, steps));
        }
        return plans;
    }
}
