package org.kindling.peer.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.voting.LoneValidator.running;
import static org.kindling.peer.core.voting.LoneValidator.signedWithin;
import static org.kindling.peer.core.voting.LoneValidator.spec;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Remedy;
import org.kindling.peer.boundary.Voter;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.ValidatorDistances;

/** A validator starts with an empty disk, an hour after its network was created. */
final class FirstStartTest {
    private static PeerFixture started(StoredState.Signatures signatures) {
        return running(new PeerFixture(
                spec(1), StoredState.nothing().with(LastSigned.NOTHING, signatures), id -> Optional.empty()));
    }

    @Test
    void withEvidenceItBeginsByItself() {
        assertThat(signedWithin(20, started(StoredState.Signatures.ON_DISK))).isNotEmpty();
    }

    @Test
    void withoutEvidenceItWaitsForItsOperatorEvenIfAPeerWithoutBlocksIsLinked() {
        PeerFixture copy = started(StoredState.Signatures.UNKNOWN);
        copy.linked(1);
        assertThat(signedWithin(100, copy)).isEmpty();

        copy.step(new Event.Instructed(new Instruction.ConfirmFirstStart()));

        assertThat(signedWithin(20, copy)).isNotEmpty();
    }

    @Test
    void itWaitsForASilentLinkWithMoreBlocksButNotForOneWhoseBlocksAreOfNoUse() {
        PeerFixture first = started(StoredState.Signatures.ON_DISK);
        LinkId link = linkedWithMoreBlocks(first);
        assertThat(signedWithin(20, first)).isEmpty();

        first.hear(link, new Message.Headers(List.of()));

        assertThat(signedWithin(12, first)).isNotEmpty();
        assertThat(first.links()).isOne();
    }

    @Test
    void aCopiedKeyWhoseDownloadBreaksOffWaitsForItsOperator() {
        PeerFixture copy = oneOfTwoCopiedKeys();
        LinkId source = linkedWithMoreBlocks(copy);
        copy.step(new Event.Disconnected(source, "gone"));
        assertThat(signedWithin(20, copy)).isEmpty();

        copy.step(new Event.Instructed(new Instruction.ConfirmFirstStart()));

        assertThat(signedWithin(12, copy)).isNotEmpty();
    }

    @Test
    void itAlsoWaitsIfTheMissingBlocksWeighNoMoreThanItsOwn() {
        PeerFixture copy = oneOfTwoCopiedKeys();
        LinkId source = PeerFixture.inbound(1);
        copy.connect(source);
        copy.hear(source, copy.hello(source, new ChainTip(Height.of(1), Hash.ZERO, BigInteger.ZERO)));

        copy.step(new Event.Disconnected(source, "gone"));

        assertThat(signedWithin(20, copy)).isEmpty();
    }

    @Test
    void aCopiedKeyNamesItsRemedyWhileItsSourceIsSilent() {
        PeerFixture copy = oneOfTwoCopiedKeys();
        linkedWithMoreBlocks(copy);

        assertThat(signedWithin(20, copy)).isEmpty();

        assertThat(copy.peer.view().ownValidator().historyWait()).isEqualTo(PeerView.HistoryWait.FIRST_START);
    }

    @Test
    void aCopiedKeyDoesNotWaitForALinkThatHadNothingOfUse() {
        PeerFixture copy = oneOfTwoCopiedKeys();
        LinkId source = linkedWithMoreBlocks(copy);
        copy.hear(source, new Message.Headers(List.of()));

        copy.step(new Event.Disconnected(source, "gone"));

        assertThat(signedWithin(20, copy)).isNotEmpty();
    }

    @Test
    void aPeerThatOnlyLacksItsVotesIsNoEvidence() {
        PeerFixture copy = copiedKeyOf(spec(2));
        copy.linked(2);

        assertThat(signedWithin(30, copy)).isEmpty();
        assertThat(LoneValidator.advice(copy))
                .containsExactly(Remedy.Kind.START_VALIDATORS, Remedy.Kind.LINK, Remedy.Kind.TAKE_OVER);

        copy.step(new Event.Instructed(new Instruction.ConfirmFirstStart()));

        assertThat(signedWithin(12, copy)).isNotEmpty();
    }

