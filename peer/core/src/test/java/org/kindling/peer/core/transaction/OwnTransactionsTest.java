package org.kindling.peer.core.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.ALICE;
import static org.kindling.peer.core.chain.BlockFixture.BOB;
import static org.kindling.peer.core.chain.BlockFixture.CAROL;
import static org.kindling.peer.core.chain.BlockFixture.address;
import static org.kindling.peer.core.chain.BlockFixture.pay;
import static org.kindling.peer.core.mempool.ClubFixture.ADMIN;
import static org.kindling.peer.core.mempool.ClubFixture.DEPUTY;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.DropReason;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.DroppedTransaction;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.peer.core.mempool.ClubFixture;
import org.kindling.peer.core.rules.KnownVersion;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MembershipRules.Access;
import org.kindling.protocol.message.Message;

/** Payments are in a network without validators, where {@link FinalHeight#DEPTH} is final; the rest in a club. */
final class OwnTransactionsTest {
    private final ClubFixture club = ClubFixture.voting(Access.COMMUNITY);
    private final Transaction ours = pay(ALICE, 0, BOB, 5);
    private final Transaction rival = pay(ALICE, 0, CAROL, 5);
    private final DropReason nonceUsed =
            new DropReason(Fault.NONCE_USED, 0, ours.body().expiry());

    private final Map<Hash, Block> archive = new LinkedHashMap<>();
    private BlockFixture ledger;
    private NetworkSpec spec;
    private StakeChainFixture validator;
    private PeerFixture one;
    private LinkId link;
    private Block head;

    @Test
    void aPaymentIsDroppedOnlyWhenTheOtherUseOfItsNonceIsFinal() {
        start(BlockFixture.SPEC);
        submit(ours);

        grow(rival);
        growEmpty(FinalHeight.DEPTH - 1);
        assertThat(view().dropReason(ours.id())).isEmpty();
        assertThat(view().delay(ours).obstacle()).contains(Fault.NONCE_USED);
        grow();

        assertThat(view().waiting(ours.id())).isEmpty();
        assertThat(view().dropped(ours.id())).contains("nonce 0 of its sender was used by another transaction");
        assertThat(one.facts()).contains(new Fact.SubmissionDropped(ours.id(), nonceUsed));
        restart();
        assertThat(view().dropReason(ours.id())).contains(nonceUsed);
    }

    @Test
    void anIncludedPaymentIsNeverDropped() {
        start(BlockFixture.SPEC);
        submit(ours);
        grow(ours);

        restart();
        growEmpty(FinalHeight.DEPTH + 1);

        assertThat(view().dropped(ours.id())).isEmpty();
        assertThat(view().waiting(ours.id())).isEmpty();
    }

    @Test
    void aPaymentThatIsVoidOnAnAbandonedBranchReturnsAlsoAfterARestart() {
        start(BlockFixture.SPEC);
        Transaction income = pay(BOB, 0, ALICE, 900_000);
        Transaction spending = pay(ALICE, 0, CAROL, 1_500_000);
        submit(ours);
        grow(income, spending);
        restart();
        assertThat(view().delay(ours).isVoid()).isTrue();

        reorganise(pay(BOB, 0, CAROL, 1));

        assertThat(view().mempool(9)).containsExactly(ours);
    }

    @Test
    void everyPaymentOfALongBranchThatIsAbandonedAfterARestartIsIncludedAgain() {
        start(BlockFixture.SPEC);
        List<Transaction> all = IntStream.range(0, 300)
                .mapToObj(nonce -> pay(ALICE, nonce, BOB, 1))
                .toList();
        for (int from = 0; from < all.size(); from += 60) {
            all.subList(from, from + 60).forEach(this::submit);
            grow(all.subList(from, from + 60).toArray(Transaction[]::new));
        }
        restart();

        reorganise();

        assertThat(all).allMatch(payment -> view().waiting(payment.id()).isPresent());
        assertThat(view().nextNonce(address(ALICE))).isEqualTo(all.size());
        while (view().mempoolSize() > 0) {
            grow(view().waitingOf(address(ALICE)).toArray(Transaction[]::new));
        }
        assertThat(view().account(address(ALICE)).nonce()).isEqualTo(all.size());
        assertThat(one.facts()).noneMatch(Fact.SubmissionDropped.class::isInstance);
    }

