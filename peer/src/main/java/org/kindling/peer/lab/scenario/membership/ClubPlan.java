package org.kindling.peer.lab.scenario.membership;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.kindling.protocol.membership.MembershipRules;

/**
 * A network with members, and what happens in it.
 *
 * @param validators the number of founding validators; each runs on a machine whose node key is another key
 * @param admins the number of founding administrators, of whom half must approve critical changes, rounded up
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

    ClubPlan with(List<ClubStep> other) {
        return new ClubPlan(access, validators, admins, other);
    }
}
