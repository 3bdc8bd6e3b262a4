package org.kindling.localnet.spec;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Target;
import org.kindling.protocol.ledger.Voting;

/** Creates networks with proof of work. */
public final class MinedNetwork {
    private MinedNetwork() {}

    /**
     * Parameters of a network with proof of work; for proof of stake see {@link StakeNetwork}.
     *
     * @param intervalMillis target interval between blocks
     * @param hashesPerSecond estimated hash rate of all miners together, which sets the first target
     */
    public record Plan(
            String name,
            String prefix,
            long genesisTimeMillis,
            long intervalMillis,
            long halfLifeMillis,
            double hashesPerSecond,
            long reward,
            List<NetworkSpec.Allocation> allocations) {}

    /** A network without validators, in which no block becomes final. */
    public static NetworkSpec spec(Plan plan) {
        return spec(plan, () -> Voting.NOBODY);
    }

    public static NetworkSpec spec(Plan plan, Supplier<Voting> voting) {
        List<NetworkSpec.Allocation> sorted = new ArrayList<>(plan.allocations());
        sorted.sort(Comparator.comparing(NetworkSpec.Allocation::owner));
        try {
            Target target =
                    Target.forExpectedHashes(Math.max(2, plan.hashesPerSecond() * plan.intervalMillis() / 1000.0));
            return new NetworkSpec(
                    plan.name(),
                    plan.genesisTimeMillis(),
                    plan.prefix(),
                    0,
                    new NetworkSpec.Rules.ProofOfWork(plan.intervalMillis(), target.bits(), plan.halfLifeMillis()),
                    Amount.of(plan.reward()),
                    Amount.of(1),
                    sorted,
                    voting.get());
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new InvalidSpec(e);
        }
    }
}