    @Test
    void aPaymentOfAnAbandonedBlockThatFoundNoRoomIsRequestedWhenAnnounced() {
        start(BlockFixture.SPEC);
        Transaction[] all = IntStream.range(0, 130)
                .mapToObj(nonce -> pay(ALICE, nonce, BOB, 1))
                .toArray(Transaction[]::new);
        grow(all);
        reorganise();
        one.pass(1_000);

        one.hear(link, new Message.IHave(List.of(all[128].id(), all[129].id())));

        assertThat(one.sent(link)).contains(new Message.IWant(List.of(all[128].id(), all[129].id())));
    }

    @Test
    void aRecordWaitsForTheAdmissionOfItsSenderThatWasAbandonedWithIt() {
        start(club.spec());
        Transaction admission = club.admit(ADMIN, 0, ALICE, 0);
        Transaction record = club.record(ALICE, 0, 10);
        grow(admission);
        submit(record);

        reorganise();
        growFinal(4);
        grow(admission);

        assertThat(view().mempool(9)).containsExactly(record);
    }

    @Test
    void theRecordOfARemovedMemberIsDroppedAndStaysSoAfterItsReturn() {
        start(club.spec());
        one = PeerFixture.inNewNetwork(club.spec()).started();
        link = one.linked(1);
        Transaction record = club.record(ALICE, 0, 10);
        grow(club.admit(ADMIN, 0, ALICE, 0));
        submit(record);
        grow(club.revoke(ADMIN, 1, ALICE, 1));

        growFinal(35);
        grow(club.admit(ADMIN, 2, ALICE, 2));
        restart();

        assertThat(view().dropReason(record.id()).map(DropReason::fault)).contains(Fault.NOT_A_MEMBER);
        assertThat(view().mempoolSize()).isZero();
        submit(record);
        restart();
        assertThat(view().mempool(9)).as("after it was submitted again").containsExactly(record);
    }

    @Test
    void aDecisionInAnAbandonedBlockIsReported() {
        start(club.spec());
        Transaction decision = club.admit(ADMIN, 0, ALICE, 0);
        submit(decision);
        grow(decision);

        reorganise();

        assertThat(one.facts()).contains(new Fact.DecisionReverted(decision.id(), ALICE.publicKey(), Optional.empty()));
        assertThat(view().delay(decision).revertedFrom()).contains(Height.of(1));
        assertThat(view().waitingDecisions()).containsExactly(decision);
    }

    @Test
    void aDecisionThatAnotherMakesVoidIsReportedAndTheNextOneNamesTheGap() {
        start(club.spec());
        Transaction overtaken = club.admit(ADMIN, 0, ALICE, 0);
        Transaction behind = club.admit(ADMIN, 1, BOB, 0);
        submit(overtaken);
        submit(behind);

        grow(club.revoke(DEPUTY, 0, ALICE, 0));

        assertThat(one.facts())
                .contains(new Fact.DecisionReverted(
                        overtaken.id(), ALICE.publicKey(), Optional.of(Fault.MEMBER_CHANGED_SINCE)));
        assertThat(view().delay(behind).missingNonce()).hasValue(0);
        assertThat(view().nextNonce(address(ADMIN))).isZero();
        grow(club.admit(ADMIN, 0, CAROL, 0), behind);
        assertThat(view().dropReason(overtaken.id())).isEmpty();
        growFinal(4);
        assertThat(view().dropReason(overtaken.id()).map(DropReason::fault)).contains(Fault.MEMBER_CHANGED_SINCE);
    }

