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
import static org.kindling.peer.core.books.ClubFixture.keysOf;
import static org.kindling.peer.core.books.KeyActs.FOURTH;
import static org.kindling.peer.core.books.KeyActs.NOTE;
import static org.kindling.peer.core.books.KeyActs.PHONE;
import static org.kindling.peer.core.books.KeyActs.TABLET;
import static org.kindling.peer.core.books.KeyActs.join;
import static org.kindling.peer.core.books.KeyActs.keys;
import static org.kindling.peer.core.books.KeyActs.limit;
import static org.kindling.peer.core.books.KeyActs.role;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.entry.ChildAccount;
import org.kindling.peer.core.chain.entry.PresentKeys;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.state.RuleChangeRules;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.proof.AccountPath;

/** A replaced key has no role and no place. */
final class FormerKeysTest {
    private static final Optional<MemberRole> ADMIN = Optional.of(MemberRole.ADMIN);
    private static final Optional<MemberRole> MEMBER = Optional.of(MemberRole.MEMBER);
    private static final Request EXPENSE = new Request(
            FOUNDER.publicKey(), address(EVE), Amount.of(70), Purpose.of(Purpose.Kind.EXPENSE, ""), Schedule.ONCE, 0);
    private static final Payload VOTE =
            new Payload.Cosign(FOUNDER.publicKey(), new Payload.Answer(EXPENSE, Payload.Answer.Action.ACCEPT));

    private final ClubFixture club = new ClubFixture(FOURTH, 1);

    @Test
    void aReplacedAdministratorDecidesNothingAndLeavesWithoutNotice() {
        Recovery.Content lost = new Recovery.Content(
                club.spec().id(),
                club.spec().rulesId(),
                club.chain().chain().votesInBlocks().finalised(),
                keysOf(VALIDATORS.get(1)));

        club.must(EVE, keys(1, PHONE));

        assertThat(club.send(EVE, limit(9))).contains(Fault.KEY_REPLACED);
        assertThat(club.send(EVE, role(club, BEN, ADMIN, FOUNDER)))
                .as("with her nonce")
                .contains(Fault.KEY_REPLACED);
        assertThat(club.send(BEN, role(club, BEN, ADMIN, EVE))).contains(Fault.APPROVALS_MISSING);
        assertThat(club.send(TABLET, join(club, TABLET, EVE))).contains(Fault.APPROVALS_MISSING);
        assertThat(club.send(BEN, new Payload.GoOn(new Recovery(lost, List.of(lost.sign(EVE))))))
                .contains(Fault.KEY_REPLACED);
        club.must(FOUNDER, role(club, EVE, MEMBER, FOUNDER));
        assertThat(club.send(FOUNDER, role(club, EVE, ADMIN, FOUNDER))).contains(Fault.KEY_REPLACED);
    }

    @Test
    void anEarlierVoteOfAReplacedAdministratorDoesNotCount() {
        ClubFixture two = new ClubFixture(FOURTH, 2);
        Payload stall = Payload.Configure.of(Setting.STALL, 60_000);
        two.must(EVE, limit(9));
        two.must(EVE, stall);
        Payload erase = new FileRecord.Change(FileRecord.Change.Kind.ERASE, List.of(Hash.ZERO)).inscription();
        two.must(EVE, erase);
        two.must(EVE, role(two, PHONE, ADMIN, EVE, FOUNDER));

        two.must(EVE, keys(1, PHONE));
        two.must(FOUNDER, limit(9));

        assertThat(two.state().creditLimit(BEN.publicKey())).isZero();
        assertThat(two.send(FOUNDER, stall)).contains(Fault.KEY_REPLACED);
        assertThat(two.send(FOUNDER, erase)).contains(Fault.KEY_REPLACED);
        two.must(PHONE, role(two, EVE, MEMBER, PHONE, FOUNDER));
        two.must(FOUNDER, erase);
        two.must(FOUNDER, stall);
    }

    @Test
    void theRoleOfALaterKeyEndsWithThatKey() {
        club.must(EVE, role(club, PHONE, ADMIN, EVE));
        club.must(EVE, keys(1, PHONE));
        club.must(PHONE, limit(1));
        assertThat(club.state().creditLimit(PHONE.publicKey()))
                .as("a second line of credit")
                .isZero();
        club.limit(PHONE, 1);

        assertThat(club.sendFor(EVE, keys(1, TABLET), PHONE)).isEmpty();

        assertThat(club.send(PHONE, limit(2))).contains(Fault.KEY_REPLACED);
        assertThat(club.send(PHONE, ClubFixture.transfer(BEN, 1)))
                .as("on its credit as a member")
                .contains(Fault.BALANCE_TOO_LOW);
        assertThat(club.send(PHONE, new Payload.Inscription(Hash.ZERO.bytes()))).contains(Fault.KEY_REPLACED);
    }

