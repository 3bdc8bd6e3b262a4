package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.THIRD;
import static org.kindling.peer.core.books.ClubFixture.VALIDATORS;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.booking;
import static org.kindling.peer.core.books.ClubFixture.keysOf;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.core.chain.Genesis;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.state.LedgerTransition;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Purpose.Kind;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;

/** The treasury, and what else a network chooses. */
final class SettingsTest {
    private static final RuleSet SECOND = new RuleSet(2, THIRD.idleMillis());
    private static final Payload ADOPT_ANNA = Payload.Configure.treasury(ANNA.publicKey());

    private static ClubFixture upgraded() {
        ClubFixture club = new ClubFixture(SECOND, 1);
        club.upgrade();
        return club;
    }

    @Test
    void anUpgradedClubHasNoTreasuryUntilItAdoptsOneOnce() {
        ClubFixture club = new ClubFixture(SECOND, 1);
        Payload adopt = Payload.Configure.treasury(FOUNDER.publicKey());
        assertThat(club.send(FOUNDER, adopt)).contains(Fault.RULES_TOO_OLD);
        club.upgrade();

        assertThat(club.send(FOUNDER, booking(ANNA, 1, Kind.DEPOSIT))).contains(Fault.NO_TREASURY);
        assertThat(club.send(FOUNDER, Payload.Configure.of(Setting.CREDIT_LIMIT, 1)))
                .contains(Fault.NO_TREASURY);
        assertThat(club.send(FOUNDER, adopt)).isEmpty();
        assertThat(club.send(FOUNDER, booking(ANNA, 1, Kind.DEPOSIT))).isEmpty();
        assertThat(club.send(FOUNDER, ADOPT_ANNA)).contains(Fault.TREASURY_NAMED);
    }

