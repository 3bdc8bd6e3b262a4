package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.keysOf;
import static org.kindling.peer.core.books.ClubFixture.transfer;
import static org.kindling.peer.core.books.KeyActs.FOURTH;
import static org.kindling.peer.core.books.KeyActs.PHONE;
import static org.kindling.peer.core.books.KeyActs.TABLET;
import static org.kindling.peer.core.books.KeyActs.join;
import static org.kindling.peer.core.books.KeyActs.keys;
import static org.kindling.peer.core.books.KeyActs.limit;
import static org.kindling.peer.core.books.KeyActs.recovery;
import static org.kindling.peer.core.books.KeyActs.role;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;

/** What Eve, one administrator, can do to a treasury that needs two signatures. */
final class GuardedTreasuryTest {
    private static final Optional<MemberRole> NONE = Optional.empty();
    private static final Optional<MemberRole> MEMBER = Optional.of(MemberRole.MEMBER);

    private final ClubFixture club = new ClubFixture(FOURTH, 1);

    private long creditOf(KeyPair member) {
        return club.state().creditLimit(member.publicKey());
    }

    private Optional<Fault> object(KeyPair signer) {
        return club.send(signer, recovery(club, FOUNDER, club.signersOf(FOUNDER), signer));
    }

    private Optional<Fault> remove(KeyPair key) {
        return club.send(EVE, role(club, key, NONE, EVE));
    }

    @Test
    void aHigherLimitNeedsTwoSignersHoweverManyAdministratorsVote() {
        club.must(FOUNDER, keys(2, ANNA, BEN));
        club.must(EVE, role(club, PHONE, Optional.of(MemberRole.ADMIN), EVE));

        List.of(ANNA, ANNA, EVE, PHONE, FOUNDER).forEach(voter -> club.must(voter, limit(50)));

        assertThat(creditOf(EVE)).isZero();
        assertThat(club.send(CLEO, limit(50))).contains(Fault.APPROVALS_MISSING);
        club.must(BEN, limit(50));
        assertThat(creditOf(EVE)).isEqualTo(50);
        club.must(EVE, limit(EVE, OptionalLong.of(5)));
        club.must(EVE, limit(EVE, OptionalLong.empty()));
        assertThat(creditOf(EVE))
                .as("lowered at once, and not raised to the default")
                .isEqualTo(5);
    }

    @Test
    void aKeyThatOneAdministratorAdmitsHasNoCredit() {
        club.must(EVE, limit(50));
        club.limit(CLEO, 500);
        club.remove(CLEO);
        club.must(FOUNDER, keys(2, ANNA, BEN));

        club.must(PHONE, join(club, PHONE, EVE));
        club.must(EVE, role(club, TABLET, MEMBER, EVE));
        club.must(EVE, role(club, CLEO, MEMBER, EVE));

        assertThat(Stream.of(PHONE, TABLET, CLEO, ANNA).map(this::creditOf)).containsExactly(0L, 0L, 0L, 50L);
        assertThat(club.fork().state().creditLimit(PHONE.publicKey())).isZero();
    }

    @Test
    void aKeyThatIsAdmittedWhileItIsReplacedGetsNoCreditByItsReturn() {
        club.must(EVE, limit(50));
        club.must(FOUNDER, keys(2, ANNA, BEN));
        club.must(EVE, keys(1, PHONE));
        assertThat(club.sendFor(EVE, keys(1, EVE), PHONE)).isEmpty();

        club.must(PHONE, join(club, PHONE, EVE));
        club.must(EVE, keys(1, PHONE));

        assertThat(creditOf(PHONE)).isZero();
    }

    @Test
    void votesForTheDefaultDoNotCoverLaterMembers() {
        club.must(FOUNDER, keys(2, ANNA, BEN));
        List.of(ANNA, BEN).forEach(signer -> club.must(signer, limit(50)));

        club.must(PHONE, join(club, PHONE, EVE));
        club.must(EVE, limit(50));

        assertThat(Stream.of(PHONE, CLEO).map(this::creditOf)).containsExactly(0L, 50L);
    }

    @Test
    void oneSignerStopsEachRecoveryAndOneWithoutObjectionCompletes() {
        club.must(FOUNDER, keys(2, ANNA, EVE));

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(club.recover(FOUNDER, EVE)).isEmpty();
            assertThat(object(BEN)).contains(Fault.APPROVALS_MISSING);
            assertThat(object(ANNA)).isEmpty();
        }
        club.grow(10);

