package org.kindling.tracker.directory.lease;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Shuffle;

/**
 * Selects the peers that a reply contains.
 *
 * <p>Peers that answered a dial-back come first. Among the reached and among the others, half are drawn at random, and
 * half from address groups that are not in the reply yet; if there are no more groups, random draws fill the rest.
 *
 * <p>Rationale: random draws alone favour an attacker with many keys, groups alone one with addresses in many networks;
 * each half limits the damage of the other.
 */
public final class FairSample {
    /** Candidates per requested peer: enough to find rare groups, few enough for swarms of any size. */
    private static final int CANDIDATES_PER_PEER = 8;

    private final Predicate<Lease> filter;
    private final int want;
    private final RandomGenerator random;
    private final List<Lease> chosen = new ArrayList<>();
    private final Set<Bytes> groups = new LinkedHashSet<>();

    private FairSample(Predicate<Lease> filter, int want, RandomGenerator random) {
        this.filter = filter;
        this.want = want;
        this.random = random;
    }

    public static List<Lease> of(Swarm swarm, Predicate<Lease> filter, int want, RandomGenerator random) {
        FairSample sample = new FairSample(filter, want, random);
        int countMax = want * CANDIDATES_PER_PEER + 1;
        sample.choose(swarm.drawVetted(countMax, random));
        sample.choose(swarm.drawUnvetted(countMax, random));
        return sample.shuffled();
    }

    private void choose(List<Lease> drawn) {
        List<Lease> candidates = new ArrayList<>(drawn.stream().filter(filter).toList());
        int atRandom = (want - chosen.size() + 1) / 2;
        take(candidates, atRandom, lease -> true);
        take(candidates, want, lease -> !groups.contains(lease.group()));
        take(candidates, want, lease -> true);
    }

    /** Moves up to {@code countMax} matching leases into the reply, which never exceeds the requested size. */
    private void take(List<Lease> candidates, int countMax, Predicate<Lease> condition) {
        int sizeMax = Math.min(want, chosen.size() + countMax);
        List<Lease> skipped = new ArrayList<>();
        for (Lease lease : candidates) {
            if (chosen.size() < sizeMax && condition.test(lease)) {
                chosen.add(lease);
                groups.add(lease.group());
            } else {
                skipped.add(lease);
            }
        }
        candidates.clear();
        candidates.addAll(skipped);
    }

    /** Shuffles, so that the position in the reply carries no information. */
    private List<Lease> shuffled() {
        Shuffle.inPlace(chosen, random);
        return chosen;
    }
}
