package org.kindling.peer.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.voting.LoneValidator.DAY;
import static org.kindling.peer.core.voting.LoneValidator.advice;
import static org.kindling.peer.core.voting.LoneValidator.pay;
import static org.kindling.peer.core.voting.LoneValidator.running;
import static org.kindling.peer.core.voting.LoneValidator.signedWithin;
import static org.kindling.peer.core.voting.LoneValidator.spec;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.boundary.Forecast;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Presence;
import org.kindling.peer.boundary.Remedy;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.Carrier;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.ValidatorDistances;

/** The only validator finds its clock far beyond its newest block. */
final class TimeWitnessTest {
    private static final long YEAR = 365 * DAY;

    private final PeerFixture before = running(PeerFixture.inNewNetwork(spec(1)));

    @BeforeEach
    void makeBlocks() {
        assertThat(signedWithin(10, before)).isNotEmpty();
    }

    private static void confirm(PeerFixture peer, OptionalLong millis) {
        peer.step(new Event.Instructed(new Instruction.ConfirmTime(millis)));
    }

    @Test
    void aNightNeedsNoWitness() {
        assertThat(signedWithin(10, running(before.restarted(DAY / 2)))).isNotEmpty();
    }

    @Test
    void itSignsOnlyAfterItsOperatorHasNamedTheSameDate() {
        PeerFixture later = running(before.restarted(YEAR));

        confirm(later, OptionalLong.of(before.now));
        assertThat(signedWithin(20, later)).isEmpty();
        assertThat(advice(later)).containsExactly(Remedy.Kind.CORRECT_CLOCK, Remedy.Kind.CONFIRM_CLOCK);

        confirm(later, OptionalLong.of(later.now));
        assertThat(signedWithin(10, later)).isNotEmpty();
        assertThat(advice(later)).isEmpty();
    }

    @Test
    void aTakeOverWithAClockFarAheadLeavesNothingBehind() {
        PeerFixture ahead = running(before.restarted(YEAR, StoredState.Signatures.ABANDONED));
        ahead.pass(120_000);
        assertThat(signedWithin(20, ahead)).isEmpty();

        assertThat(signedWithin(10, running(ahead.restarted(DAY / 2 - YEAR)))).isNotEmpty();
    }