    @Test
    void aRoleEndsWhenARecoveryFallsDueAndTheLastAdministratorStays() {
        club.must(EVE, keys(1, EVE));
        assertThat(club.recover(EVE, PHONE)).isEmpty();
        club.must(EVE, limit(1));
        assertThat(club.send(FOUNDER, role(club, FOUNDER, MEMBER, FOUNDER))).contains(Fault.ADMINS_TOO_FEW);

        club.grow(10);

        assertThat(club.send(EVE, limit(2))).contains(Fault.KEY_REPLACED);
        assertThat(club.send(FOUNDER, role(club, FOUNDER, MEMBER, FOUNDER))).contains(Fault.ADMINS_TOO_FEW);
    }

    @Test
    void neitherTheLastAdministratorNorAValidatorReplacesItsKey() {
        club.must(FOUNDER, role(club, FOUNDER, MEMBER, FOUNDER));
        club.must(EVE, keys(1, EVE));
        club.must(EVE, role(club, BEN, Optional.of(MemberRole.VALIDATOR), EVE));

        assertThat(club.send(EVE, keys(1, PHONE))).contains(Fault.ADMINS_TOO_FEW);
        assertThat(club.recover(EVE, PHONE)).contains(Fault.ADMINS_TOO_FEW);
        assertThat(club.send(VALIDATORS.get(0), keys(1, PHONE))).contains(Fault.KEY_VALIDATES);
        assertThat(club.send(BEN, keys(1, PHONE))).as("only awaited").isEmpty();
        assertThat(club.send(BEN, new PayloadV2.Ready())).contains(Fault.KEY_REPLACED);
    }

    @Test
    void theFounderAdministersUntilTheHandover() {
        club.must(FOUNDER, keys(1, ANNA));
        club.must(FOUNDER, limit(1));

        club.must(FOUNDER, role(club, FOUNDER, MEMBER, FOUNDER));

        assertThat(club.send(FOUNDER, role(club, BEN, ADMIN, EVE)))
                .as("with the treasury's nonce")
                .contains(Fault.KEY_REPLACED);
    }

    @Test
    void aPlaceFollowsEachChangeOfKeysAndEndsWithTheMember() {
        club.must(FOUNDER, keys(2, ANNA, BEN, CLEO));
        club.must(ANNA, VOTE);

        club.must(ANNA, keys(1, PHONE));

        assertThat(club.state().cosigners(EXPENSE)).isEmpty();
        assertThat(club.send(ANNA, VOTE)).contains(Fault.KEY_REPLACED);
        assertThat(club.sendFor(ANNA, NOTE, PHONE)).isEmpty();
        assertThat(club.sendFor(FOUNDER, keys(2, PHONE, BEN, CLEO), PHONE, BEN)).isEmpty();
        assertThat(club.sendFor(FOUNDER, keys(2, ANNA, PHONE), PHONE, BEN)).contains(Fault.KEY_REPLACED);
        assertThat(club.sendFor(ANNA, keys(1, TABLET), PHONE)).isEmpty();
        assertThat(club.send(PHONE, VOTE)).contains(Fault.WRONG_SIGNERS);
        assertThat(club.fork().send(TABLET, VOTE)).isEmpty();
        club.remove(ANNA);
        assertThat(club.send(TABLET, VOTE)).contains(Fault.SIGNER_REMOVED);
    }

    @Test
    void namingASignerAgainKeepsItsPlaceWithItsMember() {
        club.must(FOUNDER, keys(1, ANNA));
        club.must(ANNA, keys(1, PHONE));

        assertThat(club.sendFor(FOUNDER, keys(1, PHONE, BEN), PHONE)).isEmpty();
        club.remove(ANNA);

        assertThat(club.sendFor(FOUNDER, NOTE, PHONE)).contains(Fault.SIGNER_REMOVED);
    }

