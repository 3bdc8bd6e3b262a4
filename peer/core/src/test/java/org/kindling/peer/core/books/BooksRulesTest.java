package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.THIRD;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.ask;
import static org.kindling.peer.core.books.ClubFixture.booking;
import static org.kindling.peer.core.books.ClubFixture.keysOf;

import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.Genesis;
import org.kindling.peer.core.chain.state.PayloadRules;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payload.Answer.Action;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;

/** Which votes of administrators and of signers count, and which networks have books. */
final class BooksRulesTest {
    private static final KeyPair GUEST = BlockFixture.key("guest");
    private static final Payload ADOPT_ANNA = Payload.Configure.treasury(ANNA.publicKey());

    private static ClubFixture withoutTreasury(int adminsNeeded) {
        ClubFixture club = new ClubFixture(new RuleSet(2, THIRD.idleMillis()), adminsNeeded);
        club.upgrade();
        return club;
    }

    /** Ben and Cleo sign together for Anna's 1,000 units. */
    private static ClubFixture withSharedAccount() {
        ClubFixture club = LinkedClub.funded("club");
        club.setKeys(ANNA, new Signers(2, keysOf(BEN, CLEO)), Duration.ZERO);
        return club;
    }

    private static Payload vote(Request request, Action action) {
        return new Payload.Cosign(request.payer(), new Payload.Answer(request, action));
    }

    private static Request request(KeyPair payer, KeyPair payee, long units) {
        return new Request(payer.publicKey(), address(payee), Amount.of(units), Purpose.NONE, Schedule.ONCE, 0);
    }

    private static Optional<Fault> faultInFirstBlock(NetworkSpec spec, Payload payload) {
        TransactionBody body = new TransactionBody(
                spec.id(), spec.rulesId(), FOUNDER.publicKey(), 0, Amount.ZERO, Height.of(9), payload);
        return new PayloadRules(spec).fault(Genesis.of(spec).state(), body.sign(FOUNDER), Height.of(1));
    }

    private static void appoint(ClubFixture club, KeyPair member, MemberRole role) {
        MemberChange.Content content = new MemberChange.Content(
                club.spec().id(),
                member.publicKey(),
                Optional.of(role),
                club.state().member(member.publicKey()).sequence());
        club.must(
                FOUNDER,
                new Payload.ChangeMember(new MemberChange(
                        content,
                        Stream.of(FOUNDER, EVE)
                                .sorted(Comparator.comparing(KeyPair::publicKey))
                                .map(content::sign)
                                .toList())));
    }

    @Test
    void creditNeedsMembersAndAPledgeNeedsValidators() {
        NetworkSpec mined = BlockFixture.SPEC.with(new RuleSet(3, 0));
        Tab tab = new Tab(FOUNDER.publicKey(), address(BEN), FOUNDER.publicKey(), Amount.of(1), 0, 1_000, 0);

        assertThat(faultInFirstBlock(mined, Payload.Configure.of(Setting.CREDIT_LIMIT, 1)))
                .contains(Fault.MEMBERSHIP_UNKNOWN);
        assertThat(faultInFirstBlock(mined, Payload.Configure.of(Setting.STALL, 1)))
                .as("other settings need only operators")
                .contains(Fault.APPROVALS_MISSING);
        assertThat(faultInFirstBlock(mined, Payload.Pledging.of(new PledgeAct.OpenTab(tab))))
                .contains(Fault.NO_VALIDATORS);
    }

    @Test
    void onlyAPrivateClubHidesDebts() {
        NetworkSpec closed = new ClubFixture().spec();
        NetworkSpec community =
                closed.with(new MembershipRules(MembershipRules.Access.COMMUNITY, Bytes.EMPTY, 1, keysOf(FOUNDER)));
        Payload hide = Payload.Configure.of(Setting.PRIVATE_DEBTS, 1);

        assertThat(faultInFirstBlock(closed, hide)).isEmpty();
        assertThat(faultInFirstBlock(community, hide)).contains(Fault.NOT_PRIVATE);
    }

