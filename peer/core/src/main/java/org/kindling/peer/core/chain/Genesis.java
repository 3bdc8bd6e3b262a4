package org.kindling.peer.core.chain;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.core.chain.payload.MemberRules;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Voting;

/**
 * The block at height 0 and the state after it. Both follow from the network spec.
 *
 * <p>The producer field contains the first 20 bytes of the network id. Rationale: two different networks never share a
 * block, so nothing of one chain can be replayed on the other.
 *
 * @param block without transactions; its seal is never checked
 * @param state the initial accounts
 */
public record Genesis(Block block, StateTrie state) {
    /** The genesis of this network. */
    public static Genesis of(NetworkSpec spec) {
        StateTrie state = StateTrie.EMPTY;
        for (NetworkSpec.Allocation allocation : spec.allocations()) {
            state = state.with(allocation.owner(), new Account(allocation.amount(), 0));
        }
        StateChanges founding = new StateChanges(state);
        for (Voting.Founder founder : spec.voting().founders()) {
            // Replaces what the spec may allocate to that address.
            Address bond = Bond.founding(founder.validator());
            founding.put(bond, Account.EMPTY);
            founding.bond(bond, founder.stake());
        }
        new MemberRules(spec).found(founding);
        state = ActiveRules.atGenesis(spec, founding.applied());
        BlockHeader.Fields fields = new BlockHeader.Fields(
                spec.firstRules().version(),
                Height.GENESIS,
                Hash.ZERO,
                spec.genesisTimeMillis(),
                Block.transactionRoot(List.of()),
                0,
                state.root(),
                MountainRange.EMPTY.root(),
                new Address(spec.id().swarm()),
                new Seal.Work(genesisBits(spec), 0),
                spec.voting().isOn()
                        ? new BlockHeader.Ballot(
                                BlockVotes.NONE.root(),
                                votes(spec, Hash.ZERO).voters().root())
                        : BlockHeader.Ballot.NONE);
        return new Genesis(new Block(new BlockHeader(fields), List.of()), state);
    }

    private static int genesisBits(NetworkSpec spec) {
        return spec.rules().fold(new NetworkSpec.Rules.Cases<>() {
            @Override
            public Integer proofOfWork(NetworkSpec.Rules.ProofOfWork rules) {
                return rules.genesisBits();
            }

            @Override
            public Integer stake(NetworkSpec.Rules.Stake rules) {
                return 0;
            }
        });
    }

    /** Finality at genesis: the founding validators, and no votes. */
    public BranchFinality votes(NetworkSpec spec) {
        return votes(spec, block.id());
    }

    private static BranchFinality votes(NetworkSpec spec, Hash genesis) {
        Map<PublicKey, Long> stakes = new TreeMap<>();
        spec.voting()
                .founders()
                .forEach(founder ->
                        stakes.put(founder.validator(), founder.stake().units()));
        return BranchFinality.atGenesis(VotingRules.of(spec), genesis, stakes);
    }
}