    @Test
    void aPlaceIsVacantWhileItsAccountHasSeveralKeysOrThatOfAnotherSigner() {
        club.must(CLEO, keys(2, ANNA, BEN));

        club.must(ANNA, keys(1, PHONE, TABLET));

        assertThat(club.sendFor(CLEO, NOTE, ANNA, BEN)).contains(Fault.KEY_REPLACED);
        assertThat(club.sendFor(ANNA, keys(1, BEN), PHONE)).isEmpty();
        assertThat(club.sendFor(CLEO, NOTE, ANNA, BEN)).contains(Fault.KEY_REPLACED);
        assertThat(club.sendFor(ANNA, keys(1, PHONE), BEN)).isEmpty();
        assertThat(club.sendFor(CLEO, NOTE, PHONE, BEN)).isEmpty();
    }

    @Test
    void namingAKeyTakesNeitherItsPlaceNorAParentsOwnAccount() {
        club.must(FOUNDER, keys(1, TABLET));
        club.must(CLEO, keys(1, TABLET));
        club.must(ANNA, keys(1, PHONE));
        club.must(BEN, keys(1, PHONE));

        assertThat(club.recover(CLEO, CLEO)).isEmpty();
        assertThat(club.sendFor(BEN, keys(1, BEN), PHONE)).isEmpty();
        club.grow(10);

        assertThat(club.sendFor(FOUNDER, NOTE, TABLET)).isEmpty();
        assertThat(club.sendFor(ANNA, NOTE, PHONE)).isEmpty();
    }

    @Test
    void aRemovedSignerOfASharedAccountCanOnlyObject() {
        club.must(CLEO, keys(1, ANNA, BEN));

        club.remove(ANNA);
        assertThat(club.recover(CLEO, EVE)).isEmpty();

        assertThat(club.sendFor(CLEO, keys(1, ANNA), ANNA)).contains(Fault.SIGNER_REMOVED);
        assertThat(club.sendFor(CLEO, keys(1, ANNA, BEN), ANNA)).isEmpty();
    }

    @Test
    void anExitIsSignedByThePresentKeysOnceTheParentKnowsThem() {
        club.must(CLEO, keys(1, ANNA));
        club.must(ANNA, keys(1, PHONE));
        StateTrie child = club.state();
        List<Address> entries = ChildAccount.entries(child, CLEO.publicKey());
        Function<Address, Optional<AccountPath>> paths = address -> Optional.of(address)
                .filter(entries::contains)
                .map(entry -> child.proof(entry).pathOf(entry));

        Stream<Signers> signers = Stream.of(THIRD, FOURTH)
                .map(rules -> ChildAccount.proven(
                                paths, child.root(), CLEO.publicKey(), Preview.under(rules.version(), child))
                        .flatMap(ChildAccount::keys)
                        .orElseThrow());

        assertThat(signers).containsExactly(Signers.of(ANNA.publicKey()), Signers.of(PHONE.publicKey()));
    }

    @Test
    void anUpgradeEndsThePowerOfKeysThatWereReplacedBeforeAndNeedsAnotherAdministrator() {
        ClubFixture old = new ClubFixture(THIRD, 1);
        old.must(FOUNDER, keys(1, EVE));
        old.must(EVE, keys(1, PHONE));
        old.must(EVE, limit(1));
        old.must(ANNA, keys(1, BEN));
        old.must(BEN, keys(1, ANNA));
        RuleChange.Content upgrade = new RuleChange.Content(old.spec().id(), 0, FOURTH, Height.GENESIS);

        StateView after = Preview.under(FOURTH.version(), old.state());

        assertThat(after.isAdmin(EVE.publicKey())).isFalse();
        assertThat(after.keys(address(FOUNDER)).orElseThrow().keys().signers().keys())
                .isEqualTo(keysOf(PHONE));
        assertThat(PresentKeys.unable(after, ANNA.publicKey()))
                .as("after an exchange of keys")
                .isEmpty();
        assertThat(List.of(EVE, FOUNDER))
                .filteredOn(admin -> new RuleChangeRules(old.spec())
                        .isApproved(
                                new RuleChange(upgrade, List.of(upgrade.approve(admin, 1)), List.of()),
                                old.chain().chain().ledgerState()))
                .containsExactly(FOUNDER);
    }

    @Test
    void aFirstKeyNamesAMemberWhoseLaterKeyHasNeverSigned() {
        club.must(ANNA, keys(1, PHONE));
        club.must(FOUNDER, keys(1, ANNA, BEN));
        assertThat(club.signersOf(FOUNDER).keys()).isEqualTo(keysOf(PHONE, BEN));

        assertThat(club.recover(ANNA, TABLET)).isEmpty();
        assertThat(club.send(CLEO, keys(1, ANNA))).as("during a recovery").contains(Fault.KEY_REPLACED);
        club.grow(10);
        club.remove(ANNA);

        assertThat(club.signersOf(FOUNDER).keys()).isEqualTo(keysOf(TABLET, BEN));
        assertThat(club.sendFor(FOUNDER, NOTE, TABLET)).contains(Fault.SIGNER_REMOVED);
    }

