package org.kindling.peer.core.mempool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.ALICE;
import static org.kindling.peer.core.chain.BlockFixture.BOB;
import static org.kindling.peer.core.chain.BlockFixture.CAROL;
import static org.kindling.peer.core.chain.BlockFixture.address;
import static org.kindling.peer.core.chain.BlockFixture.key;
import static org.kindling.peer.core.mempool.ClubFixture.ADMIN;
import static org.kindling.peer.core.mempool.ClubFixture.DEPUTY;
import static org.kindling.peer.core.mempool.ClubFixture.EXPIRY;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.validation.CheckTransactions;
import org.kindling.peer.core.validation.CheckTransactions.TransactionsChecked;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MembershipRules.Access;

final class MempoolWithoutFeesTest {
    private static final Origin BUSY = origin("busy");
    private static final Origin QUIET = origin("quiet");

    private ClubFixture club;
    private BlockFixture ledger;
    private Block head;
    private Mempool pool;

    private static Origin origin(String name) {
        return Origin.of(Optional.of(NodeId.of(key(name).publicKey())));
    }

    private void start(Access access, int transactionsMax) {
        club = ClubFixture.mined(access);
        ledger = new BlockFixture(club.spec());
        head = ledger.genesis();
        pool = new Mempool(club.spec(), new Limits.Mempool(50L << 20, transactionsMax, 128, 10, 128, 1_000_000, 100));
    }

    @Test
    void decisionsOfOneKeyWaitTogetherAndFitIntoOneBlock() {
        start(Access.PRIVATE, 100);
        List<Transaction> decisions = List.of(
                club.admit(ADMIN, 0, ALICE, 0),
                club.admit(ADMIN, 1, BOB, 0),
                club.revoke(ADMIN, 2, ALICE, 1),
                club.admit(DEPUTY, 0, ALICE, 2),
                club.revoke(ADMIN, 3, ALICE, 3));

        decisions.forEach(decision -> assertThat(submit(decision)).isEqualTo(Verdict.ACCEPTED));
        include();

        assertThat(includeSelected(Block.BYTES_MAX)).containsExactlyElementsOf(decisions);
        assertThat(pool.size()).isZero();
    }

    @Test
    void aDecisionThatRepeatsOrContradictsAWaitingOneIsRefusedAtSubmission() {
        start(Access.PRIVATE, 100);
        submit(club.admit(ADMIN, 0, ALICE, 0));

        assertThat(submit(club.admit(ADMIN, 1, ALICE, 0)).refusal()).contains(Fault.DECISION_WAITS);
        assertThat(submit(club.admit(DEPUTY, 0, ALICE, 1)).refusal()).contains(Fault.DECISION_WAITS);
        assertThat(submit(club.revoke(DEPUTY, 0, ALICE, 0)).refusal()).contains(Fault.DECISION_CONTRADICTED);
        assertThat(submit(club.revoke(DEPUTY, 0, ALICE, 2)).refusal()).contains(Fault.MEMBER_CHANGED_SINCE);
    }

    @Test
    void aVoidDecisionFreesItsNonceAndTheNextOneReleasesThoseBehindIt() {
        start(Access.PRIVATE, 100);
        Transaction repeated = club.admit(ADMIN, 0, ALICE, 0);
        Transaction behind = club.admit(ADMIN, 1, BOB, 0);
        submit(repeated);
        submit(behind);

        include(club.admit(DEPUTY, 0, ALICE, 0));

        assertThat(pool.takeRemoved()).containsExactly(repeated);
        assertThat(pool.nextNonce(address(ADMIN), state().account(address(ADMIN))))
                .isZero();
        Transaction next = club.admit(ADMIN, 0, CAROL, 0);
        submit(next);
        assertThat(includeSelected(Block.BYTES_MAX)).containsExactly(next, behind);
    }

    @Test
    void aMemberOfACommunityWhoseRemovalWaitsIsRefused() {
        start(Access.COMMUNITY, 100);
        include(club.admit(ADMIN, 0, ALICE, 0));
        submit(club.revoke(ADMIN, 1, ALICE, 1));

        assertThat(submit(club.record(ALICE, 0, 10)).refusal()).contains(Fault.NOT_A_MEMBER);
    }

