package org.kindling.peer.core.consensus.finality;

import org.kindling.protocol.Check;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;

/**
 * Voting rules of a network.
 *
 * @param network the network that votes must name
 * @param rulesId the rule set that votes must name. Rationale: two votes prove guilt only under the same rules, so
 *     only such votes count together
 * @param interval slots from one checkpoint to the next
 * @param stall what happens to the weight of absent validators while nothing becomes final
 * @param operators the operators that may declare validators lost
 */
public record VotingRules(
        NetworkId network, int rulesId, int interval, Voting.Stall stall, Voting.Operators operators) {
    private static final int WINDOW = 32;
    private static final int INCLUSION = 2;
    private static final int STALL = 8;
    private static final int NORMAL_LAG = 3;

    public VotingRules {
        Check.argument(interval >= 1, "checkpoint interval of %s slots is below 1", interval);
    }

    public static VotingRules of(NetworkSpec spec) {
        return new VotingRules(
                spec.id(),
                spec.rulesId(),
                spec.voting().checkpointSlots(),
                spec.voting().stall(),
                spec.voting().operators());
    }

    boolean isOurs(Recovery recovery) {
        return recovery.content().network().equals(network)
                && recovery.content().rulesId() == rulesId;
    }

    /**
     * Time at which validators vote for the checkpoint of this slot, Unix milliseconds: after three quarters of the
     * slot.
     */
    public static long votedAtMillis(NetworkSpec spec, Slot slot) {
        return spec.beginOf(slot) + spec.voting().slotMillis() * 3 / 4;
    }

    /** Whether a supermajority of votes with this content makes its source final. */
    public boolean makesFinal(Vote.Content content) {
        return isOurs(content) && isCheckpoint(content.target().slot()) && linksConsecutiveCheckpoints(content);
    }

    public boolean isOurs(Vote.Content content) {
        return content.network().equals(network) && content.rulesId() == rulesId;
    }

    public boolean isCheckpoint(Slot slot) {
        return slot.value() % interval == 0;
    }

    boolean linksConsecutiveCheckpoints(Vote.Content content) {
        return content.target().slot().value() - content.source().slot().value() == interval;
    }

    /** Number of past slots whose votes are kept and accepted in blocks. */
    long windowSlots() {
        return (long) WINDOW * interval;
    }

    /** Number of slots after which a vote that is in no block counts as missed. */
    long inclusionSlots() {
        return (long) INCLUSION * interval;
    }

    /** Maximum normal distance in slots between a block and its justified checkpoint. */
    long normalLagSlots() {
        return (long) NORMAL_LAG * interval;
    }

    /** Number of slots without finality before absent validators lose weight. */
    public long stallSlots() {
        return (long) STALL * interval;
    }
}