    @Test
    void aRemovedKeyThatAnAccountNeedsSignsOnlyAfterItsReadmissionOrForAnExit() {
        club.must(ANNA, keys(1, PHONE));
        club.must(CLEO, keys(2, PHONE, BEN));
        club.must(EVE, role(club, PHONE, ADMIN, EVE));

        club.must(PHONE, role(club, PHONE, Optional.empty(), PHONE));

        assertThat(club.sendFor(ANNA, NOTE, PHONE)).contains(Fault.SIGNER_REMOVED);
        assertThat(club.sendFor(CLEO, keys(1, PHONE), PHONE, BEN)).contains(Fault.SIGNER_REMOVED);
        assertThat(ChildAccount.in(club.state(), CLEO.publicKey()).barred()).isEmpty();
        club.must(EVE, role(club, PHONE, MEMBER, EVE));

        assertThat(club.sendFor(ANNA, NOTE, PHONE)).isEmpty();
        assertThat(club.sendFor(CLEO, keys(1, BEN), PHONE, BEN)).isEmpty();
        assertThat(club.sendFor(ANNA, keys(1, TABLET), PHONE)).isEmpty();
    }

    @Test
    void theRemovalOfAnAccountBringsNoBarredKeyBack() {
        club.must(ANNA, keys(1, PHONE));
        assertThat(club.sendFor(ANNA, keys(1, ANNA, PHONE, BEN, TABLET), PHONE)).isEmpty();
        club.remove(BEN);
        club.remove(TABLET);

        club.remove(ANNA);

        assertThat(club.sendFor(ANNA, NOTE, BEN)).contains(Fault.SIGNER_REMOVED);
        assertThat(club.sendFor(ANNA, NOTE, TABLET)).contains(Fault.SIGNER_REMOVED);
        assertThat(PresentKeys.unable(club.state(), ANNA.publicKey())).isEqualTo(keysOf(BEN, TABLET));
        assertThat(PresentKeys.unable(club.fork().state(), ANNA.publicKey())).isEqualTo(keysOf(BEN, TABLET));
        assertThat(ChildAccount.in(club.state(), ANNA.publicKey()).barred()).isEqualTo(keysOf(BEN, TABLET));
        assertThat(PresentKeys.unable(Preview.under(THIRD.version(), club.state()), ANNA.publicKey()))
                .isEmpty();
    }

    @Test
    void aForkOfVersionThreeKeepsASignerOfTheTreasuryBarred() {
        ClubFixture old = new ClubFixture(THIRD, 1);
        old.must(FOUNDER, keys(1, FOUNDER, TABLET));

        old.remove(TABLET);

        for (ClubFixture each : List.of(old, old.fork(), old.fork().fork())) {
            assertThat(each.sendFor(FOUNDER, ClubFixture.transfer(ANNA, 1), TABLET))
                    .contains(Fault.SIGNER_REMOVED);
        }
    }

    @Test
    void aLaterKeyIsLinkedAlsoAfterADemotionOrAFork() {
        club.must(ANNA, keys(1, PHONE));
        club.must(EVE, role(club, PHONE, ADMIN, EVE));
        club.must(FOUNDER, keys(1, PHONE));
        ClubFixture forked = club.fork().fork();
        club.must(PHONE, role(club, PHONE, MEMBER, PHONE));

        for (ClubFixture each : List.of(forked, club.fork(), club)) {
            assertThat(each.sendFor(ANNA, keys(1, TABLET), PHONE)).isEmpty();
            assertThat(each.signersOf(FOUNDER).keys()).isEqualTo(keysOf(TABLET));
        }
    }

    @Test
    void anotherMemberWithoutANameKeepsItsKeyAndItsPlace() {
        club.must(EVE, role(club, PHONE, MEMBER, EVE));
        club.must(FOUNDER, keys(1, PHONE));
        club.must(ANNA, keys(1, PHONE));

        for (ClubFixture each : List.of(club.fork(), club)) {
            assertThat(each.sendFor(ANNA, keys(1, TABLET), PHONE)).isEmpty();
            assertThat(each.signersOf(FOUNDER).keys()).isEqualTo(keysOf(PHONE));
        }
    }
}
