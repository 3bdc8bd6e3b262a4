package org.kindling.peer.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.RuleFact;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.message.Message;

/** Proposals from other peers, and links of earlier releases. */
final class RuleHandlerTest {
    private static final List<KeyPair> VALIDATORS = StakeChainFixture.keys(4);
    private static final NetworkSpec SPEC = StakeChainFixture.spec(Voting.Stall.WAIT, VALIDATORS);
    private static final RuleChange.Content UPGRADE =
            new RuleChange.Content(SPEC.id(), 0, new RuleSet(2, 0), Height.GENESIS);
    private static final RuleChange.Content WITHDRAWAL =
            new RuleChange.Content(SPEC.id(), 0, RuleSet.FIRST, Height.GENESIS);
    private static final Verdict UPDATE_NEEDED = new Verdict.Waiting(Verdict.Waiting.Obstacle.UPDATE_NEEDED);

    private final PeerFixture one = new PeerFixture(SPEC).started();

    private static Message proposal(RuleChange.Content content, KeyPair key, long serial) {
        return new Message.Proposal(RuleChange.proposed(content, key, serial));
    }

    @Test
    void anApprovalIsWrittenAndPassedOnUntilALaterOneWithdrawsIt() {
        LinkId from = one.linked(1);
        LinkId other = one.linked(2);
        Message approval = proposal(UPGRADE, VALIDATORS.get(0), 5);

        one.hear(from, approval);
        one.serve();
        assertThat(one.sent(other)).contains(approval);
        assertThat(one.written).hasAtLeastOneElementOfType(StoredEntry.Proposals.class);
        assertThat(one.peer.view().rules().proposals()).hasSize(1);

        one.hear(from, proposal(WITHDRAWAL, VALIDATORS.get(0), 6));
        one.hear(other, approval);
        assertThat(one.peer.view().rules().proposals()).isEmpty();
    }

    @Test
    void theApprovalOfAStrangerIsIgnoredAndAForgedOneEndsTheLink() {
        LinkId from = one.linked(1);
        one.hear(from, proposal(UPGRADE, BlockFixture.key("stranger"), 1));
        assertThat(one.links()).isEqualTo(1);

        one.hear(
                from,
                new Message.Proposal(
                        new RuleChange(UPGRADE, List.of(WITHDRAWAL.approve(VALIDATORS.get(0), 1)), List.of())));

        assertThat(one.links()).isZero();
        assertThat(one.peer.view().rules().proposals()).isEmpty();
    }

    @Test
    void aGoodbyeStopsAPeerOnlyWithASignedDecisionForUnknownRules() {
        RuleChange.Content later =
                new RuleChange.Content(SPEC.id(), 0, new RuleSet(RuleSet.LATEST_VERSION + 1, 0), Height.GENESIS);
        List<KeyPair> signers = VALIDATORS.stream()
                .sorted(Comparator.comparing(KeyPair::publicKey))
                .toList();
        List<RuleChange.Approval> approvals =
                signers.stream().map(key -> later.approve(key, 1)).toList();

        for (int ready = 2; ready <= 3; ready++) {
            LinkId link = one.linked(ready);
            one.hear(
                    link,
                    new Message.Proposal(new RuleChange(
                            later,
                            approvals,
                            signers.stream().limit(ready).map(later::signReady).toList())));
            assertThat(one.peer.view().rules().versionNeeded()).isZero();
            assertThat(verdictOfPayment(one)).isNotEqualTo(UPDATE_NEEDED);
            one.hear(link, new Message.Goodbye(Fault.WRONG_VERSION, List.of()));
            assertThat(one.peer.view().rules().versionNeeded())
                    .isEqualTo(ready == 3 ? later.rules().version() : 0);
        }

        assertThat(one.facts()).contains(new RuleFact.UpdateNeeded(later.rules().version()));
        assertThat(verdictOfPayment(one)).isEqualTo(UPDATE_NEEDED);
        one.pass(10_000);
        one.serve();
        assertThat(verdictOfPayment(one.restarted(1_000).started())).isEqualTo(UPDATE_NEEDED);
    }

    private static Verdict verdictOfPayment(PeerFixture peer) {
        peer.step(new Event.Submitted(new Token(1), BlockFixture.pay(BlockFixture.ALICE, 0, BlockFixture.BOB, 1)));
        peer.serve();
        return peer.facts().stream()
                .filter(Fact.SubmissionSettled.class::isInstance)
                .map(fact -> ((Fact.SubmissionSettled) fact).verdict())
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    @Test
    void aPeerThatNamesNoVersionIsToldToUpdateAndGetsNoBlock() {
        PeerFixture upgraded = new PeerFixture(SPEC.with(new RuleSet(2, 0))).started();
        LinkId link = PeerFixture.inbound(1);

        upgraded.connect(link);
        upgraded.hear(link, upgraded.hello(link));

        assertThat(upgraded.links()).isZero();
        assertThat(upgraded.sent(link)).hasSize(2).endsWith(new Message.Goodbye(Fault.WRONG_VERSION, List.of()));
    }
}
