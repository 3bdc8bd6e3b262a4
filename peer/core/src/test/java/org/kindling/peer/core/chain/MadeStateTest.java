package org.kindling.peer.core.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.ALICE;
import static org.kindling.peer.core.chain.BlockFixture.BOB;
import static org.kindling.peer.core.chain.BlockFixture.pay;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.body.ApplyBlock;
import org.kindling.peer.core.chain.body.BlockOutcome;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.state.LedgerTransition;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Voting;

final class MadeStateTest {
    private final BlockFixture ledger = new BlockFixture();
    private final Block block = ledger.next(ledger.genesis(), pay(ALICE, 0, BOB, 5));
    private final Block other = ledger.next(ledger.genesis(), pay(ALICE, 0, BOB, 6));
    private final LedgerState after = new ChainFixture().take(block).chain().ledgerState();

    @Test
    void theStateOfABlockMadeHereIsNotComputedAgain() {
        ChainFixture maker = new ChainFixture();
        maker.chain().making(block.header().fields(), after);

        assertThat(maker.take(block).chain().ledgerState()).isSameAs(after);
    }

    @Test
    void theStateOfAnyOtherBlockIsComputed() {
        ChainFixture maker = new ChainFixture();
        maker.chain().making(block.header().fields(), after);

        LedgerState afterOther = maker.take(other).chain().ledgerState();

        assertThat(afterOther.accounts().root()).isEqualTo(other.header().stateRoot());
        assertThat(afterOther.accounts().root()).isNotEqualTo(after.accounts().root());
    }

    @Test
    void theSameContentSealedOutOfTurnIsRefused() {
        List<KeyPair> validators = StakeChainFixture.keys(2);
        NetworkSpec spec = StakeChainFixture.spec(Voting.Stall.WAIT, validators);
        StakeChainFixture maker = new StakeChainFixture(spec, validators, Address.of(ALICE.publicKey()), 0);
        LedgerState before = maker.chain().ledgerState();
        Block made = maker.grow();
        LedgerState known = maker.chain().ledgerState();
        KeyPair notInTurn = validators.stream()
                .filter(key -> !Address.of(key.publicKey()).equals(sealer(made)))
                .findFirst()
                .orElseThrow();
        BlockHeader.Fields fields = made.header().fields();
        Seal seal = new Seal.Signed(notInTurn.publicKey(), notInTurn.sign(BlockHeader.proposal(fields)));
        Block copy = new Block(new BlockHeader(fields.with(seal)), made.transactions(), made.votes());

        assertThat(outcome(spec, before, made, known)).isInstanceOf(BlockOutcome.StateReached.class);
        assertThat(outcome(spec, before, copy, known)).isInstanceOf(BlockOutcome.StateMissed.class);
    }

    private static Address sealer(Block block) {
        return Address.of(((Seal.Signed) block.header().seal()).validator());
    }

    private static BlockOutcome outcome(NetworkSpec spec, LedgerState before, Block block, LedgerState known) {
        return new ApplyBlock(new LedgerTransition(spec), before, block, Optional.of(known)).run();
    }
}
