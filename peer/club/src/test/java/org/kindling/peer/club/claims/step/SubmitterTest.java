package org.kindling.peer.club.claims.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.address;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.club.ChainPeer;
import org.kindling.peer.club.ChainPeer.Trait;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.books.LinkedClub;
import org.kindling.peer.core.books.RequestRegister;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;

/** The submitter with the sources of standing orders and of ended pledges. */
final class SubmitterTest {
    private final ClubFixture club = LinkedClub.funded("club");
    private final ChainPeer peer = new ChainPeer(club);
    private final Submitter<RequestRegister, RequestRegister.Entry> orders =
            new Submitter<>(new StandingOrders(() -> true));
    private final Submitter<PledgeRegister, PledgeRegister.OpenedTab> tabs = new Submitter<>(EndingPledges.TABS);
    private int reads;
    private int listings;

    private <R, T> List<Transaction> look(Submitter<R, T> submitter, ChainPeer at, R register, long nowMillis) {
        Submitter.Step<R, T> step = submitter.tick(nowMillis, at.view());
        if (step.query().isEmpty()) {
            return step.claims();
        }
        Submitter.Listing<T> listing = step.query().get().apply(register);
        reads++;
        listings += listing.entries().isPresent() ? 1 : 0;
        return submitter.listed(nowMillis, at.view(), listing).claims();
    }

    private List<Transaction> dueOrders(long laterMillis) {
        RequestRegister register = new RequestRegister();
        club.chain().blocks().forEach(register::add);
        return look(orders, peer, register, peer.now() + laterMillis);
    }

    private List<Transaction> dueTabs(long laterMillis) {
        return look(tabs, peer, club.pledges(), peer.now() + laterMillis);
    }

    private void agree(KeyPair payer) {
        Request order = ClubFixture.dues(payer);
        club.must(FOUNDER, ClubFixture.ask(order));
        assertThat(club.answer(payer, order, Payload.Answer.Action.ACCEPT)).isEmpty();
    }

    private void nextMonth() {
        club.skip(Duration.ofDays(31));
        club.grow();
    }

    /** Anna opens tabs of 10 units, and gives their notices of 3 s. */
    private void giveNotice(int count) {
        List<Tab> all = IntStream.range(0, count)
                .mapToObj(i -> new Tab(
                        ANNA.publicKey(), address(CLEO), ANNA.publicKey(), Amount.of(10), peer.now() + 1, 3_000, i))
                .toList();
        all.forEach(tab -> club.must(ANNA, Payload.Pledging.of(new PledgeAct.OpenTab(tab))));
        club.grow();
        all.forEach(tab -> club.must(ANNA, Payload.Pledging.of(new PledgeAct.Notice(tab))));
    }

    @Test
    void aLedgerWithoutOrdersAndPledgesIsNotRead() {
        assertThat(dueOrders(0)).isEmpty();
        assertThat(dueTabs(0)).isEmpty();
        assertThat(reads).isZero();
    }

    @ParameterizedTest
    @CsvSource({"PLAIN, 1", "MEMBER, 0", "BEHIND, 0", "UNSURE_OF_TIME, 0"})
    void onlyAValidatorThatIsUpToDateClaims(Trait trait, int claims) {
        agree(BEN);
        giveNotice(1);
        club.grow(10);
        nextMonth();
        peer.traits.add(trait);

        assertThat(dueOrders(0)).hasSize(claims);
        assertThat(dueTabs(0)).hasSize(claims);
    }

    @Test
    void aLostClaimOfAnOrderIsRepeatedAfterABlockOrAMinuteAndPaysOnce() {
        agree(ANNA);
        nextMonth();
        List<Transaction> first = dueOrders(0);

        assertThat(dueOrders(1_000)).isEmpty();
        club.grow();
        assertThat(dueOrders(0)).isEqualTo(first);
        assertThat(reads).as("one for each head with a claim").isEqualTo(2);
        assertThat(dueOrders(60_000)).isEqualTo(first);
        peer.waiting.addAll(first);
        assertThat(dueOrders(120_000)).as("while it waits").isEmpty();
        peer.include();
        assertThat(dueOrders(180_000)).isEmpty();
        assertThat(club.shown(ANNA)).isEqualTo(800);
    }

