package org.kindling.peer.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.StakeChainFixture.SLOT_MILLIS;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.IsolatedPeer;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.message.Message;

/** Finality with a single validator, whose votes alone decide. */
final class FinalityTest {

    private final PeerFixture validator = PeerFixture.inNewNetwork(
                    StakeChainFixture.spec(Voting.Stall.WAIT, List.of(BlockFixture.key("node"))))
            .started();

    @Test
    void aBlockAfterTheVotesForItsSlotIsSkippedAndFinalityContinues() {
        validator.step(new Event.Instructed(new Instruction.StartMining()));
        pass(6);
        assertThat(finality().lastHeight().value()).isPositive();

        validator.actions.clear();
        for (int tenth = 0; tenth < 19; tenth++) {
            validator.pass(SLOT_MILLIS / 10);
            writeAllButBlocks();
        }
        Hash late = validator.facts().stream()
                .filter(Fact.BlockProduced.class::isInstance)
                .map(fact -> ((Fact.BlockProduced) fact).block())
                .findFirst()
                .orElseThrow();
        long before = finality().lastHeight().value();
        pass(6);

        assertThat(validator.peer.view().block(late)).isPresent();
        assertThat(validator.peer.view().isOnBestChain(late)).isFalse();
        assertThat(finality().lastHeight().value()).isGreaterThan(before + 2);
    }

    /** The key has voted from one certified checkpoint to the next for {@code slots} slots without any block. */
    @ParameterizedTest
    @ValueSource(ints = {5, 40, 300})
    void aKeyThatVotedAheadOfBlocksInAnOlderReleaseContinues(int slots) {
        KeyPair key = BlockFixture.key("node");
        NetworkSpec spec = StakeChainFixture.spec(Voting.Stall.WAIT, List.of(key));
        Hash genesis = new PeerFixture(spec).peer.view().head().block();
        List<Certificate> certificates = new ArrayList<>();
        for (int slot = 0; slot < slots; slot++) {
            Vote.Content content = new Vote.Content(
                    spec.id(),
                    spec.rulesId(),
                    new Checkpoint(Slot.of(slot), genesis),
                    new Checkpoint(Slot.of(slot + 1), genesis));
            certificates.add(
                    Certificate.of(content, Electorate.of(spec.voting().validators()), List.of(content.sign(key))));
        }
        Checkpoint last = new Checkpoint(Slot.of(slots - 1), genesis);
        StoredState old = new StoredState(
                List.of(),
                Optional.empty(),
                List.of(),
                SavedAddressBook.nothing(),
                1_000,
                new LastSigned(last.slot(), Slot.of(slots), false),
                Optional.of(new LastFinal(last, Optional.of(certificates.get(slots - 1)))),
                certificates,
                StoredState.Signatures.ON_DISK,
                List.of(),
                List.of(),
                Optional.empty());

        PeerFixture upgraded = new PeerFixture(spec, old, id -> Optional.empty()).started();
        upgraded.step(new Event.Instructed(new Instruction.StartMining()));
        for (int tenth = 0; tenth < 200; tenth++) {
            upgraded.pass(SLOT_MILLIS / 10);
            upgraded.serve();
        }

        assertThat(upgraded.peer.view().finality().lastHeight().value()).isPositive();
    }

    @Test
    void withoutVotingABlockRightAfterGenesisIsValid() {
        BlockFixture ledger = new BlockFixture();
        Block first = ledger.claiming(ledger.genesis(), FinalityTest::rightAfterGenesis);
        IsolatedPeer peer = new IsolatedPeer();
        peer.step(new Event.TimerFired());

        peer.hear(peer.linked(1), new Message.Headers(List.of(first.header())));

        assertThat(peer.view().header(first.id())).isPresent();
        assertThat(peer.view().sync().target()).isEqualTo(first.height());
    }

    private static BlockHeader.Fields rightAfterGenesis(BlockHeader.Fields fields) {
        return fields.with(to -> to.timeMillis = BlockFixture.GENESIS_MILLIS + 1);
    }

    private PeerView.Finality finality() {
        return validator.peer.view().finality();
    }

    private void pass(int slots) {
        for (int tenth = 0; tenth < 10 * slots; tenth++) {
            validator.pass(SLOT_MILLIS / 10);
            validator.serve();
        }
    }

    private void writeAllButBlocks() {
        boolean isBusy = true;
        while (isBusy) {
            boolean isWritten = validator.persist(FinalityTest::holdsNoBlock);
            isBusy = validator.computeAll() || isWritten;
        }
    }

    private static boolean holdsNoBlock(Action.Persist persist) {
        return persist.entries().stream().noneMatch(StoredEntry.CheckedBlock.class::isInstance);
    }
}