    @Test
    void aReplacedRecordIsDroppedAndDoesNotReturnAfterARestart() {
        start(club.spec());
        Transaction mistake = club.record(ADMIN, 0, 10);
        Transaction correction = club.record(ADMIN, 0, 20, ClubFixture.EXPIRY - 1);
        submit(mistake);

        submit(correction);
        assertThat(one.sent(link)).contains(new Message.Transactions(List.of(correction)));
        restart();

        assertThat(view().mempool(9)).containsExactly(correction);
        assertThat(view().dropReason(mistake.id()).map(DropReason::fault)).contains(Fault.CONFLICTING_TRANSACTION);
    }

    @Test
    void aReplacedRecordThatABlockIncludesIsNotDropped() {
        start(club.spec());
        Transaction first = club.record(ADMIN, 0, 10);
        submit(first);
        submit(club.record(ADMIN, 0, 20, ClubFixture.EXPIRY - 1));

        grow(first);

        assertThat(view().dropReason(first.id())).isEmpty();
    }

    @Test
    void ofTwoEqualDecisionsThatAreSubmittedAtOnceOneIsAcknowledged() {
        start(club.spec());
        one.step(new Event.Submitted(new Token(1), club.admit(ADMIN, 0, ALICE, 0)));
        one.step(new Event.Submitted(new Token(2), club.admit(DEPUTY, 0, ALICE, 0)));
        one.serve();

        assertThat(verdicts()).containsExactly(Verdict.ACCEPTED, new Verdict.Rejected(Fault.DECISION_WAITS));
        restart();
        assertThat(view().mempoolSize()).isOne();
    }

    @Test
    void aRivalOfASubmissionThatIsBeingWrittenDoesNotReplaceItAfterACrash() {
        start(club.spec());
        Transaction first = club.record(ADMIN, 0, 10);
        one.step(new Event.Submitted(new Token(1), club.record(DEPUTY, 0, 10)));
        one.step(new Event.Submitted(new Token(2), first, /* mayReplace= */ false));
        one.step(new Event.Submitted(
                new Token(3), club.record(ADMIN, 0, 20, ClubFixture.EXPIRY - 1), /* mayReplace= */ false));
        one.serve();
        assertThat(verdicts()).containsOnlyOnce(new Verdict.Rejected(Fault.CONFLICTING_TRANSACTION));

        one.written.removeIf(StoredEntry.Dropped.class::isInstance);
        restart();

        assertThat(view().mempool(9)).contains(first);
    }

    @Test
    void aRivalFromAnotherPeerMayBeLostSoItDropsNothing() {
        start(club.spec());
        Transaction record = club.record(ADMIN, 0, 10);
        Transaction other = club.record(ADMIN, 0, 20, ClubFixture.EXPIRY - 1);
        submit(record);

        gossip(other);
        assertThat(view().mempool(9)).containsExactly(other);
        one.pass(2_000);
        one.serve();
        restart();

        assertThat(view().mempool(9)).containsExactly(record);
    }

    @Test
    void aVoidPaymentIsKeptAcrossRestartsUntilItsFailureIsFinal() {
        startWithCredit();
        Transaction large = onCredit(0, 60);
        Transaction behind = onCredit(1, 10);
        submit(large);
        submit(behind);

        grow(limit(1, 20));
        growFinal(25);
        assertThat(view().nextNonce(address(DEPUTY))).isEqualTo(2);
        restart();
        growFinal(25);
        one.pass(25_000);
        assertThat(view().waitingOf(address(DEPUTY))).containsExactly(failure(large), behind);
        grow(failure(large), behind);
        assertThat(view().dropReason(large.id())).isEmpty();
        growFinal(4);

        assertThat(view().dropReason(large.id()).map(DropReason::fault)).contains(Fault.BALANCE_TOO_LOW);
    }

    @Test
    void thePaymentsOfAPeerThatIsOffFailAndGoOn() {
        startWithCredit();
        gossip(onCredit(0, 30), onCredit(1, 40), onCredit(2, 10));

        grow(limit(1, 50));
        grow(onCredit(0, 30));

        assertThat(view().waitingOf(address(DEPUTY))).containsExactly(failure(onCredit(1, 40)), onCredit(2, 10));
        grow(limit(2, 100));
        assertThat(view().waitingOf(address(DEPUTY))).containsExactly(onCredit(1, 40), onCredit(2, 10));
    }

