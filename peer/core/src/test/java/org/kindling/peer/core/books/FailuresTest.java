package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.state.StateTransition;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.mempool.Origin;
import org.kindling.peer.core.validation.KnownSignatures;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** The rule for failures, and their place in mempool and block. */
final class FailuresTest {
    private static final RuleSet FOURTH = new RuleSet(4, Duration.ofHours(1).toMillis());

    private ClubFixture club = new ClubFixture(FOURTH, 1);
    private final Mempool pool = new Mempool(club.spec(), Limits.standard().mempool());
    private final Transaction uncovered = club.signed(BEN, 0, transfer(ANNA, 30));

    @Test
    void aFailedPaymentMovesNothingAndIsNeverMade() {
        assertThat(club.send(failure(uncovered))).isEmpty();
        club.must(FOUNDER, transfer(BEN, 100));

        assertThat(club.send(uncovered)).contains(Fault.NONCE_USED);
        assertThat(club.shown(ANNA)).isZero();
    }

    @Test
    void onlyTheNextTransactionFailsAndOnlyIfItIsVoid() {
        club.limit(BEN, 30);

        assertThat(club.send(failure(uncovered))).contains(Fault.NOT_FAILED);
        assertThat(club.send(failure(club.signed(BEN, 1, transfer(ANNA, 31))))).contains(Fault.NONCE_TOO_FAR);
        club.remove(BEN);
        assertThat(club.send(failure(uncovered))).isEmpty();
    }

    @Test
    void aUsedMarkAndAnExpiryLetItFail() {
        Payload marked = ClubFixture.booking(ANNA, 1, Purpose.Kind.PAYMENT).onlyOnce(Hash.ZERO);
        club.must(FOUNDER, marked);

        assertThat(club.send(failure(club.signed(FOUNDER, 0, marked)))).isEmpty();
        assertThat(club.send(failure(expired(FOUNDER, transfer(ANNA, 1))))).isEmpty();
    }

    @Test
    void version3HasNoFailures() {
        club = new ClubFixture();

        assertThat(club.send(failure(club.signed(BEN, 0, transfer(ANNA, 30))))).contains(Fault.RULES_TOO_OLD);
    }

    @Test
    void aFormerKeyUsesUpNoNonce() {
        club.setKeys(BEN, Signers.of(BlockFixture.key("new").publicKey()), Duration.ZERO);

        assertThat(List.of(transfer(ANNA, 30), declining(BEN)))
                .allSatisfy(payload -> assertThat(club.send(failure(club.signed(BEN, 0, payload))))
                        .contains(Fault.WRONG_SIGNERS));
    }

    @Test
    void aRemovedSignerUsesUpNoNonceAndThePresentOneEndsItsPaymentForGood() {
        Signers both = new Signers(1, ClubFixture.keysOf(ANNA, CLEO));
        club.setKeys(BEN, both, Duration.ZERO);
        TransactionBody body = new TransactionBody(
                club.spec().id(),
                club.spec().rulesId(),
                BEN.publicKey(),
                nonce(BEN),
                Amount.ZERO,
                Height.of(1_000),
                transfer(ANNA, 30),
                Optional.of(both));
        Transaction annas = new PartlySigned(body, List.of()).signedBy(ANNA).complete();
        club.remove(ANNA);

        assertThat(club.send(failure(annas))).contains(Fault.SIGNER_REMOVED);
        assertThat(club.sendFor(BEN, KeyActs.NOTE, CLEO)).isEmpty();
        assertThat(club.send(annas)).contains(Fault.NONCE_USED);
    }

    @Test
    void theVoteOfOneSignerFailsButNotAPaymentThatItSignsAlone() {
        club.setKeys(FOUNDER, new Signers(2, ClubFixture.keysOf(FOUNDER, CLEO)), Duration.ZERO);

        assertThat(club.send(failure(club.signed(FOUNDER, 0, declining(FOUNDER)))))
                .isEmpty();
        assertThat(club.send(failure(club.signed(FOUNDER, 0, transfer(ANNA, 1)))))
                .contains(Fault.WRONG_SIGNERS);
    }

    @Test
    void theActOfAnAdministratorFailsAlthoughOthersSignForItsAccount() {
        club.setKeys(FOUNDER, new Signers(2, ClubFixture.keysOf(ANNA, CLEO)), Duration.ZERO);
        Payload ofAStranger = new PayloadV2.Rename(BlockFixture.key("stranger").publicKey(), "Dora");

        assertThat(club.send(failure(club.signed(FOUNDER, 0, ofAStranger)))).isEmpty();
        assertThat(club.send(failure(club.signed(FOUNDER, 0, transfer(ANNA, 1)))))
                .contains(Fault.WRONG_SIGNERS);
    }

