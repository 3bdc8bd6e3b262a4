package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.THIRD;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.booking;
import static org.kindling.peer.core.books.ClubFixture.dues;
import static org.kindling.peer.core.books.ClubFixture.keysOf;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payload.Answer.Action;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Purpose.Kind;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** When a permission to debit ends, under version 4. */
final class MandatesTest {
    private static final RuleSet FOURTH = new RuleSet(4, THIRD.idleMillis());
    private static final KeyPair NEW = BlockFixture.key("new");
    private static final Request DUES = dues(ANNA);
    private static final Payload ACCEPT = new Payload.Answer(DUES, Action.ACCEPT);

    private ClubFixture club = agreed(FOURTH);

    private static ClubFixture agreed(RuleSet rules) {
        ClubFixture club = new ClubFixture(rules, 1);
        club.must(FOUNDER, transfer(ANNA, 1_000));
        club.must(ANNA, ACCEPT);
        return club;
    }

    private void pass(Duration outage) {
        club.skip(outage);
        club.grow();
    }

    private Optional<Fault> vote(KeyPair signer, Request request, Action action) {
        return club.send(signer, new Payload.Cosign(request.payer(), new Payload.Answer(request, action)));
    }

    private Transaction stop(Duration validFor) {
        Height expiry = Height.of(club.state().clockMillis() + validFor.toMillis());
        long nonce = club.state().account(address(ANNA)).nonce();
        return new TransactionBody(
                        club.spec().id(),
                        club.spec().rulesId(),
                        ANNA.publicKey(),
                        nonce,
                        Amount.ZERO,
                        expiry,
                        new Payload.Answer(DUES, Action.STOP))
                .sign(ANNA);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theArrearsOfAStoppedOrderArePaidOnlyAfterANewConsent(boolean isByPayer) {
        club.collect(DUES, 0, 1);
        pass(Duration.ofDays(31));

        club.answer(isByPayer ? ANNA : FOUNDER, DUES, Action.STOP);
        pass(Duration.ofDays(31));

        assertThat(club.collect(DUES, 1, 1)).contains(Fault.REQUEST_CLOSED);
        club.must(ANNA, ACCEPT);
        assertThat(club.collect(DUES, 1, 2)).contains(Fault.NOT_DUE);
        assertThat(club.collect(DUES, 1, 1)).isEmpty();
        assertThat(club.state().progress(DUES).isAlive()).isFalse();
    }

    @Test
    void nothingIsCollectedAfterARemoval() {
        club.remove(ANNA);

        assertThat(club.collect(DUES, 0, 1)).contains(Fault.REQUEST_CLOSED);
    }

    @Test
    void anOrderEndsWithItsKeyAndGoesOnWithTheNewOneAlsoInAFork() {
        club.collect(DUES, 0, 1);
        club.setKeys(ANNA, Signers.of(NEW.publicKey()), Duration.ZERO);
        pass(Duration.ofDays(31));

        assertThat(club.collect(DUES, 1, 1)).contains(Fault.REQUEST_CLOSED);
        assertThat(club.fork().collect(DUES, 1, 1)).contains(Fault.REQUEST_CLOSED);
        assertThat(club.sendFor(ANNA, ACCEPT, NEW)).isEmpty();

        assertThat(club.collect(DUES, 0, 1)).contains(Fault.NOT_DUE);
        assertThat(club.fork().collect(DUES, 1, 1)).isEmpty();
    }

    @Test
    void aFurtherKeyEndsNothingAndARecoveryEndsAnOrderWhenItIsDue() {
        club.setKeys(ANNA, new Signers(1, keysOf(ANNA, BEN)), Duration.ofSeconds(5));
        assertThat(club.recover(ANNA, NEW)).isEmpty();
        assertThat(Mandates.permits(club.state(), DUES)).isTrue();

        club.grow(6);

        assertThat(club.collect(DUES, 0, 1)).contains(Fault.REQUEST_CLOSED);
        assertThat(club.sendFor(ANNA, new Payload.Answer(DUES, Action.DECLINE), NEW))
                .isEmpty();
    }

    @Test
    void aHigherThresholdNeedsFurtherVotesAndAStopAllOfThem() {
        club.setKeys(ANNA, new Signers(2, keysOf(ANNA, BEN)), Duration.ZERO);
        assertThat(Mandates.permits(club.state(), DUES)).isFalse();
        vote(BEN, DUES, Action.ACCEPT);
        assertThat(Mandates.permits(club.state(), DUES)).isTrue();

        vote(ANNA, DUES, Action.STOP);

        assertThat(vote(BEN, DUES, Action.ACCEPT)).isEmpty();
        assertThat(vote(BEN, DUES, Action.ACCEPT)).contains(Fault.ALREADY_BOOKED);
        assertThat(club.collect(DUES, 0, 1)).contains(Fault.REQUEST_CLOSED);
        vote(ANNA, DUES, Action.ACCEPT);
        assertThat(club.collect(DUES, 0, 1)).isEmpty();
        assertThat(club.state().progress(DUES).isAlive()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"nothing, true", "delay, true", "new key, false", "stop, false"})
    void anUpgradeFreesAnAccountAndKeepsOtherOrders(String before, boolean goesOn) {
        club = agreed(THIRD);
        if (before.equals("stop")) {
            club.answer(ANNA, DUES, Action.STOP);
        } else if (!before.equals("nothing")) {
            club.setKeys(ANNA, Signers.of((goesOn ? ANNA : NEW).publicKey()), Duration.ofDays(1));
        }
        assertThat(Mandates.permits(club.state(), DUES)).isTrue();

        club.upgrade(FOURTH);

        assertThat(club.collect(DUES, 0, 1).isEmpty()).isEqualTo(goesOn);
    }

    @ParameterizedTest
    @CsvSource({"28, 5, 1", "28, 60, 1", "32, 40, 2"})
    void aStopCountsFromItsSignatureAndOutlastsAnOutage(int day, int daysOff, int periods) {
        club.skip(Duration.ofDays(day));
        Transaction stop = stop(Duration.ofDays(7));
        pass(Duration.ofDays(daysOff));

        assertThat(club.send(stop)).isEmpty();

        assertThat(club.state().progress(DUES).periods()).isEqualTo(periods);
    }

    @Test
    void aStopThatArrivesAfterACollectionStillEndsTheOrder() {
        Transaction stop = stop(Duration.ofDays(7));
        pass(Duration.ofDays(40));
        assertThat(club.collect(DUES, 0, 2)).isEmpty();

        assertThat(club.send(stop)).isEmpty();

        assertThat(club.state().progress(DUES).isAlive()).isFalse();
    }

    @Test
    void aChosenExpiryDoesNotReachBeforeTheConsent() {
        pass(Duration.ofDays(1));

        assertThat(club.send(stop(Duration.ofDays(-30)))).isEmpty();

        assertThat(club.state().progress(DUES).periods()).isOne();
    }

    @Test
    void withoutAnOutageAChosenExpiryReachesBackByOneRestAtMost() {
        for (int rest = 0; rest < 3; rest++) {
            club.settle();
            pass(Duration.ofMinutes(59));
        }

        long counted = Mandates.stopMillis(
                club.state(), DUES, stop(Duration.ZERO).body().validUntil());

        assertThat(club.state().clockMillis() - counted).isEqualTo(FOURTH.idleMillis());
    }

    @Test
    void anAgreedWriteOffMeetsALaterDebtOnlyIfAllSignAgain() {
        club.limit(BEN, 50);
        club.must(BEN, transfer(CLEO, 20));
        club.setKeys(FOUNDER, new Signers(2, keysOf(ANNA, CLEO)), Duration.ZERO);
        Request writeOff =
                Request.of(FOUNDER.publicKey(), booking(BEN, 20, Kind.WRITE_OFF).onlyOnce(Hash.sha256(new byte[0])), 0);
        vote(ANNA, writeOff, Action.ACCEPT);
        vote(CLEO, writeOff, Action.ACCEPT);
        assertThat(Mandates.permits(club.state(), writeOff)).isTrue();

        club.must(CLEO, transfer(BEN, 20));
        Tab tab = new Tab(BEN.publicKey(), address(CLEO), BEN.publicKey(), Amount.of(20), 0, 1_000, 0);
        club.must(BEN, Payload.Pledging.of(new PledgeAct.OpenTab(tab)));

        for (KeyPair signer : List.of(ANNA, CLEO)) {
            assertThat(club.collect(writeOff, 0, 1)).contains(Fault.REQUEST_CLOSED);
            assertThat(vote(signer, writeOff, Action.ACCEPT)).isEmpty();
        }
        assertThat(club.collect(writeOff, 0, 1)).isEmpty();
    }
}