        assertThat(club.signersOf(FOUNDER).needed()).isEqualTo(2);
        assertThat(object(ANNA)).as("without a recovery").contains(Fault.APPROVALS_MISSING);
        assertThat(club.recover(FOUNDER, BEN)).isEmpty();
        club.grow(10);
        assertThat(club.sendFor(FOUNDER, transfer(CLEO, 1), BEN)).isEmpty();
    }

    @Test
    void aSignerIsRemovedOnlyIfEnoughRemainAndNoRecoveryRuns() {
        club.must(FOUNDER, keys(2, ANNA, BEN, PHONE));
        assertThat(club.recover(FOUNDER, EVE)).isEmpty();

        assertThat(remove(ANNA)).contains(Fault.SIGNER_NEEDED);
        assertThat(object(PHONE)).isEmpty();
        assertThat(remove(ANNA)).isEmpty();

        assertThat(remove(BEN)).contains(Fault.SIGNER_NEEDED);
        assertThat(remove(PHONE)).contains(Fault.SIGNER_NEEDED);
        assertThat(club.recover(FOUNDER, EVE)).isEmpty();
        assertThat(object(ANNA)).contains(Fault.APPROVALS_MISSING);
    }

    @Test
    void aNewValidatorNeedsTwoSignersOrTheRecoveryOfTheirLostKeys() {
        Optional<MemberRole> validator = Optional.of(MemberRole.VALIDATOR);
        club.must(FOUNDER, keys(3, ANNA, BEN, EVE));

        assertThat(club.send(EVE, role(club, PHONE, validator, EVE, FOUNDER, CLEO)))
                .contains(Fault.APPROVALS_MISSING);
        assertThat(club.send(EVE, role(club, PHONE, validator, ANNA, BEN))).contains(Fault.APPROVALS_MISSING);
        assertThat(club.send(PHONE, join(club, PHONE, EVE, MemberRole.VALIDATOR_ADMIN)))
                .contains(Fault.APPROVALS_MISSING);
        club.must(EVE, role(club, PHONE, validator, EVE, ANNA));
        club.must(EVE, role(club, PHONE, MEMBER, EVE));
        assertThat(club.recover(FOUNDER, CLEO)).isEmpty();
        club.grow(10);
        club.must(EVE, role(club, PHONE, validator, EVE));
    }

    @Test
    void twoAdministratorsThatMustAgreeAreNoSingleKey() {
        ClubFixture two = new ClubFixture(FOURTH, 2);
        two.must(FOUNDER, keys(2, ANNA, BEN));

        List.of(EVE, FOUNDER).forEach(admin -> two.must(admin, limit(50)));

        assertThat(two.state().creditLimit(CLEO.publicKey())).isEqualTo(50);
        assertThat(two.send(EVE, role(two, BEN, NONE, EVE))).contains(Fault.SIGNER_NEEDED);
        two.must(EVE, role(two, BEN, NONE, EVE, FOUNDER));
    }

    @Test
    void recoveringASignerIsNoShorterWayToTheTreasury() {
        List.of(ANNA, BEN)
                .forEach(signer -> club.setKeys(signer, Signers.of(signer.publicKey()), Duration.ofSeconds(1)));
        club.must(FOUNDER, keys(2, ANNA, BEN, CLEO));

        assertThat(club.recover(ANNA, PHONE)).isEmpty();
        club.grow(5);

        assertThat(club.signersOf(FOUNDER).keys()).isEqualTo(keysOf(ANNA, BEN, CLEO));
        assertThat(remove(ANNA)).contains(Fault.SIGNER_NEEDED);
        club.grow(5);
        assertThat(club.signersOf(FOUNDER).keys()).isEqualTo(keysOf(PHONE, BEN, CLEO));
        assertThat(remove(BEN)).isEmpty();
        assertThat(club.recover(BEN, TABLET)).contains(Fault.SIGNER_NEEDED);
    }

    @Test
    void aSignerDoesNotTakeASecondPlaceThroughAJointAccount() {
        club.must(ANNA, keys(1, ANNA, BEN));
        club.must(FOUNDER, keys(2, ANNA, BEN, CLEO));

        assertThat(club.sendFor(ANNA, keys(1, PHONE), BEN)).contains(Fault.SIGNER_NEEDED);
        assertThat(club.sendFor(ANNA, keys(1, TABLET, BEN), ANNA)).isEmpty();
        assertThat(club.sendFor(ANNA, keys(1, PHONE), BEN)).as("a vacant one").contains(Fault.SIGNER_NEEDED);
    }

    @Test
    void aFurtherDeviceKeepsThePlaceAndNoChangeOfKeysLocksTheTreasury() {
        club.must(FOUNDER, keys(2, ANNA, BEN));
        assertThat(club.send(ANNA, keys(1, PHONE, TABLET))).contains(Fault.SIGNER_NEEDED);
        assertThat(club.send(ANNA, keys(1, BEN))).contains(Fault.SIGNER_NEEDED);
        club.must(ANNA, keys(1, PHONE));
        assertThat(club.recover(ANNA, BEN)).contains(Fault.SIGNER_NEEDED);

        assertThat(club.sendFor(ANNA, keys(1, PHONE, TABLET), PHONE)).isEmpty();

        assertThat(club.sendFor(FOUNDER, transfer(CLEO, 1), PHONE, BEN)).isEmpty();
        assertThat(club.sendFor(ANNA, keys(1, TABLET), PHONE)).isEmpty();
        assertThat(club.sendFor(FOUNDER, transfer(CLEO, 1), TABLET, BEN)).isEmpty();
    }
}