    @Test
    void failuresCountAgainstTheQuota() {
        club = new ClubFixture(new RuleSet(4, 0, 100_000), 1);
        Payload large = new Payload.Inscription(Bytes.wrap(new byte[Payload.Inscription.BYTES_MAX]));

        assertThat(club.send(failure(expired(BEN, large)))).isEmpty();
        assertThat(club.send(failure(expired(BEN, large)))).contains(Fault.QUOTA_USED_UP);
    }

    @Test
    void whereThereAreFeesOnlyMembersFailForFree() {
        NetworkSpec free = club.spec();
        NetworkSpec spec = new NetworkSpec(
                        "fees",
                        free.genesisTimeMillis(),
                        "kd",
                        free.rulesId(),
                        free.rules(),
                        Amount.ZERO,
                        Amount.of(1),
                        free.allocations(),
                        free.voting())
                .with(free.membership())
                .with(FOURTH);
        KeyPair stranger = BlockFixture.key("stranger");

        assertThat(faultWithFees(spec, BEN, /* paysFee= */ false)).isEmpty();
        assertThat(faultWithFees(spec, stranger, /* paysFee= */ false)).contains(Fault.FEE_TOO_LOW);
        assertThat(faultWithFees(spec, stranger, /* paysFee= */ true)).contains(Fault.BALANCE_TOO_LOW);
        club.must(FOUNDER, transfer(stranger, 1));
        assertThat(faultWithFees(spec, stranger, /* paysFee= */ true)).isEmpty();
    }

    private Optional<Fault> faultWithFees(NetworkSpec spec, KeyPair sender, boolean paysFee) {
        Transaction failure = new TransactionBody(
                        spec.id(),
                        spec.rulesId(),
                        sender.publicKey(),
                        nonce(sender),
                        Amount.of(1),
                        next(),
                        transfer(ANNA, 30))
                .sign(sender)
                .failure(paysFee)
                .orElseThrow();
        return new StateTransition(spec).apply(club.state(), next(), address(ANNA), List.of(failure))
                        instanceof StateTransition.Result.Refused refused
                ? Optional.of(refused.fault())
                : Optional.empty();
    }

    @Test
    void theBodyOfAFailureIsNotSignedWithoutItsTransaction() {
        Transaction failure = failure(uncovered);
        Transaction stripped = new Transaction(failure.body(), failure.signature());
        Transaction forged =
                failure(new Transaction(club.signed(BEN, 0, transfer(ANNA, 31)).body(), uncovered.signature()));
        KnownSignatures known = new KnownSignatures(8);
        known.addChecked(List.of(failure));

        assertThat(List.of(failure, stripped, forged, failure.body().sign(BEN)))
                .filteredOn(each -> each.isTrulySigned(SignatureRule.best()))
                .containsExactly(failure);
        assertThat(known.unknown(List.of(stripped))).hasSize(1);
    }

    @Test
    void noPaymentFailsInTheBlockThatBringsItsFunds() {
        Transaction income = club.signed(FOUNDER, 0, transfer(BEN, 100));
        assertThat(add(failure(uncovered))).isEmpty();
        add(income);

        assertThat(pool.select(club.state(), next(), 100_000, 1)).containsExactly(income);
    }

    @Test
    void aRefusedPaymentThatWasKeptDisplacesNoGoodOne() {
        club.limit(BEN, 10);
        Transaction good = club.signed(BEN, 0, transfer(ANNA, 10));

        assertThat(pool.submittable(failure(uncovered), club.state(), next()).refusal())
                .contains(Fault.NOT_FAILED);
        assertThat(add(failure(uncovered))).isEmpty();
        assertThat(add(good)).isEmpty();
        assertThat(add(failure(uncovered))).contains(Fault.CONFLICTING_TRANSACTION);
    }

    @Test
    void aFullBlockKeepsRoomForAFailure() {
        Transaction failure = failure(uncovered);
        add(failure);
        for (int ahead = 0; ahead < 20; ahead++) {
            add(club.signed(FOUNDER, ahead, transfer(ANNA, 1)));
        }

        assertThat(pool.select(club.state(), next(), 1_500, 1))
                .hasSizeBetween(2, 19)
                .endsWith(failure);
    }

    private static Payload declining(KeyPair account) {
        return new Payload.Cosign(
                account.publicKey(), new Payload.Answer(ClubFixture.dues(account), Payload.Answer.Action.DECLINE));
    }

    private static Transaction failure(Transaction transaction) {
        return transaction.failure(/* paysFee= */ false).orElseThrow();
    }

    private Transaction expired(KeyPair sender, Payload payload) {
        return new TransactionBody(
                        club.spec().id(),
                        club.spec().rulesId(),
                        sender.publicKey(),
                        nonce(sender),
                        Amount.ZERO,
                        Height.of(1),
                        payload)
                .sign(sender);
    }

    private long nonce(KeyPair sender) {
        return club.state().account(address(sender)).nonce();
    }

    private Optional<Fault> add(Transaction transaction) {
        return pool.readmit(transaction, Origin.UNKNOWN, club.state(), next()).refusal();
    }

    private Height next() {
        return club.chain().chain().height().next();
    }
}