    @Test
    void aReorganisationTakesAFailureBackAndDefersTheNext() {
        startWithCredit();
        Transaction payment = onCredit(0, 60);
        submit(payment);
        grow(limit(1, 20));
        grow(failure(payment));

        reorganise(limit(0, 100));
        assertThat(view().waitingOf(address(DEPUTY))).containsExactly(payment);
        grow(limit(1, 20));

        assertThat(view().waitingOf(address(DEPUTY))).isEmpty();
        assertThat(view().waiting(payment.id())).isPresent();
    }

    @Test
    void anExpiredRecordFailsOnlyIfItHoldsUpAnother() {
        startWithCredit();
        ClubFixture fourth = new ClubFixture(spec);
        Transaction early = fourth.record(DEPUTY, 0, 10, 2);
        List.of(early, onCredit(1, 1), fourth.record(ADMIN, 1, 10, 2)).forEach(this::submit);

        grow();

        assertThat(view().mempool(9)).containsExactlyInAnyOrder(failure(early), onCredit(1, 1));
    }

    @Test
    void anEarlierPaymentThatIsValidAgainDoesNotDropTheOneThatTookItsNonce() {
        startWithCredit();
        Transaction later = new ClubFixture(spec).record(DEPUTY, 0, 10, ClubFixture.EXPIRY + 1);
        submit(onCredit(0, 60));
        grow(limit(1, 20));
        submit(later);

        grow(limit(2, 100));

        assertThat(view().dropReason(later.id())).isEmpty();
        assertThat(view().waiting(later.id())).isPresent();
    }

    @Test
    void aVoidPaymentOfAnAbandonedBlockHoldsUpNoLaterOne() {
        startWithCredit();
        grow(onCredit(0, 60));
        submit(onCredit(1, 10));

        reorganise(limit(0, 20));
        one.pass(OwnTransactions.CURE_MILLIS);
        grow();

        assertThat(view().waitingOf(address(DEPUTY))).containsExactly(failure(onCredit(0, 60)), onCredit(1, 10));
    }

    @Test
    void aClaimOfDuesFromALinkWaits() {
        startWithCredit();
        Request dues = new Request(
                DEPUTY.publicKey(),
                address(ADMIN),
                Amount.of(1),
                Purpose.of(Purpose.Kind.DUES, ""),
                new Schedule(1, 0, 1, 2),
                0);
        ClubFixture fourth = new ClubFixture(spec);
        grow(fourth.sign(DEPUTY, 0, ClubFixture.EXPIRY, new Payload.Answer(dues, Payload.Answer.Action.ACCEPT)));
        Transaction claim = fourth.sign(dues.collector(), 0, ClubFixture.EXPIRY, new Payload.Collect(dues, 0, 1));

        gossip(claim);

        assertThat(view().mempool(9)).containsExactly(claim);
    }

    /** Version 4 with a limit of 100, long after the start of the peer. */
    private void startWithCredit() {
        NetworkSpec like = club.spec();
        start(new NetworkSpec(
                        "club",
                        like.genesisTimeMillis(),
                        "test",
                        1,
                        like.rules(),
                        Amount.ZERO,
                        Amount.ZERO,
                        List.of(new NetworkSpec.Allocation(address(ADMIN), Amount.of(1_000))),
                        like.voting())
                .with(like.membership())
                .with(new RuleSet(4, 0)));
        one.pass(OwnTransactions.CURE_MILLIS);
        grow(limit(0, 100));
    }

    private Transaction limit(long nonce, long units) {
        return new ClubFixture(spec)
                .sign(ADMIN, nonce, ClubFixture.EXPIRY, Payload.Configure.of(Setting.CREDIT_LIMIT, units));
    }

    private Transaction onCredit(long nonce, long units) {
        return new ClubFixture(spec)
                .sign(DEPUTY, nonce, ClubFixture.EXPIRY, Payload.Transfer.to(address(BOB), Amount.of(units)));
    }

    private static Transaction failure(Transaction transaction) {
        return transaction.failure(/* paysFee= */ false).orElseThrow();
    }

