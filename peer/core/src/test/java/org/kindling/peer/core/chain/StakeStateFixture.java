package org.kindling.peer.core.chain;

import static org.kindling.peer.core.chain.BlockFixture.address;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.state.LedgerTransition;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.TwoVotes;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;

/** The state of a network whose validators are Alice and Bob, with one block in each slot of a second. */
public final class StakeStateFixture {
    public static final int LOCKED = 3;
    static final long LEAST = 100;
    static final long VOTE_REWARD = 8;
    public static final NetworkSpec SPEC = spec();

    private final LedgerTransition transition = new LedgerTransition(SPEC);
    private LedgerState state = new LedgerState(
            Genesis.of(SPEC).state(), SPEC.genesisSupply(), Genesis.of(SPEC).votes(SPEC));
    private long height;

    private static NetworkSpec spec() {
        NetworkSpec like = BlockFixture.SPEC;
        List<Voting.Founder> founders = Stream.of(BlockFixture.ALICE, BlockFixture.BOB)
                .map(key -> new Voting.Founder(key.publicKey(), Amount.of(1_000)))
                .sorted(Comparator.comparing(Voting.Founder::validator))
                .toList();
        return new NetworkSpec(
                "stakes",
                like.genesisTimeMillis(),
                like.addressPrefix(),
                like.rulesId(),
                new NetworkSpec.Rules.Stake(),
                like.blockReward(),
                like.feePerKibMin(),
                like.allocations(),
                new Voting(
                        1_000,
                        1,
                        Voting.Stall.WAIT,
                        new Voting.Staking(Amount.of(LEAST), LOCKED, Amount.of(VOTE_REWARD)),
                        founders));
    }

    public LedgerState state() {
        return state;
    }

    public Height next() {
        return Height.of(height + 1);
    }

    /** A transaction with the minimum fee. */
    public Transaction order(KeyPair from, Payload payload) {
        long nonce = state.accounts().account(address(from)).nonce();
        return new TransactionBody(
                        SPEC.id(), SPEC.rulesId(), from.publicKey(), nonce, Amount.of(10), Height.of(1_000), payload)
                .sign(from);
    }

    /** Applies the next block. */
    public LedgerTransition.Result block(BlockVotes votes, Transaction... transactions) {
        LedgerTransition.Result result = transition.apply(
                state,
                new LedgerTransition.Content(
                        next(),
                        Hash.sha256(new byte[] {(byte) height}),
                        SPEC.beginOf(Slot.of(height + 1)),
                        BlockFixture.MINER,
                        List.of(transactions),
                        votes));
        result.fold(
                after -> {
                    state = after;
                    height++;
                    return after;
                },
                fault -> state);
        return result;
    }

    /** Applies the next block without votes. */
    public LedgerTransition.Result block(Transaction... transactions) {
        return block(BlockVotes.NONE, transactions);
    }

    /** Applies empty blocks. */
    public void pass(int blocks) {
        for (int i = 0; i < blocks; i++) {
            block();
        }
    }

    /** A double vote: two votes for one slot. */
    public static TwoVotes guilt(KeyPair validator) {
        return TwoVotes.of(vote(validator, 1), vote(validator, 2));
    }

    private static Vote vote(KeyPair validator, int block) {
        Checkpoint source = new Checkpoint(Slot.GENESIS, Hash.ZERO);
        Checkpoint target = new Checkpoint(Slot.of(5), Hash.sha256(new byte[] {(byte) block}));
        return new Vote.Content(SPEC.id(), SPEC.rulesId(), source, target).sign(validator);
    }
}
