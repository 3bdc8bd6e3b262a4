package org.kindling.peer.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.StakeChainFixture.SLOT_MILLIS;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView.HistoryWait;
import org.kindling.peer.boundary.Remedy;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.boundary.storage.StoredState.Signatures;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.ValidatorDistances;

/** When one of four validators signs votes. */
final class OwnVotesTest {
    private static final LinkId LINK = new LinkId(Direction.OUTBOUND, 1);
    private static final LinkId CALLER = new LinkId(Direction.INBOUND, 1);
    private static final long HOUR = 3_600_000;
    private static final KeyPair KEY = BlockFixture.key("node");
    private static final NetworkSpec SPEC = StakeChainFixture.spec(
            Voting.Stall.WAIT,
            List.of(KEY, BlockFixture.key("second"), BlockFixture.key("third"), BlockFixture.key("fourth")));

    /** Two intervals of silence after the start, and the next checkpoint. */
    private static final int MIN_SLOTS = 4 * SPEC.voting().checkpointSlots();

    private final PeerFixture validator = PeerFixture.inNewNetwork(SPEC).started();

    private static boolean hasSigned(PeerFixture peer) {
        start(peer, LINK);
        return signsWithin(20, peer);
    }

    private static void start(PeerFixture peer, LinkId link) {
        peer.step(new Event.Instructed(new Instruction.StartMining()));
        peer.linked(link);
    }

    private static boolean signsWithin(int slots, PeerFixture peer) {
        for (int tenth = 0; tenth < 10 * slots; tenth++) {
            peer.pass(SLOT_MILLIS / 10);
            peer.serve();
        }
        return peer.written.stream().anyMatch(StoredEntry.ValidatorSigned.class::isInstance);
    }

    /** The second validator is at this link, and the third waits behind it. */
    private static void reachesFounders(PeerFixture peer, LinkId link) {
        Map<Long, Integer> founders = Map.of(idOf("second"), 0, ValidatorDistances.asBeginner(idOf("third")), 1);
        peer.hear(link, new Message.Distances(new ValidatorDistances(ValidatorDistances.UNREACHABLE, founders)));
    }

    private static long idOf(String name) {
        return ValidatorDistances.idOf(BlockFixture.key(name).publicKey());
    }

    private void reaches(LinkId link, String name, int links) {
        reaches(validator, link, name, links);
    }

    private static void reaches(PeerFixture peer, LinkId link, String name, int links) {
        long id = idOf(name);
        peer.hear(
                link, new Message.Distances(new ValidatorDistances(ValidatorDistances.UNREACHABLE, Map.of(id, links))));
    }

    @Test
    void oneOutboundPeerWithTheSameTimeIsEnough() {
        assertThat(hasSigned(validator)).isTrue();
    }

    @Test
    void oneInboundPeerWithTheSameTimeIsEnough() {
        start(validator, CALLER);

        assertThat(signsWithin(MIN_SLOTS, validator)).isTrue();
    }

    @Test
    void anInboundPeerWithAnotherTimeStopsVotesOnlyUntilAnotherAgrees() {
        validator.theirsAheadMillis = -HOUR;
        start(validator, CALLER);
        assertThat(signsWithin(20, validator)).isFalse();

        validator.theirsAheadMillis = 0;
        validator.linked(new LinkId(Direction.INBOUND, 2));

        assertThat(signsWithin(MIN_SLOTS, validator)).isTrue();
    }

    @Test
    void anInboundFollowerWithTheSameTimeDoesNotOutweighADialledPeer() {
        start(validator, CALLER);
        reaches(CALLER, "second", 1);
        validator.theirsAheadMillis = -HOUR;
        validator.linked(LINK);

        assertThat(validator.peer.view().links()).hasSize(2);
        assertThat(signsWithin(MIN_SLOTS, validator)).isFalse();
    }

    @Test
    void anInboundValidatorWithTheSameTimeOutweighsADialledPeer() {
        start(validator, CALLER);
        reaches(CALLER, "second", 0);
        validator.theirsAheadMillis = -HOUR;
        validator.linked(LINK);

        assertThat(signsWithin(MIN_SLOTS, validator)).isTrue();
    }