    @Test
    void anAccountBecomesTheTreasuryOnlyWithItsConsent() {
        ClubFixture club = upgraded();
        assertThat(club.send(ANNA, ADOPT_ANNA)).contains(Fault.APPROVALS_MISSING);

        club.must(FOUNDER, ADOPT_ANNA);
        assertThat(club.state().treasury()).isEmpty();
        club.must(ANNA, ADOPT_ANNA);
        assertThat(club.state().treasury()).contains(ANNA.publicKey());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplacedFirstKeyCannotConsentButThePresentSignersCan(boolean isAdministrator) {
        ClubFixture club = upgraded();
        KeyPair account = isAdministrator ? EVE : ANNA;
        Payload adopt = Payload.Configure.treasury(account.publicKey());
        club.setKeys(account, new Signers(2, keysOf(BEN, CLEO)), Duration.ZERO);
        assertThat(club.sendFor(account, adopt, BEN, CLEO)).contains(Fault.APPROVALS_MISSING);

        club.must(FOUNDER, adopt);
        club.send(account, adopt);
        assertThat(club.state().treasury()).isEmpty();

        assertThat(club.sendFor(account, adopt, BEN, CLEO)).isEmpty();
        assertThat(club.state().treasury()).contains(account.publicKey());
    }

    @Test
    void aRemovedMemberNeitherSignsForTheTreasuryNorObjectsToItsRecovery() {
        ClubFixture club = new ClubFixture();
        club.setKeys(FOUNDER, Signers.of(ANNA.publicKey()), Duration.ZERO);
        club.remove(ANNA);

        assertThat(club.sendFor(FOUNDER, transfer(ANNA, 1), ANNA)).contains(Fault.SIGNER_REMOVED);
        assertThat(club.recover(FOUNDER, BEN)).isEmpty();
        assertThat(club.sendFor(FOUNDER, new PayloadV2.SetKeys(new AccountKeys(Signers.of(CLEO.publicKey()), 0)), ANNA))
                .contains(Fault.SIGNER_REMOVED);
        assertThat(club.state().recoveryMillis(FOUNDER.publicKey()))
                .isEqualTo(Duration.ofDays(14).toMillis());
        assertThat(club.recover(BEN, CLEO)).contains(Fault.RECOVERY_NOT_CHOSEN);
    }

    @Test
    void aSettingNeedsEnoughEqualVotesOfDifferentAdministrators() {
        ClubFixture club = new ClubFixture(THIRD, 2);
        assertThat(club.send(ANNA, Payload.Configure.of(Setting.CREDIT_LIMIT, 5)))
                .contains(Fault.APPROVALS_MISSING);

        club.must(FOUNDER, Payload.Configure.of(Setting.CREDIT_LIMIT, 5));
        club.must(FOUNDER, Payload.Configure.of(Setting.CREDIT_LIMIT, 5));
        club.must(EVE, Payload.Configure.of(Setting.CREDIT_LIMIT, 7));
        assertThat(club.state().creditLimit(ANNA.publicKey())).isZero();

        club.must(FOUNDER, Payload.Configure.of(Setting.CREDIT_LIMIT, 7));
        assertThat(club.state().creditLimit(ANNA.publicKey())).isEqualTo(7);
    }

    @Test
    void blocksStayWithinTheChosenSize() {
        ClubFixture club = new ClubFixture();
        club.must(FOUNDER, Payload.Configure.of(Setting.BLOCK_SIZE, Setting.BLOCK_SIZE.least()));
        List<Transaction> large = Stream.of(ANNA, BEN, CLEO)
                .map(member -> club.signed(member, 0, new Payload.Inscription(Bytes.wrap(new byte[50_000]))))
                .toList();
        BlockHeader head = club.chain().chain().headHeader();

        LedgerTransition.Result all = new LedgerTransition(club.spec())
                .apply(
                        club.chain().chain().ledgerState(),
                        new LedgerTransition.Content(
                                head.height().next(),
                                head.id(),
                                club.state().clockMillis(),
                                address(EVE),
                                large,
                                BlockVotes.NONE));
        large.forEach(club.chain()::order);

        assertThat(all).isEqualTo(new LedgerTransition.Result.Refused(Fault.BLOCK_TOO_LARGE));
        assertThat(club.grow().transactions()).hasSize(2);
        assertThat(club.grow().transactions()).hasSize(1);
    }

    /** Whether the second validator has lost its vote after an exclusion in the next block. */
    private static boolean excludes(ClubFixture club) {
        PublicKey lost = VALIDATORS.get(1).publicKey();
        Recovery.Content content = new Recovery.Content(
                club.spec().id(),
                club.spec().rulesId(),
                club.chain().chain().votesInBlocks().finalised(),
                List.of(lost));
        club.must(FOUNDER, new Payload.GoOn(new Recovery(content, List.of(content.sign(FOUNDER)))));
        return !club.chain().chain().votesInBlocks().mayVote(lost);
    }

    private static ClubFixture stalledAfterChoosing(Duration stall) {
        ClubFixture club = new ClubFixture();
        club.must(FOUNDER, Payload.Configure.of(Setting.STALL, stall.toMillis()));
        club.settle();
        club.loseSecondValidator();
        club.must(FOUNDER, transfer(ANNA, 1));
        club.grow(12);
        return club;
    }

    @Test
    void withoutAChoiceEightCheckpointsAreAStall() {
        assertThat(excludes(stalledAfterChoosing(Duration.ZERO))).isTrue();
    }

    @Test
    void aChosenStallMustBeOverAndCannotBeShortenedDuringIt() {
        ClubFixture club = stalledAfterChoosing(Duration.ofDays(1));
        club.must(FOUNDER, Payload.Configure.of(Setting.STALL, 0));
        club.skip(Duration.ofHours(23));
        assertThat(excludes(club)).isFalse();

        club.skip(Duration.ofHours(1));
        assertThat(excludes(club)).isTrue();

        LedgerState followed = new LedgerState(
                Genesis.of(club.spec()).state(),
                Amount.ZERO,
                Genesis.of(club.spec()).votes(club.spec()));
        for (Block block : club.chain().blocks()) {
            followed = new LedgerTransition(club.spec())
                    .followValidators(followed, block)
                    .orElseThrow();
        }
        assertThat(followed.votes().voters())
                .as("the validators that a client follows")
                .isEqualTo(club.chain().chain().votesInBlocks().voters());
    }
}
