package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.THIRD;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.keysOf;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;

/** Keys that members have moved their accounts to, and the keys that they have left. */
final class OtherKeysTest {

    private static final KeyPair PHONE = BlockFixture.key("phone");
    private static final KeyPair TABLET = BlockFixture.key("tablet");
    private static final Payload NOTE = new Payload.Notarisation(Hash.ZERO);
    private static final Payload PAYMENT = transfer(EVE, 1);
    private static final Request EXPENSE = new Request(
            FOUNDER.publicKey(), address(EVE), Amount.of(70), Purpose.of(Purpose.Kind.EXPENSE, ""), Schedule.ONCE, 0);
    private static final Payload VOTE =
            new Payload.Cosign(FOUNDER.publicKey(), new Payload.Answer(EXPENSE, Payload.Answer.Action.ACCEPT));

    private final ClubFixture club = new ClubFixture();

    private void move(KeyPair account, KeyPair key) {
        club.setKeys(account, Signers.of(key.publicKey()), Duration.ZERO);
    }

    private void moveAndUse(KeyPair account, KeyPair key) {
        move(account, key);
        assertThat(club.sendFor(account, NOTE, key)).isEmpty();
    }

    private void shareTreasury() {
        club.setKeys(FOUNDER, new Signers(2, keysOf(PHONE, CLEO)), Duration.ZERO);
    }

    private void admit(KeyPair key) {
        assertThat(club.decide(key, Optional.of(MemberRole.MEMBER), /* isNotice= */ false))
                .isEmpty();
    }

    @Test
    void theKeyOfARemovedMemberIsBarredUntilThatReturns() {
        moveAndUse(ANNA, PHONE);
        shareTreasury();
        club.must(PHONE, VOTE);
        assertThat(club.sendFor(ANNA, new PayloadV2.SetKeys(new AccountKeys(Signers.of(TABLET.publicKey()), 0)), PHONE))
                .as("moving on does not free the key")
                .isEmpty();

        club.remove(ANNA);

        assertThat(club.state().cosigners(EXPENSE)).isEmpty();
        assertThat(club.send(PHONE, VOTE)).contains(Fault.SIGNER_REMOVED);
        assertThat(club.sendFor(FOUNDER, PAYMENT, PHONE, CLEO)).contains(Fault.SIGNER_REMOVED);
        ClubFixture fork = club.fork().fork();
        assertThat(fork.state().isBarred(PHONE.publicKey(), FOUNDER.publicKey()))
                .isTrue();
        assertThat(fork.send(PHONE, VOTE)).as("a fork has the latest rules").contains(Fault.WRONG_SIGNERS);
        assertThat(fork.send(TABLET, VOTE)).contains(Fault.SIGNER_REMOVED);
        admit(ANNA);
        assertThat(club.sendFor(FOUNDER, PAYMENT, PHONE, CLEO)).isEmpty();
    }

    @Test
    void anAdministratorCanAdmitTheKeyAlone() {
        moveAndUse(ANNA, PHONE);
        shareTreasury();
        club.remove(ANNA);

        admit(PHONE);

        assertThat(club.sendFor(FOUNDER, PAYMENT, PHONE, CLEO)).isEmpty();
    }

    @Test
    void aLeavingMemberCannotGetTheKeyOfAnotherPersonBarred() {
        shareTreasury();
        move(ANNA, PHONE);
        club.remove(ANNA);
        assertThat(club.sendFor(FOUNDER, PAYMENT, PHONE, CLEO)).as("only named").isEmpty();

        admit(ANNA);
        moveAndUse(BEN, PHONE);
        assertThat(club.sendFor(ANNA, NOTE, PHONE)).isEmpty();
        club.remove(ANNA);
        assertThat(club.sendFor(FOUNDER, PAYMENT, PHONE, CLEO)).as("Ben's key").isEmpty();
    }

    @Test
    void aParentKeepsTheOwnAccountAndIsFreedByUsingIt() {
        moveAndUse(ANNA, PHONE);
        move(BEN, PHONE);
        shareTreasury();
        club.remove(ANNA);
        assertThat(club.state().isBarred(PHONE.publicKey(), BEN.publicKey())).isFalse();
        assertThat(club.send(PHONE, VOTE)).contains(Fault.SIGNER_REMOVED);

        assertThat(club.sendFor(BEN, NOTE, PHONE)).isEmpty();

        assertThat(club.send(PHONE, VOTE)).isEmpty();
        club.remove(BEN);
        assertThat(club.sendFor(FOUNDER, PAYMENT, PHONE, CLEO)).contains(Fault.SIGNER_REMOVED);
    }

    @Test
    void theTreasurerOutlivesTheFirstKeyOfAnAdoptedTreasury() {
        ClubFixture old = new ClubFixture(new RuleSet(2, THIRD.idleMillis()), 1);
        old.upgrade();
        old.setKeys(ANNA, Signers.of(PHONE.publicKey()), Duration.ZERO);
        old.must(FOUNDER, Payload.Configure.treasury(ANNA.publicKey()));
        assertThat(old.sendFor(ANNA, Payload.Configure.treasury(ANNA.publicKey()), PHONE))
                .isEmpty();

        old.remove(ANNA);

        assertThat(old.state().treasury()).contains(ANNA.publicKey());
        assertThat(old.sendFor(ANNA, NOTE, PHONE)).isEmpty();
    }

    @Test
    void aReplacedKeyUsesNoNonceOfItsFormerAccount() {
        shareTreasury();
        club.setKeys(ANNA, new Signers(2, keysOf(PHONE, CLEO)), Duration.ZERO);
        move(CLEO, TABLET);
        Request own = new Request(
                ANNA.publicKey(), address(EVE), Amount.of(1), Purpose.of(Purpose.Kind.PAYMENT, ""), Schedule.ONCE, 0);
        Payload vote = new Payload.Cosign(ANNA.publicKey(), new Payload.Answer(own, Payload.Answer.Action.ACCEPT));

        assertThat(club.send(CLEO, vote)).contains(Fault.WRONG_SIGNERS);
        assertThat(club.sendFor(ANNA, NOTE, PHONE, CLEO))
                .as("it can still sign, and so be replaced there")
                .isEmpty();
        assertThat(club.send(CLEO, VOTE)).as("the treasury goes on paying").isEmpty();
    }
}
