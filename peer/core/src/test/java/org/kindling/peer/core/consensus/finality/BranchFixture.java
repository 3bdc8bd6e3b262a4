package org.kindling.peer.core.consensus.finality;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;

/** One branch that grows block by block; each block contains votes for the newest checkpoint before it. */
final class BranchFixture {
    private final int interval;
    private final List<Hash> blocks = new ArrayList<>();
    private final List<Slot> slots = new ArrayList<>();
    private int fork;
    private final VotingRules rules;
    private BranchFinality state;

    BranchFixture(int validators, int interval, Voting.Stall stall) {
        Map<PublicKey, Long> stakes = new LinkedHashMap<>();
        VoteFixture.keys(validators).forEach(key -> stakes.put(key, 1_000L));
        this.interval = interval;
        this.rules = VoteFixture.rules(interval, stall);
        this.blocks.add(VoteFixture.hash(0));
        this.slots.add(Slot.GENESIS);
        this.state = BranchFinality.atGenesis(rules, VoteFixture.hash(0), stakes);
    }

    private BranchFixture(BranchFixture original) {
        this.interval = original.interval;
        this.rules = original.rules;
        this.blocks.addAll(original.blocks);
        this.slots.addAll(original.slots);
        this.state = original.state;
        this.fork = original.fork + 1;
    }

    /** A second branch with the same blocks so far. */
    BranchFixture fork() {
        return new BranchFixture(this);
    }

    /** Replaces the state by a copy read from its image. */
    void restart() throws MalformedException {
        state = BranchFinality.of(rules, state.image());
    }

    BranchFinality state() {
        return state;
    }

    /**
     * Adds a block in this slot with votes of these validators for the newest checkpoint before it, from the justified
     * one.
     */
    void grow(long slot, int... voters) {
        grow(slot, Map.of(), voters);
    }

    void grow(long slot, Map<PublicKey, Long> stakes, int... voters) {
        growWith(slot, stakes, votes(slot, voters));
    }

    /**
     * The votes of these validators before a block of this slot; none if the newest checkpoint is justified already.
     */
    List<Vote> votes(long slot, int... voters) {
        Checkpoint newest = checkpoint((slot - 1) / interval * interval);
        List<Vote> votes = new ArrayList<>();
        for (int voter : newest.slot().isAfter(state.justified().slot()) ? voters : new int[0]) {
            votes.add(VoteFixture.vote(voter, state.justified(), newest));
        }
        return votes;
    }

    /** The fault of a block with these votes; the branch does not change. */
    Fault refusal(long slot, Vote... votes) {
        return ((BranchFinality.Result.Refused) state.after(child(slot, List.of(votes), Map.of()))).fault();
    }

    void growWith(long slot, List<Vote> votes) {
        growWith(slot, Map.of(), votes);
    }

    void growWith(long slot, Map<PublicKey, Long> stakes, List<Vote> votes) {
        append(((BranchFinality.Result.Moved) state.after(child(slot, votes, stakes))).after(), slot);
    }

    /** Those of these votes that a block of this slot may contain. */
    List<Vote> allowed(long slot, List<Vote> votes) {
        return state.choose(Slot.of(slot), blocks.get(blocks.size() - 1), votes);
    }

    /** Adds a block with a recovery: this number of operators declares these validators lost. */
    void growWithRecovery(long slot, int operators, List<PublicKey> absent) {
        Recovery.Content content = new Recovery.Content(VoteFixture.NETWORK, 1, state.finalised(), absent);
        List<Recovery.Approval> approvals = VoteFixture.OPERATORS.stream()
                .limit(operators)
                .map(content::sign)
                .toList();
        BranchFinality.Child child = new BranchFinality.Child(
                Slot.of(slot),
                blocks.get(blocks.size() - 1),
                List.of(),
                Map.of(),
                List.of(new Recovery(content, approvals)));
        append(((BranchFinality.Result.Moved) state.after(child)).after(), slot);
    }

    private BranchFinality.Child child(long slot, List<Vote> votes, Map<PublicKey, Long> stakes) {
        return new BranchFinality.Child(Slot.of(slot), blocks.get(blocks.size() - 1), votes, stakes, List.of());
    }

    private void append(BranchFinality after, long slot) {
        state = after;
        blocks.add(VoteFixture.hash((int) slot + 10_000 * fork));
        slots.add(Slot.of(slot));
    }

    /** The checkpoint of this branch at a slot. */
    Checkpoint checkpoint(long slot) {
        int newest = 0;
        for (int i = 0; i < slots.size(); i++) {
            newest = slots.get(i).value() <= slot ? i : newest;
        }
        return new Checkpoint(Slot.of(slot), blocks.get(newest));
    }
}
