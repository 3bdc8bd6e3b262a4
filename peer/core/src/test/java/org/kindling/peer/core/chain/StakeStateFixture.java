package org.kindling.peer.core.chain;

import static org.kindling.peer.core.chain.BlockFixture.address;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.state.LedgerTransition;
import org.kindling.peer.core.chain.state.PayloadRules;
import org.kindling.protocol.Fault;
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

/** The state of a network, by default one whose validators are Alice and Bob, with one block in each slot. */
public final class StakeStateFixture {
    public static final int LOCKED = 3;
    static final long LEAST = 100;
    static final long VOTE_REWARD = 8;
    public static final NetworkSpec SPEC = spec();

    private final NetworkSpec spec;
    private final LedgerTransition transition;
    private LedgerState state;
    private long height;
    private long slot;

    public StakeStateFixture() {
        this(SPEC);
    }

    public StakeStateFixture(NetworkSpec spec) {
        Genesis genesis = Genesis.of(spec);
        this.spec = spec;
        this.transition = new LedgerTransition(spec);
        this.state = new LedgerState(genesis.state(), spec.genesisSupply(), genesis.votes(spec));
    }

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
                        spec.id(),
                        spec.rulesId(),
                        from.publicKey(),
                        nonce,
                        spec.feePerKibMin(),
                        Height.of(1_000),
                        payload)
                .sign(from);
    }

    /** Applies the next block. */
    public LedgerTransition.Result block(BlockVotes votes, Transaction... transactions) {
        LedgerTransition.Result result = transition.apply(
                state,
                new LedgerTransition.Content(
                        next(),
                        head(),
                        spec.beginOf(Slot.of(slot + 1)),
                        BlockFixture.MINER,
                        List.of(transactions),
                        votes));
        result.fold(
                after -> {
                    state = after;
                    height++;
                    slot++;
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

    /** Lets these slots pass without a block. */
    public void skip(long slots) {
        slot += slots;
    }

    /** Applies the next block with one transaction, unless that has a fault. */
    public Optional<Fault> send(KeyPair from, Payload payload) {
        Transaction transaction = order(from, payload);
        Optional<Fault> fault = new PayloadRules(spec).fault(state.accounts(), transaction, next());
        return fault.or(() -> block(transaction).fold(after -> Optional.empty(), Optional::of));
    }

    /** The votes of these validators from the justified checkpoint to that of the head in the latest slot. */
    public BlockVotes votes(KeyPair... voters) {
        Vote.Content content = new Vote.Content(
                spec.id(), spec.rulesId(), state.votes().justified(), new Checkpoint(Slot.of(slot), head()));
        return new BlockVotes(Stream.of(voters).map(content::sign).toList(), List.of());
    }

    private Hash head() {
        return Hash.sha256(new byte[] {(byte) height});
    }

    /** A double vote: two votes for one slot. */
    public static TwoVotes guilt(KeyPair validator) {
        return guilt(SPEC, validator);
    }

    public static TwoVotes guilt(NetworkSpec spec, KeyPair validator) {
        return TwoVotes.of(vote(spec, validator, 1), vote(spec, validator, 2));
    }

    private static Vote vote(NetworkSpec spec, KeyPair validator, int block) {
        Checkpoint source = new Checkpoint(Slot.GENESIS, Hash.ZERO);
        Checkpoint target = new Checkpoint(Slot.of(5), Hash.sha256(new byte[] {(byte) block}));
        return new Vote.Content(spec.id(), spec.rulesId(), source, target).sign(validator);
    }
}
