package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.state.StateTransition;
import org.kindling.peer.core.chain.trie.Masks;
import org.kindling.peer.core.chain.trie.Salts;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Blinding;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Transaction;

final class MaskedClubTest {
    private static final RuleSet FOURTH = new RuleSet(4, ClubFixture.THIRD.idleMillis());

    private final ClubFixture club = new ClubFixture();

    @BeforeEach
    void hideDebts() {
        club.must(FOUNDER, Payload.Configure.of(Setting.PRIVATE_DEBTS, 1));
    }

    private boolean isMasked() {
        StateChanges plain = new StateChanges(StateTrie.EMPTY);
        club.state().forEach(plain::put);
        assertThat(plain.applied().maskedFor(club.spec()))
                .as("the state, built anew")
                .isEqualTo(club.state());
        return !plain.applied().equals(club.state());
    }

    @Test
    void masksBeginWithTheUpgradeAndEndWithTheSetting() {
        assertThat(isMasked()).isFalse();

        club.upgrade(FOURTH);
        assertThat(isMasked()).isTrue();

        club.must(FOUNDER, Payload.Configure.of(Setting.PRIVATE_DEBTS, 0));
        assertThat(isMasked()).isFalse();
    }

    @Test
    void aRequestAndItsTwinAreAskedOnlyOnceAlsoInAFork() {
        assertThat(club.state().blinding()).isEqualTo(Blinding.NONE);
        club.upgrade(FOURTH);
        Blinding key = club.state().blinding();
        assertThat(key.twin(dues(3)).serial()).isNotIn(0L, key.twin(dues(17)).serial());
        club.must(FOUNDER, ask(dues(3)));
        club.must(FOUNDER, ask(key.twin(dues(17))));

        for (ClubFixture ledger : List.of(club, club.fork())) {
            assertThat(ledger.send(FOUNDER, ask(key.twin(dues(3))))).contains(Fault.ALREADY_BOOKED);
            assertThat(ledger.send(FOUNDER, ask(dues(17)))).contains(Fault.ALREADY_BOOKED);
        }
    }

    @Test
    void theTwinIsThatOfTheSpecification() {
        Request request = new Request(
                new PublicKey(Hash.ZERO.bytes()),
                new Address(Hash.ZERO.bytes().slice(0, Address.SIZE)),
                Amount.of(3),
                dues(3).purpose(),
                Schedule.ONCE,
                1);

        assertThat(new Blinding(1, 2).twin(request).serial()).isEqualTo(7_768_775_172_207_067L);
    }

    private static Request dues(long units) {
        return new Request(
                ANNA.publicKey(),
                address(FOUNDER),
                Amount.of(units),
                Purpose.of(Purpose.Kind.DUES, ""),
                Schedule.ONCE,
                0);
    }

    private static Payload ask(Request terms) {
        return new Payload.Ask(
                List.of(new Payload.Ask.Share(terms.payer(), terms.amount())),
                terms.purpose(),
                terms.schedule(),
                terms.serial());
    }

    @Test
    void aChildIsNotMasked() {
        club.upgrade(FOURTH);

        assertThat(Masks.applyTo(club.state().with(EntryKind.CHILD.at(), new Account(Amount.ZERO, 1))))
                .isFalse();
    }

    @Test
    void aSaltHasNoEffectAndIsValidOnlyBehindItsTransactionOnAMaskedState() {
        StateTrie plain = club.state();
        club.upgrade(FOURTH);
        StateTrie masked = club.state();
        Transaction payment = club.signed(FOUNDER, 0, transfer(ANNA, 1));
        Transaction other = club.signed(FOUNDER, 0, transfer(ANNA, 2));
        club.chain().order(payment);

        Transaction salt = club.grow().transactions().get(1);

        assertThat(after(masked, payment, salt)).isPresent().isEqualTo(after(masked, payment));
        assertThat(List.of(
                        after(plain, payment, salt),
                        after(masked, salt, payment),
                        after(masked, other, salt),
                        after(masked, payment, salt, salt)))
                .containsOnly(Optional.empty());
    }

    private Optional<StateTrie> after(StateTrie state, Transaction... transactions) {
        return new StateTransition(club.spec()).apply(state, Height.of(9), address(ANNA), List.of(transactions))
                        instanceof StateTransition.Result.Moved moved
                ? Optional.of(moved.state())
                : Optional.empty();
    }

    @Test
    void saltsFitAFullBlockAndNeedNotBeFetched() {
        club.upgrade(FOURTH);
        Salts salts = club.state().salts().orElseThrow();
        Transaction payment = club.signed(FOUNDER, 0, transfer(ANNA, 1));

        List<Transaction> full = salts.addTo(Collections.nCopies(Block.TRANSACTIONS_MAX, payment));

        assertThat(full).hasSize(Block.TRANSACTIONS_MAX);
        assertThat(full.stream()
                        .filter(Payloads::isSalt)
                        .mapToInt(salt -> salt.sizeBytes() + /* the longest rules id */ 4)
                        .sum())
                .isLessThanOrEqualTo(Salts.BYTES_MAX);
        long wanted = full.get(1).shortId();
        assertThat(salts.completing(
                                List.of(payment.shortId(), wanted),
                                id -> Optional.of(payment).filter(any -> id != wanted))
                        .apply(wanted))
                .contains(full.get(1));
    }
}
