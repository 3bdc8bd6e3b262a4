package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.THIRD;
import static org.kindling.peer.core.books.ClubFixture.UNITS;
import static org.kindling.peer.core.books.ClubFixture.address;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.core.chain.entry.Pauses;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.entry.StoredTabs;
import org.kindling.peer.core.chain.payload.pledge.ReportRule;
import org.kindling.peer.core.chain.state.PayloadRules;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;

/** From when, how often and between which ledgers the acts of a pledge count. Evidence is taken as truly signed. */
final class PledgeBoundsTest {
    private static final long HOUR_MILLIS = 3_600_000;
    private static final Bytes NO_PATHS = Evidence.of(List.of()).encoded();

    private final ClubFixture club = new ClubFixture();
    private final ClubFixture camp = new ClubFixture("camp", THIRD, 1);
    private final Charter charter = Charter.of(club.spec());
    private final StateChanges state = new StateChanges(club.state());

    private PledgeAct.Open adoption(Partnership.Role role, long limit, long silenceMillis) {
        return LinkedClub.introduction(camp, limit).accept(charter, "camp", role, silenceMillis);
    }

    private StoredPartner running(PledgeAct.Open open) {
        StoredPartner.Editor editor = state.editPartner(open.pledge());
        editor.open(open, new Partnership.Anchor(Hash.ZERO, Slot.of(1)));
        editor.enter(Partnership.Stage.OPEN);
        return state.partner(open.pledge());
    }

    private StoredPartner child(long silenceMillis) {
        return running(adoption(Partnership.Role.PARENT, UNITS, silenceMillis));
    }

    /** Without an outage. */
    private void pass(long millis) {
        Pauses.expectBlockBy(state, state.clockMillis() + millis);
        Pauses.setClock(state, state.clockMillis() + millis);
    }

    private Optional<Fault> fault(KeyPair sender, Payload payload) {
        return new PayloadRules(club.spec()).fault(state, club.signed(sender, 0, payload), Height.of(9));
    }

    private Optional<Fault> act(KeyPair sender, PledgeAct act) {
        return fault(sender, Payload.Pledging.of(act));
    }

    private Optional<Fault> claim(PledgeAct act) {
        return fault(act.pledge().collector(), Payload.Pledging.free(act));
    }

    private PledgeAct report(StoredPartner other, Partnership.Stage stage, Remittance.Batch batch) {
        PledgeAct.Sighting seen = new PledgeAct.Sighting(
                Hash.ZERO, Optional.of(other.trusted()), state.clockMillis(), new Partnership.Status(stage, 0));
        return new PledgeAct.Report(other.pledge(), seen, Hash.ZERO, batch, NO_PATHS);
    }

    private PledgeAct heartbeat(StoredPartner other) {
        return report(other, Partnership.Stage.OPEN, Remittance.Batch.NONE);
    }

    private static PledgeAct follow(PledgeAct.Open open, Partnership.Anchor from) {
        return new PledgeAct.Follow(
                open.terms(), from, new Partnership.Anchor(Hash.sha256(new byte[1]), Slot.of(9)), NO_PATHS);
    }

    @ParameterizedTest
    @CsvSource({"8, 2", "720, 24"})
    void aChildShowsThatItRunsAfterAQuarterOfItsSilenceOrADay(long silenceHours, long hours) {
        StoredPartner child = child(silenceHours * HOUR_MILLIS);

        pass(hours * HOUR_MILLIS - 1);
        assertThat(claim(heartbeat(child))).contains(Fault.CLAIM_OUTDATED);
        pass(1);
        assertThat(claim(heartbeat(child))).isEmpty();
    }

    @Test
    void aMemberEndsAChildFromTheMomentThatItsSilenceIsOver() {
        PledgeAct end = new PledgeAct.End(child(HOUR_MILLIS).pledge());

        pass(HOUR_MILLIS - 1);
        assertThat(act(BEN, end)).contains(Fault.PLEDGE_NOT_OVER);
        pass(1);
        assertThat(act(BEN, end)).isEmpty();
    }