    private void gossip(Transaction... transactions) {
        one.hear(link, new Message.Transactions(List.of(transactions)));
        one.serve();
    }

    private void start(NetworkSpec network) {
        spec = network;
        validator = spec.voting().isOn() ? branch(0) : null;
        ledger = new BlockFixture(spec);
        head = ledger.genesis();
        one = new PeerFixture(spec, StoredState.nothing(), id -> Optional.ofNullable(archive.get(id))).started();
        one.agent = KnownVersion.addTo(one.agent, RuleSet.LATEST_VERSION);
        link = one.linked(1);
    }

    private void restart() {
        List<StoredEntry> written = one.written;
        Map<Hash, Block> blocks = new LinkedHashMap<>();
        Map<Hash, Transaction> own = new LinkedHashMap<>();
        List<DroppedTransaction> dropped = List.of();
        for (StoredEntry entry : written) {
            if (entry instanceof StoredEntry.CheckedBlock checked) {
                blocks.put(checked.block().id(), checked.block());
            } else if (entry instanceof StoredEntry.OwnTransaction submitted) {
                own.put(submitted.transaction().id(), submitted.transaction());
            } else if (entry instanceof StoredEntry.Dropped list) {
                dropped = list.transactions();
            }
        }
        StoredState recovered = new StoredState(
                blocks.values().stream().map(Block::header).toList(),
                Optional.empty(),
                new ArrayList<>(own.values()),
                SavedAddressBook.nothing(),
                1_000,
                LastSigned.NOTHING,
                Optional.empty(),
                List.of(),
                StoredState.Signatures.ON_DISK,
                dropped,
                List.of(),
                Optional.empty());
        one = new PeerFixture(spec, recovered, id -> Optional.ofNullable(archive.get(id))).started();
        one.written.addAll(0, written);
        one.agent = KnownVersion.addTo(one.agent, RuleSet.LATEST_VERSION);
        link = one.linked(1);
    }

    private PeerView view() {
        return one.peer.view();
    }

    private void submit(Transaction transaction) {
        one.step(new Event.Submitted(new Token(1), transaction));
        one.serve();
        assertThat(verdicts()).last().isEqualTo(Verdict.ACCEPTED);
    }

    private List<Verdict> verdicts() {
        return one.facts().stream()
                .filter(Fact.SubmissionSettled.class::isInstance)
                .map(fact -> ((Fact.SubmissionSettled) fact).verdict())
                .toList();
    }

    private StakeChainFixture branch(long afterSlot) {
        return new StakeChainFixture(spec, List.of(ClubFixture.VALIDATOR), BlockFixture.MINER, afterSlot);
    }

    private void grow(Transaction... transactions) {
        if (validator == null) {
            hear(ledger.next(head, transactions));
        } else {
            List.of(transactions).forEach(validator::order);
            hear(validator.grow());
        }
    }

    private void growEmpty(int blocks) {
        IntStream.range(0, blocks).forEach(block -> grow());
    }

    private void growFinal(int blocks) {
        long before = head.height().value();
        IntStream.range(0, blocks).forEach(block -> hear(validator.grow(ClubFixture.VALIDATOR)));
        assertThat(view().finality().lastHeight().value()).isGreaterThan(before);
    }

    /** Replaces all blocks by a longer branch that begins with these transactions. */
    private void reorganise(Transaction... transactions) {
        int blocks = (int) head.height().value();
        if (validator == null) {
            hear(ledger.next(ledger.genesis(), address(CAROL), transactions));
        } else {
            validator = branch(blocks);
            grow(transactions);
        }
        growEmpty(blocks);
        // The bodies of a branch are refused while it is the lighter one.
        List.copyOf(archive.values()).forEach(this::hear);
        assertThat(view().head().block()).isEqualTo(head.id());
    }

    private void hear(Block block) {
        head = block;
        one.now = Math.max(one.now, block.header().timeMillis());
        archive.put(block.id(), block);
        one.hear(link, new Message.FullBlock(block));
        one.serve();
    }
}
