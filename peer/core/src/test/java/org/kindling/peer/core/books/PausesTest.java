package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.THIRD;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.core.chain.entry.Pauses;
import org.kindling.peer.core.chain.state.BlockEnd;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;

/** Periods for objections run only while an objection could be written. */
final class PausesTest {
    private static final Signers OWN = Signers.of(ANNA.publicKey());
    private static final Signers OTHER = Signers.of(BEN.publicKey());

    private static ClubFixture recovering(RuleSet rules, Duration delay) {
        ClubFixture club = new ClubFixture(rules, 1);
        club.setKeys(ANNA, OWN, delay);
        assertThat(club.recover(ANNA, BEN)).isEmpty();
        club.settle();
        return club;
    }

    private static long leftMillis(ClubFixture club) {
        return club.state()
                        .keys(address(ANNA))
                        .flatMap(KeyStatus::recovery)
                        .orElseThrow()
                        .dueMillis()
                - club.state().clockMillis();
    }

    @ParameterizedTest
    @ValueSource(longs = {40, 600, 86_400})
    void anObjectionCountsAlthoughTheValidatorsSleptUntilAfterTheDelay(long seconds) {
        ClubFixture club = recovering(THIRD, Duration.ofSeconds(seconds));

        club.skip(Duration.ofSeconds(2 * seconds));
        club.setKeys(ANNA, OWN, Duration.ZERO);

        club.skip(Duration.ofSeconds(2 * seconds));
        assertThat(club.signersOf(ANNA)).isEqualTo(OWN);
    }

    @Test
    void underVersion2TheDelayRunsOn() {
        ClubFixture club = recovering(new RuleSet(2, THIRD.idleMillis()), Duration.ofSeconds(40));

        club.skip(Duration.ofSeconds(80));

        assertThat(club.signersOf(ANNA)).isEqualTo(OTHER);
    }

    @Test
    void anExpectedRestCountsAndTheTimeAfterItDoesNot() {
        ClubFixture club = recovering(THIRD, Duration.ofDays(1));
        long before = leftMillis(club);

        club.skip(Duration.ofDays(30));

        assertThat(before - leftMillis(club)).isBetween(THIRD.idleMillis(), THIRD.idleMillis() + 4_000);
    }

    @Test
    void theLastCheckpointsCountOnlyWithBlocksAndThenTheRecoveryEnds() {
        ClubFixture club = recovering(THIRD, Duration.ofMinutes(10));
        long due = club.state().clockMillis() + leftMillis(club);
        assertThat(BlockEnd.wakeMillis(club.spec(), club.state())).isEqualTo(due - 120_000);

        club.skip(Duration.ofDays(1));
        assertThat(leftMillis(club)).isEqualTo(116_000);
        club.grow(115);
        assertThat(club.signersOf(ANNA)).isEqualTo(OWN);
        club.grow(2);

        assertThat(club.signersOf(ANNA)).isEqualTo(OTHER);
        assertThat(BlockEnd.wakeMillis(club.spec(), club.state())).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void anObjectionEndsOnlyItsOwnDeadline() {
        ClubFixture club = recovering(THIRD, Duration.ofMinutes(10));
        club.setKeys(CLEO, Signers.of(CLEO.publicKey()), Duration.ofMinutes(20));
        club.recover(CLEO, BEN);
        long later = club.chain().chain().state().clockMillis()
                + Duration.ofMinutes(20).toMillis();

        club.setKeys(ANNA, OWN, Duration.ZERO);

        assertThat(Pauses.nextDeadline(club.state())).hasValue(later);
    }

    @Test
    void aStallIsAPauseAlthoughBlocksAreMade() {
        ClubFixture club = recovering(THIRD, Duration.ofSeconds(60));
        club.loseSecondValidator();
        club.must(FOUNDER, transfer(ANNA, 1));
        club.grow(12);
        long left = leftMillis(club);

        club.grow(20);

        assertThat(leftMillis(club)).isEqualTo(left);
    }

    @Test
    void aNoticePausesToo() {
        ClubFixture club = new ClubFixture();
        assertThat(club.decide(EVE, Optional.of(MemberRole.ADMIN), /* isNotice= */ true))
                .isEmpty();

        club.skip(Duration.ofDays(3));

        assertThat(club.decide(EVE, Optional.empty(), /* isNotice= */ false)).contains(Fault.NOTICE_NEEDED);
    }

    @Test
    void aBlockInTheFutureNeitherEndsNorReopensARecoveryInAFork() {
        ClubFixture club = recovering(THIRD, Duration.ofSeconds(10));
        club.setKeys(CLEO, Signers.of(CLEO.publicKey()), Duration.ofMinutes(30));
        club.recover(CLEO, BEN);
        club.grow(10);
        long now = club.state().clockMillis();
        club.skip(Duration.ofDays(365));
        club.grow();

        ClubFixture fork = club.fork(now);

        assertThat(fork.signersOf(ANNA)).isEqualTo(OTHER);
        assertThat(fork.signersOf(CLEO)).isEqualTo(Signers.of(CLEO.publicKey()));
    }
}