    @Test
    void aValidatorWithoutMoreBlocksIsEvidenceOnlyOverADirectLink() {
        PeerFixture copy = copiedKeyOf(spec(2));
        LinkId link = copy.linked(2);
        tell(copy, link, Map.of(idOf("second"), 1));
        assertThat(signedWithin(30, copy)).isEmpty();

        tell(copy, link, Map.of(idOf("second"), 0));

        assertThat(signedWithin(12, copy)).isNotEmpty();
    }

    @Test
    void twoLostDisksOfThreeDoNotBeginTogether() {
        PeerFixture copy = copiedKeyOf(ofThree(Voting.Stall.WAIT));
        LinkId link = copy.linked(2);
        tell(copy, link, Map.of(beginner("second"), 0));
        assertThat(signedWithin(30, copy)).isEmpty();
        assertThat(copy.peer.view().remedies().get(0).validators())
                .containsExactly(BlockFixture.key("third").publicKey());

        tell(copy, link, Map.of(beginner("second"), 0, beginner("third"), 1));

        assertThat(signedWithin(12, copy)).isNotEmpty();
    }

    @Test
    void underALeakTwoOfThreeBeginButNotOne() {
        PeerFixture copy = copiedKeyOf(ofThree(Voting.Stall.LEAK));
        LinkId link = copy.linked(2);
        assertThat(signedWithin(20, copy)).isEmpty();

        tell(copy, link, Map.of(beginner("second"), 0));

        assertThat(signedWithin(12, copy)).isNotEmpty();
    }

    @Test
    void afterTheFirstWeekFoundersThatRunAreNotCalledOffAndNeedTheirOperator() {
        PeerFixture copy = running(
                PeerFixture.inNewNetwork(spec(2)).restarted(8 * LoneValidator.DAY, StoredState.Signatures.UNKNOWN));
        tell(copy, copy.linked(2), Map.of(beginner("second"), 0));
        assertThat(signedWithin(30, copy)).isEmpty();
        assertThat(LoneValidator.advice(copy)).containsExactly(Remedy.Kind.LINK, Remedy.Kind.TAKE_OVER);

        copy.step(new Event.Instructed(new Instruction.ConfirmFirstStart()));

        assertThat(signedWithin(12, copy)).isNotEmpty();
    }

    @Test
    void aValidatorThatWaitsBehindAnotherPeerIsNotLostUntilItsPathEnds() {
        PeerFixture peer = copiedKeyOf(ofThree(Voting.Stall.WAIT));
        LinkId link = peer.linked(7);

        tell(peer, link, Map.of(beginner("second"), 1, ValidatorDistances.asWaiting(idOf("third")), 1));
        signedWithin(4, peer);
        assertThat(Voter.lost(peer.peer.view().voters())).isEmpty();

        tell(peer, link, Map.of(beginner("second"), 1));
        signedWithin(4, peer);
        assertThat(Voter.lost(peer.peer.view().voters()))
                .containsExactly(BlockFixture.key("third").publicKey());
    }

    @Test
    void keysThatWaitBehindAWrongClockAreNeitherLostNorCompany() {
        PeerFixture copy = copiedKeyOf(ofThree(Voting.Stall.WAIT));
        tell(copy, copy.linked(6), Map.of());
        copy.theirsAheadMillis = -60_000;
        LinkId outOfStep = copy.linked(7);

        tell(copy, outOfStep, Map.of(beginner("second"), 0, ValidatorDistances.asWaiting(idOf("third")), 1));

        assertThat(signedWithin(4, copy)).isEmpty();
        assertThat(Voter.lost(copy.peer.view().voters())).isEmpty();
        assertThat(copy.peer.view().attendance().beginners())
                .doesNotContain(BlockFixture.key("second").publicKey());
    }

    @Test
    void aKeyThatWaitsAndIsNoBeginnerSaysSo() {
        PeerFixture copy = copiedKeyOf(spec(2));
        LinkId other = copy.linked(2);
        copy.step(new Event.Disconnected(linkedWithMoreBlocks(copy), "gone"));

        for (int slot = 0; slot < 20; slot++) {
            copy.pass(StakeChainFixture.SLOT_MILLIS);
        }

        assertThat(copy.sent(other, Message.Distances.class)
                        .getLast()
                        .distances()
                        .toValidators())
                .isEqualTo(Map.of(ValidatorDistances.asWaiting(idOf("node")), 0));
    }

