package org.kindling.peer.shell.api.answer;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.api.status.RuleWords;
import org.kindling.api.status.RulesAnswer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.RuleFact;
import org.kindling.peer.boundary.RuleStatus;
import org.kindling.peer.core.consensus.MinerSignals;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.membership.MembershipRules;

/** The active rules and the proposals, with a sentence for each. */
public final class RuleAnswers {
    private static final int SHORT_KEY = 8;
    private static final int NAMED_MAX = 8;

    private RuleAnswers() {}

    public static RulesAnswer of(PeerView view) {
        RuleStatus status = view.rules();
        Optional<Instant> restsUntil = Times.ifSet(status.restsUntilMillis());
        return new RulesAnswer(
                status.active().version(),
                status.active().idleMillis(),
                status.active().quotaBytes(),
                status.sequence(),
                status.versionMax(),
                RuleWords.of(status.active())
                        + restsUntil
                                .map(until -> "; resting until a transaction arrives, or until "
                                        + until.truncatedTo(ChronoUnit.SECONDS))
                                .orElse(""),
                restsUntil,
                status.versionNeeded() == 0 ? Optional.empty() : Optional.of(update(status)),
                status.proposals().stream()
                        .map(proposal -> proposal(proposal, view, status))
                        .toList(),
                status.earlierLinks());
    }

    private static RulesAnswer.Update update(RuleStatus status) {
        return new RulesAnswer.Update(
                status.versionNeeded(),
                "the network has moved to version " + status.versionNeeded() + " of the rules, and this release knows"
                        + " only those up to " + status.versionMax()
                        + "; the peer gets no further blocks, and signs nothing",
                RuleFact.UpdateNeeded.REMEDY);
    }

    private static RulesAnswer.Proposal proposal(RuleStatus.Proposal proposal, PeerView view, RuleStatus status) {
        RuleChange.Content content = proposal.change().content();
        return new RulesAnswer.Proposal(
                content.rules().version(),
                content.rules().idleMillis(),
                content.rules().quotaBytes(),
                content.from().value(),
                RulesAnswer.WaitsFor.valueOf(proposal.waitsFor().name()),
                RuleWords.of(content.rules()) + ": " + waitsFor(proposal, view) + stragglers(proposal, status),
                proposal.change().approvers(),
                proposal.unready());
    }

    private static String waitsFor(RuleStatus.Proposal proposal, PeerView view) {
        RuleChange change = proposal.change();
        MembershipRules members = view.spec().membership();
        return switch (proposal.waitsFor()) {
            case APPROVALS ->
                (members.isOn()
                                ? "approved by " + change.approvals().size() + " of the " + members.adminsNeeded()
                                        + " administrators needed"
                                : "needs the approval of validators with more than two thirds of the weight, and has that of "
                                        + names(change.approvers().stream().map(PublicKey::hex)))
                        + " (kindling network upgrade)";
            case VALIDATORS ->
                "approved; waits until more than two thirds of the validators run a release that knows it";
            case MINERS ->
                "this peer's miner signals it; so do " + proposal.signals() + " of the latest " + MinerSignals.WINDOW
                        + " blocks, and " + MinerSignals.NEEDED + " must";
            case HEIGHT ->
                "approved; waits until block " + change.content().from()
                        + (view.spec().voting().isOn() ? " is final" : " is mined");
            case BLOCK -> "approved; takes effect with the next block";
        };
    }

    /** Validators state that they are ready only after the approval. */
    private static String stragglers(RuleStatus.Proposal proposal, RuleStatus status) {
        if (proposal.change().content().rules().version() == status.active().version()) {
            return "";
        }
        boolean areKnown = proposal.waitsFor() != RuleStatus.Wait.APPROVALS
                && !proposal.unready().isEmpty();
        return (areKnown
                        ? "; validators not ready: "
                                + names(proposal.unready().stream().map(PublicKey::hex))
                        : "")
                + (status.earlierLinks().isEmpty()
                        ? ""
                        : "; linked peers not updated: "
                                + names(status.earlierLinks().stream().map(NodeId::hex)));
    }

    private static String names(Stream<String> keys) {
        List<String> all = keys.map(key -> key.substring(0, SHORT_KEY)).toList();
        return String.join(", ", all.subList(0, Math.min(NAMED_MAX, all.size())))
                + (all.size() > NAMED_MAX ? " and " + (all.size() - NAMED_MAX) + " more" : "");
    }
}