    @Test
    void aGuestHasNeitherCreditNorFreeVotes() {
        ClubFixture club = new ClubFixture();
        club.setKeys(GUEST, new Signers(2, keysOf(BEN, CLEO)), Duration.ZERO);
        Payload credit =
                new Payload.Configure(Setting.CREDIT_LIMIT, Optional.of(GUEST.publicKey()), OptionalLong.of(5));

        assertThat(club.send(FOUNDER, credit)).contains(Fault.NOT_A_MEMBER);
        assertThat(club.send(BEN, vote(request(GUEST, EVE, 1), Action.ACCEPT))).contains(Fault.NOT_A_MEMBER);
    }

    @Test
    void theConsentOfTheFutureTreasuryReplacesNoAdministrator() {
        ClubFixture club = withoutTreasury(2);
        club.setKeys(ANNA, Signers.of(ANNA.publicKey()), Duration.ofDays(7));

        club.must(FOUNDER, ADOPT_ANNA);
        club.must(ANNA, ADOPT_ANNA);
        assertThat(club.state().treasury()).isEmpty();
        club.must(EVE, ADOPT_ANNA);
        assertThat(club.state().treasury()).contains(ANNA.publicKey());
    }

    @Test
    void theConsentOfAReplacedKeyIsRefused() {
        ClubFixture club = withoutTreasury(1);
        club.setKeys(ANNA, Signers.of(BEN.publicKey()), Duration.ZERO);

        club.must(FOUNDER, ADOPT_ANNA);

        assertThat(club.send(ANNA, ADOPT_ANNA)).contains(Fault.WRONG_SIGNERS);
    }

    @Test
    void theNextVoteDropsThatOfAFormerAdministrator() {
        ClubFixture club = new ClubFixture(THIRD, 2);
        Payload credit = Payload.Configure.of(Setting.CREDIT_LIMIT, 5);
        appoint(club, ANNA, MemberRole.ADMIN);
        club.must(ANNA, credit);
        appoint(club, ANNA, MemberRole.MEMBER);

        club.must(FOUNDER, credit);

        assertThat(club.state()
                        .proposal(Setting.CREDIT_LIMIT, Optional.empty())
                        .orElseThrow()
                        .voters())
                .containsExactly(FOUNDER.publicKey());
    }

    @Test
    void signersCanSpendTheLastUnitOfAMember() {
        ClubFixture club = withSharedAccount();
        club.setKeys(BEN, Signers.of(BEN.publicKey()), Duration.ofDays(7));
        Request all = request(ANNA, EVE, 1_000);

        club.must(BEN, vote(all, Action.ACCEPT));
        club.must(CLEO, vote(all, Action.ACCEPT));

        assertThat(club.collect(all, 0, 1)).isEmpty();
        assertThat(club.shown(EVE)).isEqualTo(1_000);
    }

    @Test
    void theRequestOfOneSignerIsPaidOnce() {
        ClubFixture club = withSharedAccount();
        Request dinner = request(FOUNDER, ANNA, 40);
        Payload asking = new Payload.Cosign(ANNA.publicKey(), ask(dinner));

        club.must(BEN, asking);

        assertThat(club.answer(FOUNDER, dinner, Action.ACCEPT)).isEmpty();
        assertThat(club.send(CLEO, asking)).contains(Fault.ALREADY_BOOKED);
    }

    @Test
    void decliningARivalRequestDoesNotFreeTheMarkOfAPaidOne() {
        ClubFixture club = withSharedAccount();
        Payload.Booking row = booking(EVE, 5, Purpose.Kind.PAYMENT).onlyOnce(Hash.sha256(new byte[1]));
        Request paid = Request.of(ANNA.publicKey(), row, 0);
        Request rival = Request.of(ANNA.publicKey(), row, 1);
        club.must(BEN, vote(paid, Action.ACCEPT));
        club.must(CLEO, vote(rival, Action.ACCEPT));
        assertThat(club.sendFor(ANNA, new Payload.Answer(paid, Action.ACCEPT), BEN, CLEO))
                .isEmpty();

        club.must(CLEO, vote(rival, Action.DECLINE));

        assertThat(club.sendFor(ANNA, row, BEN, CLEO)).contains(Fault.ALREADY_BOOKED);
    }
}
