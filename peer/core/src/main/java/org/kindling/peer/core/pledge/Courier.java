package org.kindling.peer.core.pledge;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.payload.pledge.JournalRules;
import org.kindling.peer.core.chain.payload.pledge.ReportRule;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.chain.state.DisputedTexts;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.AccountPath;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.JournalPage;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ValidatorStep;

/** Makes claims of the letters of another ledger. A forged letter gives at most a claim that the ledger refuses. */
public final class Courier {
    /** Leaves room for the rest of the transaction. */
    private static final int EVIDENCE_BYTES_MAX = Transaction.BYTES_MAX - 2_048;

    /** An older trust moves on without other news. Rationale: validators that have left should not count for long. */
    private static final long TRUST_MILLIS = 86_400_000;

    private final StoredPartner stored;
    private final PledgeRegister.Partner partner;
    private final Letter letter;
    private final SignatureRule rule;

    private Courier(StateView state, PledgeRegister.Partner partner, Letter letter, SignatureRule rule) {
        this.rule = rule;
        this.stored = state.partner(partner.pledge());
        this.partner = partner;
        this.letter = letter;
    }

    /**
     * The next claim; empty if the letter has no news. Ask again once that is in a block, because the same letter may
     * give more.
     *
     * @param state at the time of the next block, as {@link PledgeClaims#state} gives it
     */
    public static Optional<PledgeAct> next(
            StateView state, PledgeRegister.Partner partner, Letter letter, SignatureRule rule) {
        Courier courier = new Courier(state, partner, letter, rule);
        return letter.pledge().equals(partner.pledge()) && courier.stored.stage() != Partnership.Stage.UNKNOWN
                ? courier.next()
                : Optional.empty();
    }

    /** Whether the next payments of the letter wait for later rules. Its other news still give claims. */
    public static boolean holdsBack(StoredPartner stored, Letter letter) {
        return (stored.role() == Partnership.Role.PARENT || !stored.status().hasEnded())
                && nextBatch(stored, letter)
                        .filter(batch -> DisputedTexts.maySplit(batch, stored.state()))
                        .isPresent();
    }

    private static Optional<Remittance.Batch> nextBatch(StoredPartner stored, Letter letter) {
        return letter.batches().stream()
                .filter(any -> !stored.keepsBalances())
                .filter(all -> all.before() <= stored.received() && all.after() > stored.received())
                .findFirst()
                .flatMap(all -> all.from(stored.received()));
    }

    private Optional<PledgeAct> next() {
        Optional<ValidatorStep.Certified> finality = letter.evidence().finality();
        Optional<BlockHeader> header = letter.evidence().header();
        Optional<Partnership.Status> status = letter.status();
        if (header.isEmpty()) {
            return stored.stage() == Partnership.Stage.DECIDED ? exit() : Optional.empty();
        }
        if (finality.isEmpty() || status.isEmpty() || ReportRule.isClosed(stored)) {
            return Optional.empty();
        }
        // A report confirms by the total alone. But without one, a child that is not checked is never paid out.
        boolean needsState = stored.role() == Partnership.Role.PARENT
                && !stored.isChecked()
                && stored.status().hasEnded();
        if (!needsState && new TheirHistory(letter).hasReceivedOthers(stored, partner)) {
            return Optional.empty();
        }
        Partnership.Anchor signed = Evidence.anchor(finality.get());
        PledgeAct.Sighting seen = new PledgeAct.Sighting(
                header.get().stateRoot(), Optional.of(signed), header.get().timeMillis(), status.get());
        Optional<PledgeAct.Report> report =
                report(seen, List.of(finality.get()), header).filter(act -> new ReportRule(act).isNews(stored));
        if (signed.validators().equals(stored.trusted().validators())) {
            return report.map(PledgeAct.class::cast);
        }
        boolean isOld = stored.state().clockMillis() - partner.trusted().trust().sinceMillis() > TRUST_MILLIS;
        return report.isPresent() || isOld ? follow() : Optional.empty();
    }