    @Test
    void afterTheNoticeAChildChangesNeitherItsStateNorItsValidators() {
        PledgeAct.Open open = adoption(Partnership.Role.PARENT, UNITS, HOUR_MILLIS);
        StoredPartner child = running(open);
        state.editPartner(child.pledge()).end();
        state.editPartner(child.pledge()).beginNotice();
        assertThat(claim(heartbeat(child))).isEmpty();
        assertThat(claim(follow(open, child.trusted()))).isEmpty();
        assertThat(claim(follow(open, new Partnership.Anchor(Hash.ZERO, Slot.of(2)))))
                .contains(Fault.CLAIM_OUTDATED);

        pass(Partnership.NOTICE_MILLIS);

        assertThat(ReportRule.isClosed(child)).isTrue();
        assertThat(claim(heartbeat(child))).contains(Fault.PLEDGE_CLOSED);
        assertThat(claim(follow(open, child.trusted()))).contains(Fault.PLEDGE_CLOSED);
    }

    @Test
    void theLimitOfFreeClaimsHoldsUpNeitherAPaymentNorTheEndNorAMember() {
        PledgeAct.Open open = LinkedClub.introduction(camp, 5).accept(charter, "camp");
        StoredPartner partner = running(open);
        StoredPartner.Editor editor = state.editPartner(open.pledge());
        Remittance.Batch payment = new Remittance.Batch(
                Hash.ZERO, 0, List.of(new Remittance(address(BEN), "", address(ANNA), Amount.of(1), "")));
        editor.enter(Partnership.Stage.WAITING);
        editor.countIdleClaims(Partnership.IDLE_CLAIMS_MAX - 1);
        assertThat(claim(heartbeat(partner))).isEmpty();

        editor.countIdleClaims(1);

        assertThat(claim(heartbeat(partner))).contains(Fault.FREE_CLAIMS_USED_UP);
        assertThat(claim(follow(open, partner.trusted()))).contains(Fault.FREE_CLAIMS_USED_UP);
        assertThat(claim(report(partner, Partnership.Stage.OPEN, payment))).isEmpty();
        assertThat(claim(report(partner, Partnership.Stage.ENDING, Remittance.Batch.NONE)))
                .isEmpty();
        assertThat(act(BEN, heartbeat(partner))).isEmpty();
    }

    @Test
    void paymentsReturnOneAfterAnotherAndAPartnerHasNoExit() {
        Pledge pledge = running(LinkedClub.introduction(camp, 5).accept(charter, "camp"))
                .pledge();
        Remittance payment = new Remittance(address(BEN), "", address(ANNA), Amount.of(2), "");
        PledgeAct second =
                new PledgeAct.Return(pledge, new Remittance.Batch(payment.after(Hash.ZERO), 2, List.of(payment)));
        PledgeAct.Balance balance = new PledgeAct.Balance(PledgeAct.Choice.same(ANNA.publicKey()), Amount.of(1));
        StoredPartner.Editor editor = state.editPartner(pledge);
        editor.send(payment);
        editor.send(payment);
        editor.enter(Partnership.Stage.DECIDED);
        assertThat(claim(second)).contains(Fault.CLAIM_OUTDATED);

        editor.giveBack(2);

        assertThat(claim(second)).isEmpty();
        assertThat(claim(new PledgeAct.Exit(pledge, List.of(balance), NO_PATHS)))
                .contains(Fault.PLEDGE_OF_OTHERS);
    }

    @Test
    void aChildPledgesAllItsUnitsAndHasNoPartner() {
        PledgeAct.Open all = adoption(Partnership.Role.CHILD, UNITS, HOUR_MILLIS);
        assertThat(act(FOUNDER, adoption(Partnership.Role.CHILD, UNITS - 1, HOUR_MILLIS)))
                .contains(Fault.CHILD_LEDGER);
        assertThat(act(FOUNDER, all)).isEmpty();

        running(all);

        assertThat(act(FOUNDER, LinkedClub.introduction(camp, 5).accept(charter, "other")))
                .contains(Fault.CHILD_LEDGER);
    }

    @Test
    void aTabGetsOneNoticeFromTheMomentThatItIsOver() {
        Tab tab = new Tab(
                ANNA.publicKey(), address(BEN), ANNA.publicKey(), Amount.of(1), state.clockMillis() + 1, 1_000, 0);
        PledgeAct notice = new PledgeAct.Notice(tab);
        StoredTabs.open(state, tab.pledge());

        assertThat(act(ANNA, notice)).contains(Fault.PLEDGE_NOT_OVER);
        pass(1);
        assertThat(act(ANNA, notice)).isEmpty();
        StoredTabs.giveNotice(state, tab);
        assertThat(act(ANNA, notice)).contains(Fault.CLAIM_OUTDATED);
    }
}
