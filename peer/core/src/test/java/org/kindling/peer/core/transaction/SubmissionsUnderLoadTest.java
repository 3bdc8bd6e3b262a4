package org.kindling.peer.core.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.ALICE;
import static org.kindling.peer.core.mempool.ClubFixture.ADMIN;
import static org.kindling.peer.core.mempool.ClubFixture.DEPUTY;
import static org.kindling.peer.core.mempool.ClubFixture.VALIDATOR;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.mempool.ClubFixture;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MembershipRules.Access;
import org.kindling.protocol.message.Message;

/** Submissions in a community without fees while no block arrives. */
final class SubmissionsUnderLoadTest {
    private static final int LARGE = 60_000;

    private final ClubFixture club = ClubFixture.voting(Access.COMMUNITY);
    private final PeerFixture one = new PeerFixture(club.spec()).started();

    @Test
    void aBusyMemberKeepsOutNeitherAnotherMemberNorADecision() {
        List<Transaction> flood = IntStream.range(0, 10)
                .mapToObj(nonce -> club.record(ADMIN, nonce, LARGE))
                .toList();
        one.hear(one.linked(1), new Message.Transactions(flood));
        one.serve();

        assertThat(submit(club.record(ADMIN, 10, 10)).refusal()).contains(Fault.TOO_FAST);
        assertThat(submit(club.record(DEPUTY, 0, LARGE))).isEqualTo(Verdict.ACCEPTED);
        assertThat(submit(club.revoke(ADMIN, 10, ALICE, 0))).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void aClientIsStoppedAtAFewRecordsBehindAMissingNonce() {
        ClubFixture mined = ClubFixture.mined(Access.COMMUNITY);
        PeerFixture mining = new PeerFixture(mined.spec()).started();
        for (int nonce = 1; nonce <= 17; nonce++) {
            assertThat(submit(mining, mined.record(VALIDATOR, nonce, LARGE))).isEqualTo(Verdict.ACCEPTED);
        }

        assertThat(submit(mining, mined.record(VALIDATOR, 18, LARGE)).refusal()).contains(Fault.NONCE_GAP);
        assertThat(submit(mining, mined.record(VALIDATOR, 0, LARGE))).isEqualTo(Verdict.ACCEPTED);
        assertThat(submit(mining, mined.record(VALIDATOR, 18, LARGE))).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    @Tag("long")
    void atTheLimitOfUnfinalTransactionsNoneIsForgottenAndDecisionsStillFit() {
        OwnTransactions own = new OwnTransactions(PeerFixture.LIMITS.mempool());
        Transaction first = club.record(ADMIN, 0, LARGE);
        own.add(first);

        for (int nonce = 1; own.hasRoom(/* isVoting= */ true, /* mayEndOutage= */ false); nonce++) {
            assertThat(nonce).isLessThan(2_300);
            own.add(club.record(ADMIN, nonce, LARGE));
        }

        assertThat(own.waiting(first.id())).contains(first);
        assertThat(own.hasRoom(/* isVoting= */ true, /* mayEndOutage= */ true)).isTrue();
    }

    private Verdict submit(Transaction transaction) {
        return submit(one, transaction);
    }

    private static Verdict submit(PeerFixture peer, Transaction transaction) {
        peer.actions.clear();
        peer.step(new Event.Submitted(new Token(1), transaction));
        peer.serve();
        return peer.facts().stream()
                .filter(Fact.SubmissionSettled.class::isInstance)
                .map(fact -> ((Fact.SubmissionSettled) fact).verdict())
                .findFirst()
                .orElseThrow();
    }
}