    /** First what was under way from the child, then its balances. */
    private Optional<PledgeAct> exit() {
        Hash root = stored.root();
        return letter.status(root)
                .map(status -> new PledgeAct.Sighting(root, Optional.empty(), 0, status))
                .flatMap(seen -> report(seen, List.of(), Optional.empty()))
                .filter(act -> !act.payouts().isEmpty())
                .map(PledgeAct.class::cast)
                .or(() -> ChildExit.next(stored, letter, rule));
    }

    /** With the next payments, if they can arrive. */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private Optional<PledgeAct.Report> report(
            PledgeAct.Sighting seen, List<ValidatorStep> steps, Optional<BlockHeader> header) {
        Pledge pledge = partner.pledge();
        long room = stored.available() + stored.confirmedBy(seen.status()) - stored.confirmed();
        Remittance.Batch batch = nextBatch(stored, letter)
                .filter(rest -> ReportRule.takesPayments(stored, seen)
                        && !DisputedTexts.maySplit(rest, stored.state())
                        && rest.previous().equals(stored.inbox())
                        && rest.units() <= room
                        && letter.evidence()
                                .number(Evidence.endOf(pledge, rest), seen.root())
                                .equals(Optional.of(rest.after())))
                .orElse(Remittance.Batch.NONE);
        List<Remittance.Batch> batches = batch.payments().isEmpty() ? List.of() : List.of(batch);
        List<JournalPage> pages = batches.isEmpty() ? page(seen.root()).stream().toList() : List.of();
        Remittance.Batch paid = pages.stream()
                .map(JournalPage::remittances)
                .filter(sent -> !sent.isEmpty())
                .map(sent -> new Remittance.Batch(stored.inbox(), stored.received(), sent))
                .findFirst()
                .orElse(batch);
        List<AccountPath> paths = new Letters.Content(partner, batches, pages, List.of())
                .reportEntries().stream()
                        .flatMap(entry -> letter.evidence().path(entry).stream())
                        .toList();
        Bytes evidence = new Evidence(Optional.empty(), steps, header, paths, stored.isChecked(), pages).encoded();
        return partner.outbox()
                .digestAt(stored.confirmedBy(seen.status()))
                .map(confirmed -> new PledgeAct.Report(pledge, seen, confirmed, paid, evidence));
    }

    /** The next page in the state with this root, if a free report can bring it. */
    private Optional<JournalPage> page(Hash root) {
        long taken = stored.journal().taken();
        return letter.evidence().pages().stream()
                .flatMap(page -> page.from(taken).stream())
                .findFirst()
                .filter(page -> stored.isChecked()
                        && stored.journal().takesFreePage()
                        && letter.evidence().has(page, stored.pledge(), root)
                        && JournalRules.fits(stored, page));
    }

    /** As far as fits a transaction, and as the steps lead. */
    private Optional<PledgeAct> follow() {
        Evidence trusted = partner.trusted();
        Partnership.Anchor from = Evidence.anchor(trusted.trust());
        List<ValidatorStep> steps = new ArrayList<>(trusted.steps());
        Deque<Integer> ends = new ArrayDeque<>();
        int bytes = trusted.encoded().size();
        for (ValidatorStep step : letter.evidence().steps()) {
            if (from.slot().isAfter(step.slot())) {
                continue;
            }
            bytes += ProofCodec.encode(step).length + Integer.BYTES;
            if (bytes > EVIDENCE_BYTES_MAX) {
                break;
            }
            steps.add(step);
            if (step instanceof ValidatorStep.Certified certified
                    && step.slot().isAfter(from.slot())
                    && !Evidence.anchor(certified).validators().equals(from.validators())) {
                ends.push(steps.size());
            }
        }
        return ends.stream()
                .limit(1)
                .map(end -> new Evidence(trusted.charter(), steps.subList(0, end), Optional.empty(), List.of()))
                .map(evidence -> new PledgeAct.Follow(
                        partner.open().terms(),
                        from,
                        Evidence.anchor(evidence.finality().orElseThrow()),
                        evidence.encoded()))
                .filter(act -> Evidence.proves(act, rule))
                .map(PledgeAct.class::cast)
                .findFirst();
    }
}