    @Test
    void theHeavierOfTheLinkedValidatorsDecideAboutTheClock() {
        start(validator, CALLER);
        reaches(CALLER, "second", 0);
        validator.theirsAheadMillis = HOUR;
        validator.linked(LINK);
        reaches(LINK, "fourth", 0);
        assertThat(signsWithin(MIN_SLOTS, validator)).as("a vote at a tie").isFalse();

        validator.theirsAheadMillis = 0;
        LinkId another = new LinkId(Direction.INBOUND, 2);
        validator.linked(another);
        reaches(another, "third", 0);

        assertThat(signsWithin(MIN_SLOTS, validator)).isTrue();
        assertThat(validator.peer.view().links()).hasSize(3);
    }

    @Test
    void anInboundValidatorButNoFollowerEndsTheDisputeOfADialledPeerThatHasLeft() {
        validator.theirsAheadMillis = HOUR;
        start(validator, LINK);
        assertThat(signsWithin(MIN_SLOTS, validator)).isFalse();
        validator.step(new Event.Disconnected(LINK, "the cable"));
        validator.theirsAheadMillis = 0;
        validator.linked(CALLER);
        reaches(CALLER, "second", 1);
        assertThat(signsWithin(MIN_SLOTS, validator))
                .as("a vote beside a follower")
                .isFalse();

        reaches(CALLER, "second", 0);

        assertThat(signsWithin(MIN_SLOTS, validator)).isTrue();
        assertThat(validator.peer.view().ownValidator().isClockOff()).isFalse();
    }

    @Test
    void aDisputedClockStopsVotesAndIsReported() {
        validator.theirsAheadMillis = -HOUR;

        assertThat(hasSigned(validator)).isFalse();
        assertThat(validator.facts()).containsOnlyOnce(new Fact.ClockOff(-HOUR));
        assertThat(validator.peer.view().ownValidator().isClockOff()).isTrue();
    }

    @Test
    void aDisputedClockStopsVotesAfterAllLinksAreClosed() {
        validator.theirsAheadMillis = -HOUR;
        assertThat(hasSigned(validator)).isFalse();

        validator.step(new Event.Disconnected(LINK, "the cable"));

        assertThat(signsWithin(20, validator)).isFalse();
        assertThat(validator.peer.view().ownValidator().isClockOff()).isTrue();
    }

    @Test
    void votesResumeAfterTheClockIsCorrectedWithoutLinks() {
        validator.theirsAheadMillis = -HOUR;
        assertThat(hasSigned(validator)).isFalse();
        validator.step(new Event.Disconnected(LINK, "the cable"));

        validator.step(new Event.ClockJumped(SLOT_MILLIS));

        assertThat(signsWithin(20, validator)).isTrue();
    }

    @Test
    void aDisputedClockIsNotShownWhileVotingIsOff() {
        validator.theirsAheadMillis = -HOUR;
        assertThat(hasSigned(validator)).isFalse();

        validator.step(new Event.Instructed(new Instruction.StopMining()));

        assertThat(validator.peer.view().ownValidator().isClockOff()).isFalse();
    }

    @Test
    void votesSignedForAFutureSlotAreReportedWithTheEndOfTheSilence() {
        Slot ahead = SPEC.slotAt(validator.now + 2 * HOUR);
        StoredState storedState = new StoredState(
                List.of(),
                Optional.empty(),
                List.of(),
                SavedAddressBook.nothing(),
                1_000,
                new LastSigned(Slot.GENESIS, ahead, false),
                Optional.empty());
        PeerFixture again = new PeerFixture(SPEC, storedState, id -> Optional.empty()).started();

        assertThat(hasSigned(again)).isFalse();
        assertThat(again.facts()).containsOnlyOnce(new VotingFact.SignedAhead(KEY.publicKey(), SPEC.beginOf(ahead)));
    }