    @Test
    void aConfirmedFirstStartSaysNothingAboutTheDate() {
        PeerFixture ahead = running(PeerFixture.inNewNetwork(spec(1)).restarted(YEAR, StoredState.Signatures.UNKNOWN));

        ahead.step(new Event.Instructed(new Instruction.ConfirmFirstStart()));
        assertThat(signedWithin(20, ahead)).isEmpty();
        assertThat(advice(ahead)).contains(Remedy.Kind.CONFIRM_CLOCK);

        confirm(ahead, OptionalLong.of(ahead.now));
        assertThat(signedWithin(20, ahead)).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, SYNCED", "600000, SYNCING", "-600000, SYNCING"})
    void aCandidateIsReadyOnlyWithTheTimeOfALink(long theirsAheadMillis, Presence.Contact contact) {
        PeerFixture candidate = running(before.restartedWith(
                1_000, StoredState.Signatures.ON_DISK, to -> to.validator = BlockFixture.key("candidate")));
        candidate.theirsAheadMillis = theirsAheadMillis;

        candidate.linked(1);

        PublicKey node = BlockFixture.key("node").publicKey();
        assertThat(candidate.peer.view().presence(node).contact()).isEqualTo(contact);
    }

    @Test
    void aLinkFromBeforeAJumpOfTheClockIsNoWitness() {
        before.linked(1);

        before.pass(YEAR);

        assertThat(signedWithin(20, before)).isEmpty();
    }

    @Test
    void aPeerWithTheSameTimeIsAWitness() {
        PeerFixture later = running(before.restarted(YEAR));

        later.linked(1);

        assertThat(signedWithin(10, later)).isNotEmpty();
    }

    @Test
    void onlyAPaymentOfTheSameTimeIsAWitness() {
        PeerFixture later = running(before.restarted(YEAR));

        pay(later, before.now);
        assertThat(signedWithin(10, later)).isEmpty();

        pay(later, later.now);
        assertThat(signedWithin(10, later)).isNotEmpty();
    }

    @Test
    void aPeerWithAnotherTimeOutweighsAPaymentAlsoAfterItHasLeft() {
        PeerFixture later = running(before.restarted(YEAR));
        later.theirsAheadMillis = -YEAR;
        LinkId link = later.linked(1);

        pay(later, later.now);
        later.step(new Event.Disconnected(link, "the cable"));

        assertThat(signedWithin(10, later)).isEmpty();
    }

    @Test
    void aWalletThatTellsNoTimeVouchesForWeeksButNotForAYear() {
        PeerFixture weeks = running(before.restarted(30 * DAY));
        PeerFixture year = running(before.restarted(YEAR));

        confirm(weeks, OptionalLong.empty());
        confirm(year, OptionalLong.empty());

        assertThat(signedWithin(10, weeks)).isNotEmpty();
        assertThat(signedWithin(10, year)).isEmpty();
    }

    @Test
    void aFinalBlockInTheFarFutureLeadsToAFork() {
        PeerFixture ahead = running(before.restarted(YEAR));
        confirm(ahead, OptionalLong.of(ahead.now));
        signedWithin(10, ahead);

        assertThat(advice(running(ahead.restarted(-YEAR))))
                .containsExactly(Remedy.Kind.CORRECT_CLOCK, Remedy.Kind.FORK);
    }

    @ParameterizedTest
    @CsvSource({
        "http://10.0.0.2:7070, 365, true",
        "http://[2001:db8::2], 365, true",
        "http://10.0.0.1:7070, 30, false",
        "http://10.0.0.1, 365, false",
        "https://10.0.0.1/tracker, 365, false",
        "http://127.0.0.1:7070, 365, false",
        "http://club.example:7070, 30, true",
        "http://club.example:7070, 365, false"
    })
    void aTrackerThatMayShareTheClockVouchesForLess(String tracker, int days, boolean isWitness) {
        PeerFixture later = before.restarted(days * DAY, StoredState.Signatures.ON_DISK, tracker);
        later.step(new Event.TimerFired());
        later.serve();
        Announce announce = later.actions.stream()
                .filter(Action.AskTracker.class::isInstance)
                .map(action -> ((Action.AskTracker) action).announce())
                .findFirst()
                .orElseThrow();
        KeyPair key = BlockFixture.key("tracker");
        AnnounceReply.Content content = new AnnounceReply.Content(60_000, 15_000, "10.0.0.1", List.of(), List.of());
        TrackerHead.Content head = new TrackerHead.Content(
                announce.network(),
                key.publicKey(),
                announce.nonce(),
                announce.record().nodeId(),
                later.now,
                1,
                1,
                1,
                2,
                Hash.ZERO,
                content.digest());

        later.step(new Event.TrackerAnswered(tracker, new AnnounceReply(content, head.sign(key))));

        assertThat(!signedWithin(10, running(later)).isEmpty()).isEqualTo(isWitness);
    }

    @Test
    void aLinkWithTheSameWrongClockMakesNoCandidateReady() {
        PeerFixture candidate = running(before.restartedWith(
                1_000, StoredState.Signatures.ON_DISK, to -> to.validator = BlockFixture.key("candidate")));
        candidate.theirsAheadMillis = -7_200_000;
        candidate.linked(1);
        candidate.theirsAheadMillis = 0;

        candidate.linked(2);

        PublicKey node = BlockFixture.key("node").publicKey();
        assertThat(candidate.peer.view().presence(node).contact()).isEqualTo(Presence.Contact.SYNCING);
    }

    @ParameterizedTest
    @CsvSource({"0,", "7200000, NOT_SYNCED"})
    void aCandidateThatOverlooksItsOwnClockIsNotAppointed(long theirsAheadMillis, Forecast.Objection objection) {
        List<PublicKey> admins = List.of(BlockFixture.key("admin").publicKey());
        PeerFixture founder = running(PeerFixture.inNewNetwork(
                spec(1).with(new MembershipRules(MembershipRules.Access.COMMUNITY, Bytes.EMPTY, 1, admins))));
        assertThat(signedWithin(10, founder)).isNotEmpty();
        founder.theirsAheadMillis = theirsAheadMillis;
        LinkId link = founder.linked(1);
        KeyPair candidate = PeerFixture.owner(link);

        founder.hear(
                link,
                new Message.Carries(
                        Carrier.of(founder.peer.view().network(), candidate.publicKey(), candidate, founder.now),
                        true));

        assertThat(founder.peer
                        .view()
                        .forecast(candidate.publicKey(), Optional.of(MemberRole.VALIDATOR))
                        .objection())
                .isEqualTo(Optional.ofNullable(objection));
    }

    @ParameterizedTest
    @CsvSource({"600000, 1", "7200000, 0"})
    void withoutALinkToAValidatorACandidateSaysThatItIsReadyOnlyNearTheTimeOfABlock(long laterMillis, int signs) {
        PeerFixture candidate = appointed(laterMillis);
        candidate.linked(1);
        signedWithin(10, candidate);

        assertThat(candidate.peer.view().mempoolSize()).isEqualTo(signs);
    }

    /** A member with the same slow clock has the same old blocks, but no path of agreeing clocks. */
    @Test
    void aCandidateWithASlowClockWaitsForAPathToAValidator() {
        PeerFixture candidate = appointed(600_000);
        LinkId member = candidate.linked(1);
        candidate.hear(member, new Message.Distances(ValidatorDistances.NONE));
        signedWithin(10, candidate);
        assertThat(candidate.peer.view().mempoolSize()).isZero();

        long validator =
                ValidatorDistances.idOf(candidate.peer.view().voters().get(0).key());
        candidate.hear(
                member,
                new Message.Distances(new ValidatorDistances(ValidatorDistances.UNREACHABLE, Map.of(validator, 1))));
        signedWithin(10, candidate);

        assertThat(candidate.peer.view().mempoolSize()).isOne();
    }

    private PeerFixture appointed(long laterMillis) {
        KeyPair admin = BlockFixture.key("admin");
        KeyPair key = BlockFixture.key("candidate");
        NetworkSpec spec = spec(1).with(new MembershipRules(
                MembershipRules.Access.COMMUNITY, Bytes.EMPTY, 1, List.of(admin.publicKey())));
        PeerFixture founder = running(PeerFixture.inNewNetwork(spec));
        MemberChange.Content content =
                new MemberChange.Content(spec.id(), key.publicKey(), Optional.of(MemberRole.VALIDATOR), 0, false);
        Payload appointment = new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(admin))));
        founder.step(new Event.Submitted(
                new Token(1),
                new TransactionBody(
                                spec.id(),
                                spec.rulesId(),
                                admin.publicKey(),
                                0,
                                Amount.ZERO,
                                Height.of(100),
                                appointment)
                        .sign(admin)));
        signedWithin(20, founder);

        return running(founder.restartedWith(laterMillis, StoredState.Signatures.ON_DISK, to -> to.validator = key));
    }

    @Test
    void aTrackerThatRefusesItsTimeOutweighsAPayment() {
        PeerFixture later = running(before.restarted(YEAR));

        later.step(new Event.TrackerSilent(
                "http://tracker.test",
                new TrackerFault(TrackerFault.Kind.REFUSED, "record-too-long-lived", "refused")));
        pay(later, later.now);

        assertThat(signedWithin(10, later)).isEmpty();
    }

    @Test
    void aPaymentThatHasWaitedSinceBeforeTheGapIsNoWitness() {
        before.step(new Event.Instructed(new Instruction.StopMining()));
        pay(before, before.now);
        before.serve();

        before.pass(6 * DAY);

        assertThat(signedWithin(10, running(before))).isEmpty();
        assertThat(before.peer.view().mempoolSize()).isOne();
    }

    @Test
    void aWalletWithAnotherTimeOutweighsOneThatTellsNone() {
        PeerFixture later = running(before.restarted(40 * DAY));

        confirm(later, OptionalLong.of(before.now));
        confirm(later, OptionalLong.empty());

        assertThat(signedWithin(10, later)).isEmpty();
    }
}