    @Test
    void theRecordsOfARemovedMemberOfACommunityLeave() {
        start(Access.COMMUNITY, 100);
        include(club.admit(ADMIN, 0, ALICE, 0));
        assertThat(submit(club.record(ALICE, 0, 10))).isEqualTo(Verdict.ACCEPTED);

        include(club.revoke(ADMIN, 1, ALICE, 1));

        assertThat(pool.size()).isZero();
    }

    @Test
    void recordsBehindMissingNoncesHaveASmallBoundThatEveryLinkShares() {
        start(Access.PRIVATE, 50_000);
        for (int wallet = 0; wallet < 50; wallet++) {
            hear(BUSY, club.record(key("wallet " + wallet), 1, 60_000));
        }
        assertThat(pool.bytes()).isBetween(1L << 20, 2L << 20);

        Transaction second = club.record(ALICE, 1, 60_000);
        Transaction first = club.record(ALICE, 0, 60_000);
        hear(QUIET, second);
        hear(QUIET, first);

        assertThat(includeSelected(Block.BYTES_MAX)).containsExactly(first, second);
    }

    @Test
    void recordsBehindMissingNoncesAreEvictedFirst() {
        start(Access.PRIVATE, 3);
        Transaction gapped = club.record(ALICE, 1, 10);
        hear(QUIET, gapped);
        hear(BUSY, club.record(BOB, 0, 1_000));
        hear(BUSY, club.record(BOB, 1, 1_000));

        assertThat(hear(BUSY, club.record(BOB, 2, 1_000))).isEqualTo(Verdict.ACCEPTED);

        assertThat(pool.takeRemoved()).containsExactly(gapped);
        assertThat(hear(QUIET, gapped).refusal()).contains(Fault.MEMPOOL_FULL);
    }

    @Test
    void freshWalletsOfOnePeerGetNoMoreRoomThanAnotherPeer() {
        start(Access.PRIVATE, 20);
        for (int wallet = 0; wallet < 20; wallet++) {
            hear(BUSY, club.record(key("wallet " + wallet), 0, 1_000));
        }
        for (int nonce = 0; nonce < 20; nonce++) {
            hear(QUIET, club.record(ALICE, nonce, 1_000));
            hear(BUSY, club.record(key("later wallet " + nonce), 0, 1_000));
        }

        assertThat(pool.of(address(ALICE))).hasSizeBetween(9, 10);
        assertThat(includeSelected(10_000))
                .filteredOn(transaction -> transaction.sender().equals(address(ALICE)))
                .hasSize(4);
    }

    @Test
    void membersOfACommunityHaveEqualSharesOnOneLink() {
        start(Access.COMMUNITY, 10);
        include(club.admit(ADMIN, 0, ALICE, 0), club.admit(ADMIN, 1, BOB, 0));
        for (KeyPair member : List.of(ALICE, BOB)) {
            for (int nonce = 0; nonce < 10; nonce++) {
                hear(BUSY, club.record(member, nonce, 1_000));
            }
        }

        assertThat(pool.of(address(ALICE))).hasSize(5);
        assertThat(pool.of(address(BOB))).hasSize(5);
    }

    @Test
    void aDecisionFitsIntoAFullPoolAndAFullBlock() {
        start(Access.PRIVATE, 5);
        for (int wallet = 0; wallet < 5; wallet++) {
            hear(origin("peer " + wallet), club.record(key("wallet " + wallet), 0, 1));
        }
        Transaction decision = club.revoke(ADMIN, 0, ALICE, 0);

        assertThat(submit(decision)).isEqualTo(Verdict.ACCEPTED);
        hear(QUIET, club.record(BOB, 0, 1));

        assertThat(includeSelected(0)).containsExactly(decision);
    }

    @Test
    void allOrdersOfArrivalEndWithTheSameReplacement() {
        for (int seed = 0; seed < 5; seed++) {
            start(Access.PRIVATE, 100);
            List<Transaction> versions = new ArrayList<>();
            for (int earlier = 0; earlier < 6; earlier++) {
                versions.add(club.record(ALICE, 0, 10, EXPIRY - earlier));
            }
            Transaction last = versions.get(5);
            Collections.shuffle(versions, new Random(seed));

            versions.forEach(version -> hear(BUSY, version));

            assertThat(pool.list(9)).containsExactly(last);
        }
    }

