package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.UNITS;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.booking;
import static org.kindling.peer.core.books.ClubFixture.dues;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payload.Answer.Action;
import org.kindling.protocol.ledger.Purpose.Kind;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Setting;

/** Bookings, debts and limits. */
final class CreditTest {
    private final ClubFixture club = new ClubFixture();

    @Test
    void onlyWhatIsOwedIsWrittenOff() {
        club.limit(ANNA, 50);
        club.must(ANNA, booking(BEN, 20, Kind.PAYMENT));

        assertThat(club.send(BEN, booking(ANNA, 20, Kind.WRITE_OFF))).contains(Fault.WRONG_DIRECTION);
        assertThat(club.send(FOUNDER, booking(ANNA, 21, Kind.WRITE_OFF))).contains(Fault.NO_SUCH_DEBT);
        assertThat(club.send(FOUNDER, booking(ANNA, 20, Kind.WRITE_OFF))).isEmpty();
        assertThat(club.send(FOUNDER, booking(ANNA, 1, Kind.WRITE_OFF))).contains(Fault.NO_SUCH_DEBT);
        assertThat(club.shown(ANNA)).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"DEPOSIT", "EXPENSE"})
    void onlyTheTreasuryIssuesUnits(Kind kind) {
        assertThat(club.send(FOUNDER, booking(ANNA, 50, kind))).isEmpty();

        assertThat(club.send(ANNA, booking(BEN, 1, kind))).contains(Fault.WRONG_DIRECTION);
        assertThat(club.send(FOUNDER, booking(FOUNDER, 1, kind))).contains(Fault.WRONG_DIRECTION);
        assertThat(club.shown(ANNA)).isEqualTo(50);
    }

    @ParameterizedTest
    @EnumSource(names = {"WITHDRAWAL", "DUES"})
    void onlyTheTreasuryRetiresUnits(Kind kind) {
        club.must(FOUNDER, transfer(ANNA, 50));

        assertThat(club.send(ANNA, booking(BEN, 1, kind))).contains(Fault.WRONG_DIRECTION);
        assertThat(club.send(ANNA, booking(FOUNDER, 50, kind))).isEmpty();
        assertThat(club.shown(FOUNDER)).isEqualTo(UNITS);
    }

    @Test
    void eachAccountUsesAMarkOnce() {
        Payload once = booking(ANNA, 50, Kind.PAYMENT).onlyOnce(Hash.ZERO);
        club.must(FOUNDER, once);

        assertThat(club.send(FOUNDER, once)).contains(Fault.ALREADY_BOOKED);
        assertThat(club.send(ANNA, booking(BEN, 5, Kind.PAYMENT).onlyOnce(Hash.ZERO)))
                .isEmpty();
    }

    @Test
    void aMemberOwesUpToItsLimitAndWhatArrivesRepaysFirst() {
        club.must(FOUNDER, transfer(ANNA, 30));
        assertThat(club.send(ANNA, transfer(BEN, 31))).contains(Fault.BALANCE_TOO_LOW);
        club.limit(ANNA, 100);

        assertThat(club.send(ANNA, transfer(BEN, 131))).contains(Fault.BALANCE_TOO_LOW);
        assertThat(club.send(ANNA, transfer(BEN, 130))).isEmpty();
        assertThat(club.shown(ANNA)).isEqualTo(-100);
        assertThat(club.chain().chain().ledgerState().supply())
                .isEqualTo(club.spec().genesisSupply());

        club.must(BEN, transfer(ANNA, 120));
        assertThat(club.state().account(address(ANNA)).balance()).isEqualTo(Amount.of(20));
        assertThat(club.state().debts()).isZero();
    }

    @Test
    void anOwnLimitReplacesTheDefaultAndALowerOneFreezesTheDebt() {
        club.must(FOUNDER, Payload.Configure.of(Setting.CREDIT_LIMIT, 100));
        club.must(ANNA, transfer(BEN, 80));
        club.limit(ANNA, 0);

        assertThat(club.send(ANNA, transfer(BEN, 1))).contains(Fault.BALANCE_TOO_LOW);
        assertThat(club.shown(ANNA)).isEqualTo(-80);

        club.must(
                FOUNDER,
                new Payload.Configure(Setting.CREDIT_LIMIT, Optional.of(ANNA.publicKey()), OptionalLong.empty()));
        assertThat(club.state().funds(ANNA.publicKey())).isEqualTo(20);
    }

    @Test
    void strangersFormerMembersAndTheTreasuryHaveNoCredit() {
        club.must(FOUNDER, Payload.Configure.of(Setting.CREDIT_LIMIT, 100));
        club.must(ANNA, transfer(BEN, 10));
        club.remove(ANNA);

        assertThat(club.send(ANNA, transfer(BEN, 1))).contains(Fault.BALANCE_TOO_LOW);
        assertThat(club.send(BlockFixture.ALICE, transfer(BEN, 1))).contains(Fault.BALANCE_TOO_LOW);
        assertThat(club.send(FOUNDER, transfer(BEN, UNITS + 1))).contains(Fault.BALANCE_TOO_LOW);
        assertThat(club.shown(ANNA)).as("a debt outlasts the removal").isEqualTo(-10);
    }

    @Test
    void allDebtsTogetherLeaveRoomBelowTheLargestAmount() {
        club.must(FOUNDER, Payload.Configure.of(Setting.CREDIT_LIMIT, Setting.DEBTS_MAX));
        club.must(ANNA, transfer(CLEO, Setting.DEBTS_MAX - 1));

        assertThat(club.send(BEN, transfer(CLEO, 2))).contains(Fault.BALANCE_TOO_LOW);
        assertThat(club.send(BEN, transfer(CLEO, 1))).isEmpty();
    }

    @Test
    void theSupplyOfASnapshotLeavesOutWhatIsBorrowed() {
        club.limit(ANNA, 100);
        club.must(ANNA, transfer(BEN, 100));
        LedgerState state = club.chain().chain().ledgerState();

        assertThat(LedgerState.of(state.accounts(), state.votes()).supply()).isEqualTo(state.supply());
    }

    /** A template that is invalid would stop the peer; {@link ClubFixture#grow} throws then. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void blocksAreValidWhateverWaitsTogether(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<KeyPair> members = List.of(ANNA, BEN, CLEO);
        members.forEach(member -> club.answer(member, dues(member), Action.ACCEPT));
        club.skip(Duration.ofDays(366));
        int included = 0;

        for (int block = 0; block < 30; block++) {
            Map<PublicKey, Integer> ahead = new HashMap<>();
            for (int i = 0; i < 8; i++) {
                KeyPair member = members.get(random.nextInt(members.size()));
                Request order = dues(member);
                Map.Entry<KeyPair, Payload> next = switch (random.nextInt(7)) {
                    case 5, 6 -> Map.entry(FOUNDER, booking(member, 1 + random.nextInt(100), Kind.WRITE_OFF));
                    case 0 -> Map.entry(FOUNDER, Payload.Configure.of(Setting.CREDIT_LIMIT, random.nextInt(400)));
                    case 1 -> Map.entry(FOUNDER, booking(member, 1 + random.nextInt(100), Kind.DEPOSIT));
                    case 2 ->
                        Map.entry(
                                order.collector(),
                                new Payload.Collect(
                                        order,
                                        Math.min(
                                                11, club.state().progress(order).paid()),
                                        1));
                    default -> Map.entry(member, transfer(members.get(i % 3), 1 + random.nextInt(150)));
                };
                int before = ahead.merge(next.getKey().publicKey(), 1, Integer::sum) - 1;
                club.chain().order(club.signed(next.getKey(), before, next.getValue()));
            }
            included += club.grow().transactions().size();
        }

        assertThat(included).isGreaterThan(40);
        assertThat(Stream.of(FOUNDER, ANNA, BEN, CLEO).mapToLong(club::shown).sum())
                .isEqualTo(UNITS);
    }
}