    @Test
    void anEmptyDiskInAnOldNetworkSignsNothingBeforeALink() {
        PeerFixture late = new PeerFixture(SPEC).started();
        late.step(new Event.Instructed(new Instruction.StartMining()));
        assertThat(signsWithin(100, late)).isFalse();
        assertThat(waitsFor(late)).isEqualTo(HistoryWait.LINK);

        late.linked(LINK);

        assertThat(waitsFor(late)).isEqualTo(HistoryWait.OWN_VOTES);
        assertThat(signsWithin(20, late)).isTrue();
        assertThat(waitsFor(late)).isEqualTo(HistoryWait.NONE);
    }

    /** A record of that start would silence the key until then, also after the clock is corrected. */
    @ParameterizedTest
    @EnumSource(names = {"UNKNOWN", "ABANDONED"})
    void aStartWithAFastClockIsRecordedOnlyOnceTheLinksAgree(Signatures signatures) {
        PeerFixture fast = recovered(signatures);
        fast.theirsAheadMillis = -HOUR;
        start(fast, LINK);
        assertThat(signsWithin(100, fast)).isFalse();
        assertThat(fast.peer.view().ownValidator().isClockOff()).isTrue();

        fast.theirsAheadMillis = 0;
        reachesFounders(fast, fast.linked(new LinkId(Direction.OUTBOUND, 2)));

        assertThat(signsWithin(20, fast)).isTrue();
    }

    /** If that validator ended the wait, a second signer would pass for forgotten votes. */
    @Test
    void anEmptyDiskWaitsForAFastDialledPeerDespiteAValidatorAndBlamesTheClocks() {
        PeerFixture late = recovered(Signatures.UNKNOWN);
        start(late, CALLER);
        reachesFounders(late, CALLER);
        late.theirsAheadMillis = HOUR;
        late.linked(LINK);
        assertThat(signsWithin(20, late)).isFalse();
        assertThat(late.peer.view().remedies()).containsExactly(Remedy.of(Remedy.Kind.CORRECT_CLOCK));

        late.step(new Event.Disconnected(LINK, "stopped to correct its clock"));

        assertThat(signsWithin(20, late)).isTrue();
        assertThat(waitsFor(late)).isEqualTo(HistoryWait.NONE);
    }

    @Test
    void aRestoredDiskNeedsVotesOfOtherValidatorsAndNotOnlyALink() {
        PeerFixture restored = recovered(Signatures.MISSING);

        assertThat(hasSigned(restored)).isFalse();

        assertThat(waitsFor(restored)).isEqualTo(HistoryWait.VALIDATORS);
        assertThat(signsWithin(100, restored)).isFalse();
    }

    @Test
    void theOperatorCanConfirmThatNoPeerKnowsTheMissingVotes() {
        PeerFixture abandoned = recovered(Signatures.ABANDONED);
        abandoned.step(new Event.Instructed(new Instruction.StartMining()));

        assertThat(signsWithin(60, abandoned)).isFalse();
        assertThat(signsWithin(20, abandoned)).isTrue();
    }

    @Test
    void aValidatorThatTakesOverWaitsForThePeersThatItsOperatorHasNamed() {
        PeerFixture abandoned = recovered(Signatures.ABANDONED);
        abandoned.step(new Event.Instructed(new Instruction.StartMining()));
        abandoned.step(new Event.Instructed(new Instruction.Befriend(new Endpoint("10.0.0.2", 7000))));

        assertThat(signsWithin(200, abandoned)).isFalse();
        assertThat(waitsFor(abandoned)).isEqualTo(HistoryWait.LINK);

        abandoned.linked(LINK);

        assertThat(signsWithin(20, abandoned)).isTrue();
    }

    private static PeerFixture recovered(Signatures signatures) {
        StoredState state = StoredState.nothing().with(LastSigned.NOTHING, signatures);
        return new PeerFixture(SPEC, state, id -> Optional.empty()).started();
    }

    private static HistoryWait waitsFor(PeerFixture peer) {
        return peer.peer.view().ownValidator().historyWait();
    }
}