    @Test
    void aKeyWhoseClockMayHideItsStakeSaysThatItWaits() {
        assertThat(toldByOutsider(3_600_000)).containsExactly(Map.of(ValidatorDistances.asWaiting(idOf("node")), 0));
        assertThat(toldByOutsider(0)).isEmpty();
    }

    private static List<Map<Long, Integer>> toldByOutsider(long behindMillis) {
        PeerFixture copy = copiedKeyOf(ofOthers());
        copy.theirsAheadMillis = behindMillis;
        LinkId link = copy.linked(2);
        for (int slot = 0; slot < 4; slot++) {
            copy.pass(StakeChainFixture.SLOT_MILLIS);
        }
        return copy.sent(link, Message.Distances.class).stream()
                .map(told -> told.distances().toValidators())
                .filter(told -> !told.isEmpty())
                .distinct()
                .toList();
    }

    @Test
    void aLedgerThatIsOlderThanTheVotesOfItsKeyShowsNoExit() {
        assertThat(hasLeftAfterVoteFrom(Slot.of(8))).isFalse();
        assertThat(hasLeftAfterVoteFrom(Slot.GENESIS)).isTrue();
    }

    private static boolean hasLeftAfterVoteFrom(Slot source) {
        LastSigned signed = new LastSigned(source, source.plus(4), false);
        StoredState emptied = StoredState.nothing().with(signed, StoredState.Signatures.ON_DISK);
        PeerView view = running(new PeerFixture(ofOthers(), emptied, id -> Optional.empty()))
                .peer
                .view();
        return view.hasBeenValidator() && view.exit(view.ownValidator().key()).stage() == PeerView.Exit.Stage.DONE;
    }

    private static NetworkSpec ofOthers() {
        return StakeChainFixture.spec(Voting.Stall.WAIT, List.of(BlockFixture.key("second")));
    }

    /** It is linked to the other one, which has no blocks either. */
    private static PeerFixture oneOfTwoCopiedKeys() {
        PeerFixture copy = copiedKeyOf(spec(2));
        tell(copy, copy.linked(2), Map.of(beginner("second"), 0));
        return copy;
    }

    private static PeerFixture copiedKeyOf(NetworkSpec spec) {
        StoredState copied = StoredState.nothing().with(LastSigned.NOTHING, StoredState.Signatures.UNKNOWN);
        return running(new PeerFixture(spec, copied, id -> Optional.empty()));
    }

    private static NetworkSpec ofThree(Voting.Stall stall) {
        return StakeChainFixture.spec(
                stall,
                Stream.of("node", "second", "third").map(BlockFixture::key).toList());
    }

    private static long idOf(String validator) {
        return ValidatorDistances.idOf(BlockFixture.key(validator).publicKey());
    }

    private static long beginner(String validator) {
        return ValidatorDistances.asBeginner(idOf(validator));
    }

    private static void tell(PeerFixture peer, LinkId link, Map<Long, Integer> distances) {
        peer.hear(link, new Message.Distances(new ValidatorDistances(ValidatorDistances.UNREACHABLE, distances)));
    }

    private static LinkId linkedWithMoreBlocks(PeerFixture peer) {
        LinkId link = PeerFixture.inbound(1);
        peer.connect(link);
        peer.hear(link, peer.hello(link, new ChainTip(Height.of(34), Hash.ZERO, BigInteger.TWO.pow(100))));
        return link;
    }

    @Test
    void aNetworkThatBeginsInTheFarFutureSaysSo() {
        PeerFixture early = running(PeerFixture.inNewNetwork(spec(1)).restarted(-20 * LoneValidator.DAY));

        assertThat(signedWithin(10, early)).isEmpty();
        assertThat(early.peer.view().pausedUntilMillis()).isGreaterThan(spec(1).genesisTimeMillis());
        assertThat(LoneValidator.advice(early)).containsExactly(Remedy.Kind.CORRECT_CLOCK, Remedy.Kind.FORK);
    }

    @Test
    void aKeyThatIsKnownToHaveSignedHasNoFirstStart() {
        PeerFixture lost = started(StoredState.Signatures.MISSING);

        lost.step(new Event.Instructed(new Instruction.ConfirmFirstStart()));

        assertThat(signedWithin(100, lost)).isEmpty();
    }
}
