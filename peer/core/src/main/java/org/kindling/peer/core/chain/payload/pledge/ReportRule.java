package org.kindling.peer.core.chain.payload.pledge;

import static org.kindling.peer.core.chain.payload.pledge.ActRule.unless;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.JournalPage;

/**
 * Takes a final state of the other ledger: what has arrived there, what it has sent, and whether it has ended.
 *
 * @param checked its evidence, if that is of a checked child or of its parent
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record ReportRule(PledgeAct.Report act, Optional<Evidence> checked) implements ActRule {
    private static final long DAY_MILLIS = 86_400_000;

    public ReportRule(PledgeAct.Report act) {
        this(act, Evidence.isChecked(act.evidence()) ? Evidence.decode(act.evidence()) : Optional.empty());
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        StoredPartner partner = state.partner(act.pledge());
        long confirmed = partner.confirmedBy(status());
        return sightingFault(partner)
                .or(() -> unless(confirmed >= partner.confirmed() && isNews(partner), Fault.CLAIM_OUTDATED))
                .or(() -> unless(partner.hasSent(act.confirmed(), confirmed), Fault.CLAIM_UNPROVEN))
                .or(() -> pays() ? paymentsFault(partner) : Optional.empty())
                .or(() -> journalFault(partner, context))
                .or(() ->
                        moves(partner) || ends(partner) ? Optional.empty() : PartnerRules.idleFault(partner, context));
    }

    private Optional<JournalPage> page() {
        return checked.flatMap(given -> given.pages().stream().findFirst());
    }

    private Optional<Fault> journalFault(StoredPartner partner, RuleContext context) {
        if (checked.isPresent() != partner.isChecked() || partner.keepsBalances() && pays() && page().isEmpty()) {
            return Optional.of(Fault.CLAIM_UNPROVEN);
        }
        return page().flatMap(page -> unless(page.before() == partner.journal().taken(), Fault.CLAIM_OUTDATED)
                .or(() -> unless(
                        !PledgingRule.isFree(context) || partner.journal().takesFreePage(), Fault.FREE_CLAIMS_USED_UP))
                .or(() -> unless(JournalRules.fits(partner, page), Fault.CLAIM_UNPROVEN)));
    }

    /** Whether payments of a checked child are still missing after it. */
    private boolean isPartial(StoredPartner partner) {
        return partner.keepsBalances()
                && checked.flatMap(given -> given.number(
                                        JournalPage.lengthOf(act.pledge()),
                                        act.seen().root()))
                                .orElse(Long.MAX_VALUE)
                        > page().map(JournalPage::after)
                                .orElse(partner.journal().taken());
    }

    private Partnership.Status status() {
        return act.seen().status();
    }

    private boolean pays() {
        return !act.batch().payments().isEmpty();
    }

    private boolean moves(StoredPartner partner) {
        return pays() || page().isPresent() || partner.confirmedBy(status()) > partner.confirmed();
    }

    /** A child stays in its ending stage, so only its first such report counts. */
    private boolean ends(StoredPartner partner) {
        return status().hasEnded()
                && act.seen().signed().isPresent()
                && (!isPartial(partner) || partner.lacksNotice())
                && !(partner.role() == Partnership.Role.CHILD
                        && partner.status().hasEnded());
    }

    private Optional<Fault> sightingFault(StoredPartner partner) {
        Optional<Partnership.Anchor> signed = act.seen().signed();
        if (signed.isEmpty()) {
            return PartnerRules.beforeFault(partner.stage(), Partnership.Stage.ENDED)
                    .or(() -> unless(
                            pays()
                                    && partner.stage() == Partnership.Stage.DECIDED
                                    && !partner.root().equals(Hash.ZERO)
                                    && partner.root().equals(act.seen().root())
                                    && partner.confirmedBy(status()) == partner.confirmed(),
                            Fault.CLAIM_UNPROVEN));
        }
        return PartnerRules.evidenceFault(partner)
                .or(() -> unless(
                        signed.get().validators().equals(partner.trusted().validators()), Fault.CLAIM_UNPROVEN))
                .or(() -> unless(!partner.seen().isAfter(signed.get().slot()), Fault.CLAIM_OUTDATED));
    }

    /** Whether no signed state counts any more. */
    public static boolean isClosed(StoredPartner partner) {
        return PartnerRules.evidenceFault(partner).isPresent();
    }

    /** Whether it would change the state, if its validators were trusted. */
    public boolean isNews(StoredPartner partner) {
        return status().stage() != Partnership.Stage.UNKNOWN && (counts(partner) || isHeartbeat(partner));
    }

    /** Whether no earlier state can count after it. A heartbeat does not, so that an older copy can still exit. */
    private boolean counts(StoredPartner partner) {
        Partnership.Stage stage = partner.status().stage();
        boolean isOffered = partner.role() == Partnership.Role.PARENT
                && !partner.isChecked()
                && stage == Partnership.Stage.ENDING
                && act.seen().signed().stream()
                        .anyMatch(anchor -> anchor.slot().isAfter(partner.seen()) || partner.dueMillis() == 0);
        return moves(partner) || ends(partner) || stage == Partnership.Stage.WAITING || isOffered;
    }

    private boolean isHeartbeat(StoredPartner partner) {
        return partner.role() == Partnership.Role.PARENT
                && !partner.status().hasEnded()
                && heardMillis(partner) >= partner.heardMillis() + Math.min(DAY_MILLIS, partner.silenceMillis() / 4);
    }

    private long heardMillis(StoredPartner partner) {
        return Math.min(partner.state().clockMillis(), act.seen().timeMillis());
    }

    private Optional<Fault> paymentsFault(StoredPartner partner) {
        Remittance.Batch batch = act.batch();
        return unless(takesPayments(partner, act.seen()), Fault.PLEDGE_CLOSED)
                .or(() -> unless(
                        batch.before() == partner.received() && batch.previous().equals(partner.inbox()),
                        Fault.CLAIM_OUTDATED))
                .or(() -> unless(
                        batch.units() <= partner.available() + partner.confirmedBy(status()) - partner.confirmed(),
                        Fault.PARTNER_LIMIT));
    }

    /**
     * Whether payments arrive from this state. A parent always takes them, because a child returns none. A partner
     * takes no state that is older than half the notice, because the sender may have returned them since.
     */
    public static boolean takesPayments(StoredPartner partner, PledgeAct.Sighting seen) {
        boolean isRunning = !partner.status().hasEnded() && !seen.status().hasEnded();
        return switch (partner.role()) {
            case PARENT -> true;
            case CHILD -> isRunning;
            case PARTNER ->
                isRunning && partner.state().clockMillis() - seen.timeMillis() <= partner.noticeMillis() / 2;
        };
    }

    @Override
    public void apply(StateEditor state, RuleContext context) {
        StoredPartner partner = state.partner(act.pledge());
        StoredPartner.Editor editor = state.editPartner(act.pledge());
        boolean counts = counts(partner);
        boolean ends = ends(partner);
        editor.countIdleClaims(moves(partner) ? -1 : 1);
        editor.confirm(partner.confirmedBy(status()));
        if (pays()) {
            editor.receive(act.batch());
        }
        page().ifPresent(page -> {
            JournalRules.take(state, act.pledge(), page);
            partner.journal().take(state, page);
            if (partner.keepsBalances() && PledgingRule.isFree(context)) {
                partner.journal().useRoom(state, context.transaction());
            }
        });
        act.seen().signed().ifPresent(anchor -> {
            if (counts) {
                editor.see(anchor.slot(), act.seen().root());
            }
            advance(partner, editor, ends);
        });
    }

    private void advance(StoredPartner partner, StoredPartner.Editor editor, boolean ends) {
        boolean isParent = partner.role() == Partnership.Role.PARENT;
        if (partner.stage() == Partnership.Stage.WAITING) {
            editor.enter(Partnership.Stage.OPEN);
        }
        if (ends && isPartial(partner)) {
            editor.endWithNotice();
        } else if (ends) {
            if (!partner.status().hasEnded()) {
                editor.end();
            }
            if (partner.role() != Partnership.Role.CHILD) {
                editor.enter(Partnership.Stage.DECIDED);
            }
        } else if (isParent && !partner.status().hasEnded()) {
            editor.hear(Math.max(partner.heardMillis(), heardMillis(partner)));
        } else if (isParent && !partner.isChecked() && partner.dueMillis() == 0) {
            editor.beginNotice();
        }
    }
}