    /** Where a payment by hand is when the claim would be signed. */
    enum Booking {
        NONE,
        WAITING,
        AFTER_THE_READ,
        DURING_THE_READ,
        VOTED
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, 0, 2, 800",
        "WAITING, 200, 0, 800",
        "WAITING, 100, 0, 800",
        "AFTER_THE_READ, 200, 0, 800",
        "AFTER_THE_READ, 100, 1, 800",
        "AFTER_THE_READ, 50, 2, 750",
        "DURING_THE_READ, 200, 0, 800",
        "DURING_THE_READ, 100, 0, 800",
        "VOTED, 200, 0, 800"
    })
    void duesThatArePaidByHandAreNotClaimed(Booking when, long units, int periodsAtOnce, long balance) {
        agree(ANNA);
        nextMonth();
        RequestRegister early = new RequestRegister();
        club.chain().blocks().forEach(early::add);
        Submitter.Listing<RequestRegister.Entry> listing =
                orders.tick(peer.now(), peer.view()).query().orElseThrow().apply(early);
        if (when != Booking.DURING_THE_READ) {
            orders.listed(peer.now(), peer.view(), listing);
        }
        club.grow();

        if (when != Booking.NONE) {
            payByHand(when, ClubFixture.booking(FOUNDER, units, Purpose.Kind.DUES));
        }
        List<Transaction> claims = when == Booking.DURING_THE_READ
                ? orders.listed(peer.now(), peer.view(), listing).claims()
                : dueOrders(0);
        peer.waiting.addAll(claims);
        peer.include();
        peer.waiting.addAll(dueOrders(0));
        peer.include();

        assertThat(claims.stream()
                        .map(claim -> (Payload.Collect) claim.body().payload())
                        .filter(claim -> claim.order().schedule().isRecurring())
                        .mapToInt(Payload.Collect::periods)
                        .sum())
                .isEqualTo(periodsAtOnce);
        assertThat(club.shown(ANNA)).isEqualTo(balance);
    }

    private void payByHand(Booking when, Payload.Booking booking) {
        if (when == Booking.WAITING) {
            peer.waiting.add(club.signed(ANNA, 0, booking));
        } else if (when == Booking.VOTED) {
            club.setKeys(ANNA, new Signers(1, ClubFixture.keysOf(ANNA, BEN)), Duration.ZERO);
            Request payment = Request.of(ANNA.publicKey(), booking, 0);
            club.must(
                    BEN,
                    new Payload.Cosign(ANNA.publicKey(), new Payload.Answer(payment, Payload.Answer.Action.ACCEPT)));
        } else {
            club.must(ANNA, booking);
        }
    }

    @Test
    void blocksCauseNoReadWhileNothingIsDue() {
        agree(ANNA);
        peer.waiting.addAll(dueOrders(0));

        peer.include();

        assertThat(dueOrders(0)).isEmpty();
        assertThat(reads).isOne();
    }

    @Test
    void aFailedReadIsRepeatedAndANewOrderIsReadAtOnce() {
        agree(ANNA);
        nextMonth();

        assertThat(orders.tick(peer.now(), peer.view()).query()).isPresent();
        assertThat(dueOrders(0)).hasSize(1);
        agree(BEN);
        dueOrders(0);
        assertThat(listings).isEqualTo(2);
    }

    @Test
    void theRestOfATabReturnsAfterItsNoticeAndALostClaimIsRepeated() {
        giveNotice(1);

        assertThat(dueTabs(0)).isEmpty();
        club.grow(10);
        assertThat(dueTabs(0)).hasSize(1);
        assertThat(dueTabs(1)).isEmpty();
        assertThat(dueTabs(10_000)).hasSize(1);
        club.grow();
        peer.waiting.addAll(dueTabs(0));
        peer.include();
        assertThat(club.shown(ANNA)).isEqualTo(1_000);
        assertThat(List.of(reads, listings))
                .as("reads, and those that list all tabs")
                .containsExactly(3, 1);
    }

    @Test
    void furtherTabsWaitForTheNextBlock() {
        giveNotice(65);
        club.grow(10);

        peer.waiting.addAll(dueTabs(0));
        assertThat(peer.waiting).hasSize(64);
        peer.include();
        assertThat(dueTabs(0)).hasSize(1);
    }

    @Test
    void anEndedPartnershipReturnsItsPaymentsAndThenItsReserve() {
        List<LinkedClub> both = LinkedClub.partners();
        LinkedClub chess = both.get(0);
        ChainPeer at = new ChainPeer(chess.club);
        Submitter<PledgeRegister, PledgeRegister.Partner> partners = new Submitter<>(EndingPledges.PARTNERS);
        assertThat(chess.pay(ANNA, BEN, 70)).isEmpty();
        assertThat(look(partners, at, chess.club.pledges(), at.now())).isEmpty();
        assertThat(both.get(1).end(EVE)).isEmpty();
        assertThat(chess.claim(chess.next(both.get(1).letter(chess)).orElseThrow()))
                .isEmpty();

        for (long held : List.of(LinkedClub.LIMIT, 0L, 0L)) {
            at.waiting.addAll(look(partners, at, chess.club.pledges(), at.now()));
            at.include();
            assertThat(chess.stored().held()).isEqualTo(held);
        }

        assertThat(chess.club.shown(ANNA)).isEqualTo(1_000);
    }
}
