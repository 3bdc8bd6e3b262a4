package org.kindling.peer.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.voting.LoneValidator.advice;
import static org.kindling.peer.core.voting.LoneValidator.running;
import static org.kindling.peer.core.voting.LoneValidator.signedWithin;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Remedy;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.SavedPeer;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.peer.core.consensus.stake.ProposerSlot;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.message.Message;

/** One of two validators runs, so nothing becomes final. */
final class AdviceTest {
    private static final List<KeyPair> KEYS = List.of(BlockFixture.key("node"), BlockFixture.key("second"));
    private static final NetworkSpec SPEC = StakeChainFixture.spec(Voting.Stall.WAIT, KEYS);

    private final PeerFixture peer = running(new PeerFixture(
            SPEC,
            StoredState.nothing().with(LastSigned.NOTHING, StoredState.Signatures.ON_DISK),
            id -> Optional.empty()));

    @Test
    void aHeavierBranchOfTheSameHeightIsAReasonToWaitAndNotToTakeOver() {
        LinkId link = peer.linked(1);
        signedWithin(20, peer);
        Block rival = rivalOfAFallbackBlock();

        peer.hear(link, new Message.Headers(List.of(rival.header())));
        peer.serve();

        assertThat(peer.peer.view().sync().isCaughtUp()).isFalse();
        assertThat(peer.peer.view().sync().target())
                .isEqualTo(peer.peer.view().sync().height());
        assertThat(advice(peer)).containsExactly(Remedy.Kind.WAIT);
    }

    @Test
    void ifNoLinkHasTheBlockOfItsCapsuleItNeedsOtherLinksOrATakeOver() {
        signedWithin(20, peer);
        PeerFixture lacking = running(peer.restartedWith(
                1_000,
                StoredState.Signatures.ON_DISK,
                to -> to.vouched = Optional.of(new VouchedBlock(Height.of(1_000), Hash.ZERO))));
        lacking.linked(1);

        signedWithin(20, lacking);

        assertThat(advice(lacking)).containsExactly(Remedy.Kind.LINK, Remedy.Kind.TAKE_OVER);
    }

    @Test
    void aForkIsOfferedOnlyOnceTheMissingVotesCannotBeMerelyLate() {
        LinkId link = peer.linked(1);
        signedWithin(20, peer);
        StakeChainFixture other = new StakeChainFixture(
                SPEC, KEYS, BlockFixture.MINER, SPEC.slotAt(peer.now).value());
        other.peer().take(blocks());
        signedWithin(5, peer);
        peer.hear(link, new Message.Votes(other.votes(KEYS.get(1))));
        peer.serve();
        assertThat(advice(peer)).containsExactly(Remedy.Kind.START_VALIDATORS, Remedy.Kind.LINK);

        signedWithin(30, peer);

        assertThat(advice(peer)).containsExactly(Remedy.Kind.START_VALIDATORS, Remedy.Kind.LINK, Remedy.Kind.FORK);
    }

    @Test
    void aSignFromATimeOfAFastClockDoesNotHideTheFork() {
        long aheadMillis = peer.now + 2 * 86_400_000L;
        SavedPeer other = new SavedPeer(
                NodeId.of(KEYS.get(1).publicKey()),
                new Endpoint("10.0.1.9", 7000),
                Optional.empty(),
                "manual",
                aheadMillis,
                aheadMillis,
                false);
        signedWithin(20, peer);
        peer.savedBook = new SavedAddressBook(Bytes.EMPTY, List.of(other));
        PeerFixture corrected = running(peer.restarted(1_000));
        corrected.linked(1);

        signedWithin(50, corrected);

        assertThat(advice(corrected)).endsWith(Remedy.Kind.FORK);
    }

    @Test
    void headersOfALinkThatHasEndedAreNoReasonToWait() {
        LinkId link = peer.linked(1);
        peer.linked(2);
        signedWithin(20, peer);
        StakeChainFixture other = new StakeChainFixture(
                SPEC, KEYS, BlockFixture.MINER, latestTurn().slot().value());
        other.peer().take(blocks());
        List<BlockHeader> later = List.of(other.grow().header(), other.grow().header());
        peer.now = Math.max(peer.now, later.get(1).timeMillis());
        peer.hear(link, new Message.Headers(later));
        assertThat(advice(peer)).containsExactly(Remedy.Kind.WAIT);

        peer.step(new Event.Disconnected(link, "gone"));

        assertThat(peer.peer.view().sync().isCaughtUp()).isFalse();
        assertThat(advice(peer)).startsWith(Remedy.Kind.START_VALIDATORS, Remedy.Kind.LINK);
    }

    @Test
    void aValidatorWhoseDiskIsSlowDoesNotAdviseToStartItself() {
        KeyPair wallet = BlockFixture.key("wallet");
        PeerFixture slow = running(new PeerFixture(
                StakeChainFixture.spec(Voting.Stall.WAIT, List.of(wallet, KEYS.get(1))),
                peer.now,
                to -> to.validator = wallet,
                StoredState.nothing().with(LastSigned.NOTHING, StoredState.Signatures.ON_DISK)));
        slow.linked(1);
        signedWithin(20, slow);

        for (int slot = 0; slot < 8; slot++) {
            slow.pass(StakeChainFixture.SLOT_MILLIS);
        }

        assertThat(slow.peer.view().remedies())
                .containsExactly(
                        new Remedy(
                                Remedy.Kind.START_VALIDATORS,
                                List.of(KEYS.get(1).publicKey())),
                        Remedy.of(Remedy.Kind.LINK),
                        Remedy.of(Remedy.Kind.WAIT));
    }

    @Test
    void noTakeOverIsOfferedWhileALinkHasLaterBlocks() {
        peer.linked(1);
        signedWithin(20, peer);
        StakeChainFixture other = new StakeChainFixture(
                SPEC, KEYS, BlockFixture.MINER, latestTurn().slot().value());
        other.peer().take(blocks());
        PeerFixture restored = running(peer.restarted(1_000, StoredState.Signatures.UNKNOWN));
        LinkId link = restored.linked(1);
        signedWithin(20, restored);
        assertThat(advice(restored)).contains(Remedy.Kind.TAKE_OVER);

        restored.hear(link, new Message.Headers(List.of(other.grow().header())));
        restored.serve();

        assertThat(advice(restored)).isNotEmpty().doesNotContain(Remedy.Kind.TAKE_OVER);

        restored.linked(2);
        restored.step(new Event.Disconnected(link, "gone"));

        assertThat(advice(restored)).contains(Remedy.Kind.TAKE_OVER);
    }

    /** Runs the peer until it has made a block in the place of the other validator, and returns that one's block. */
    private Block rivalOfAFallbackBlock() {
        for (int slot = 0; slot < 20 && latestTurn().rank() == 0; slot++) {
            signedWithin(1, peer);
        }
        StakeChainFixture other = new StakeChainFixture(
                SPEC, KEYS, BlockFixture.MINER, latestTurn().slot().value() - 1);
        other.peer().take(blocks().subList(0, blocks().size() - 1));
        return other.grow();
    }

    private ProposerSlot latestTurn() {
        return ProposerSlot.at(SPEC, blocks().get(blocks().size() - 1).header().timeMillis());
    }

    private List<Block> blocks() {
        return peer.written.stream()
                .filter(StoredEntry.CheckedBlock.class::isInstance)
                .map(entry -> ((StoredEntry.CheckedBlock) entry).block())
                .toList();
    }
}