    @Test
    void aNonceIsReplacedOnlyAFewTimesWithoutAFee() {
        start(Access.PRIVATE, 100);
        for (int earlier = 0; earlier <= 8; earlier++) {
            assertThat(submit(club.record(ALICE, 0, 10, EXPIRY - earlier))).isEqualTo(Verdict.ACCEPTED);
        }
        assertThat(submit(club.record(ALICE, 0, 10, EXPIRY - 9)).refusal()).contains(Fault.REPLACED_TOO_OFTEN);

        for (int earlier = 9; earlier <= 16; earlier++) {
            assertThat(hear(BUSY, club.record(ALICE, 0, 10, EXPIRY - earlier))).isEqualTo(Verdict.ACCEPTED);
        }
        assertThat(hear(BUSY, club.record(ALICE, 0, 10, EXPIRY - 17)).refusal()).contains(Fault.REPLACED_TOO_OFTEN);
    }

    @Test
    void randomPoolsKnowWhatIsReadyAndYieldValidBlocksAcrossReorganisations() {
        List<KeyPair> keys = List.of(ADMIN, DEPUTY, ALICE, BOB);
        for (int seed = 0; seed < 4; seed++) {
            start(seed % 2 == 0 ? Access.PRIVATE : Access.COMMUNITY, 12);
            Random random = new Random(seed);
            for (int round = 0; round < 15; round++) {
                for (int i = 0; i < 12; i++) {
                    hear(random.nextBoolean() ? BUSY : QUIET, any(keys.get(random.nextInt(keys.size())), random));
                    assertReadyBytes(keys);
                }
                Block parent = head;
                includeSelected(random.nextInt(2_000));
                assertReadyBytes(keys);
                if (random.nextInt(3) == 0) {
                    Block abandoned = head;
                    head = ledger.next(parent, address(CAROL));
                    pool.chainMoved(List.of(head), List.of(abandoned), state(), next());
                    assertReadyBytes(keys);
                }
            }
        }
    }

    private Transaction any(KeyPair sender, Random random) {
        long nonce = state().account(address(sender)).nonce() + random.nextInt(5);
        KeyPair member = random.nextBoolean() ? ALICE : BOB;
        return switch (random.nextInt(4)) {
            case 0 -> club.admit(sender, nonce, member, random.nextInt(3));
            case 1 -> club.revoke(sender, nonce, member, random.nextInt(3));
            default -> club.record(sender, nonce, 1 + random.nextInt(500), next().value() + random.nextInt(5));
        };
    }

    private void assertReadyBytes(List<KeyPair> keys) {
        long ready = 0;
        for (KeyPair key : keys) {
            long nonce = state().account(address(key)).nonce();
            for (Transaction transaction : pool.of(address(key))) {
                if (transaction.body().nonce() == nonce) {
                    ready += transaction.sizeBytes();
                    nonce++;
                }
            }
        }
        assertThat(pool.readyBytes()).isEqualTo(ready);
        assertThat(pool.size()).isLessThanOrEqualTo(12);
    }

    private StateTrie state() {
        return ledger.stateAfter(head);
    }

    private Height next() {
        return head.height().next();
    }

    private Verdict submit(Transaction transaction) {
        Verdict verdict = pool.submittable(transaction, state(), next());
        TransactionsChecked checked =
                (TransactionsChecked) new CheckTransactions(List.of(transaction)).run(SignatureRule.best());
        return verdict.isAccepted() ? pool.submit(checked.verified().get(0), state(), next()) : verdict;
    }

    private Verdict hear(Origin origin, Transaction transaction) {
        return pool.readmit(transaction, origin, state(), next());
    }

    private List<Transaction> includeSelected(int bytesMax) {
        List<Transaction> selected = pool.select(state(), next(), bytesMax, 1_024);
        include(selected.toArray(Transaction[]::new));
        return selected;
    }

    private void include(Transaction... transactions) {
        head = ledger.next(head, transactions);
        pool.chainMoved(List.of(head), List.of(), state(), next());
    }
}
