package org.kindling.protocol.proof;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Vote;

/**
 * What one ledger verifies of another as a rule. The check needs no state and no clock, and its cost is bounded by the
 * size of a transaction.
 *
 * <table>
 *   <caption>What each act has</caption>
 *   <tr><td>open<td>the charter, and a certificate of the validators to trust; none for the founders
 *   <tr><td>follow<td>the same, then the steps to later validators, which end with a certificate
 *   <tr><td>report<td>a certificate with its final header; the path of the status, and with payments that of their end
 *   <tr><td>exit<td>paths
 * </table>
 *
 * @param isChecked whether it opens a checked child, or is a report between one and its parent. Such a report also has
 *     the path of the journal's length, and may have one page, whose end replaces that of the payments
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record Evidence(
        Optional<Charter> charter,
        List<ValidatorStep> steps,
        Optional<BlockHeader> header,
        List<AccountPath> accounts,
        boolean isChecked,
        List<JournalPage> pages) {

    /** The only version that version 3 of the rules accepts. */
    public static final int VERSION = 1;

    static final int CHECKED_VERSION = 2;

    public Evidence {
        steps = List.copyOf(steps);
        accounts = List.copyOf(accounts);
        pages = List.copyOf(pages);
        Check.argument(isChecked || pages.isEmpty(), "only a checked child and its parent have journals");
    }

    /** Without a journal. */
    public Evidence(
            Optional<Charter> charter,
            List<ValidatorStep> steps,
            Optional<BlockHeader> header,
            List<AccountPath> accounts) {
        this(charter, steps, header, accounts, /* isChecked= */ false, List.of());
    }

    /** The same opening for a checked child; both sides need it. */
    public static PledgeAct.Open checked(PledgeAct.Open open) {
        Evidence plain = decode(open.evidence()).orElseThrow();
        Bytes marked = new Evidence(
                        plain.charter, plain.steps, plain.header, plain.accounts, /* isChecked= */ true, List.of())
                .encoded();
        return new PledgeAct.Open(
                open.terms(), open.role(), open.name(), open.treasury(), open.contact(), open.password(), marked);
    }

    /** The same as {@link #isChecked()} for a valid encoding, which begins with its version. */
    public static boolean isChecked(Bytes encoded) {
        return encoded.size() > 1 && encoded.at(1) == CHECKED_VERSION;
    }

    /** The transactions of the other ledger that a valid act carries. */
    public static List<Transaction> journal(PledgeAct act) {
        return act instanceof PledgeAct.Report report && isChecked(report.evidence())
                ? decode(report.evidence()).stream()
                        .flatMap(given -> given.pages.stream())
                        .flatMap(page -> page.transactions().stream())
                        .toList()
                : List.of();
    }

    /** Names a ledger and the validators of a certificate, or else its founders. */
    public static Evidence of(Charter charter, Optional<ValidatorStep.Certified> finality) {
        return new Evidence(Optional.of(charter), List.copyOf(finality.stream().toList()), Optional.empty(), List.of());
    }

    /** Paths alone. */
    public static Evidence of(List<AccountPath> accounts) {
        return new Evidence(Optional.empty(), List.of(), Optional.empty(), accounts);
    }

    /** Empty if the bytes are not exactly one. */
    public static Optional<Evidence> decode(Bytes bytes) {
        try {
            return Optional.of(PartnerCodec.EVIDENCE.decode(bytes.toArray()));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    public Bytes encoded() {
        return Bytes.wrap(PartnerCodec.toSchema(this).toByteArray());
    }

    /** The last step, if that is a certificate. */
    public Optional<ValidatorStep.Certified> finality() {
        return !steps.isEmpty() && steps.getLast() instanceof ValidatorStep.Certified last
                ? Optional.of(last)
                : Optional.empty();
    }

    /** The trust in the validators of {@link #finality}, or in the founders, without a check. It needs the charter. */
    public Trust trust() {
        Trust founders = Trust.inFounders(charter.orElseThrow());
        return finality().map(founders::in).orElse(founders);
    }

    /** What a ledger stores of a trust. */
    public static Partnership.Anchor anchor(Trust trust) {
        NetworkSpec rules = trust.charter().rules();
        return anchor(
                trust.charter().network(),
                rules.rulesId(),
                rules.voting().checkpointSlots(),
                trust.electorate(),
                trust.slot());
    }

    /** The same for the signers of a certificate. Rationale: a report then needs no charter. */
    public static Partnership.Anchor anchor(ValidatorStep.Certified step) {
        Vote.Content content = step.certificate().content();
        return anchor(
                content.network(),
                content.rulesId(),
                step.span(),
                step.certificate().electorate().root(),
                step.slot());
    }

    private static Partnership.Anchor anchor(NetworkId network, int rulesId, long span, Hash electorate, Slot slot) {
        byte[] numbers = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(rulesId)
                .putLong(span)
                .array();
        return new Partnership.Anchor(
                Pledge.Tag.VALIDATORS.of(network.hash().toArray(), numbers, electorate.toArray()), slot);
    }

    /** The entry with the status of a partnership. */
    public static Address statusOf(Pledge pledge) {
        return EntryKind.PARTNER.at(pledge.address(), 0);
    }

    /** The entry with the running total after these payments. */
    public static Address endOf(Pledge pledge, Remittance.Batch batch) {
        return EntryKind.SENT.at(pledge.address(), batch.digest());
    }

    /** The nonce of an entry in the state with this root; empty if no path proves it. */
    public Optional<Long> number(Address entry, Hash root) {
        return path(entry).flatMap(path -> path.verify(root)).map(Account::nonce);
    }

    public Optional<AccountPath> path(Address address) {
        return accounts.stream().filter(path -> path.address().equals(address)).findFirst();
    }

    /** Whether it names a ledger with validators, and at most one certificate of that ledger. */
    public boolean isIntroduction() {
        return charter.filter(named -> named.rules().voting().isOn()).isPresent()
                && header.isEmpty()
                && accounts.isEmpty()
                && pages.isEmpty()
                && (steps.isEmpty()
                        || steps.size() == 1 && finality().map(Evidence::anchor).equals(Optional.of(anchor(trust()))));
    }

    /** Whether a client with the earlier trust of this act would move to its later one. */
    public static boolean proves(PledgeAct.Follow act, SignatureRule rule) {
        return decode(act.evidence()).filter(given -> given.leads(act, rule)).isPresent();
    }

    private boolean leads(PledgeAct.Follow act, SignatureRule rule) {
        Optional<ValidatorStep.Certified> last = finality();
        if (last.isEmpty() || header.isPresent() || !accounts.isEmpty() || isChecked) {
            return false;
        }
        int named = act.from().slot().equals(Slot.GENESIS) ? 0 : 1;
        Evidence start = new Evidence(charter, steps.subList(0, named), Optional.empty(), List.of());
        try {
            return start.isIntroduction()
                    && act.terms().roleOf(charter.orElseThrow().fingerprint()).isPresent()
                    && anchor(start.trust()).equals(act.from())
                    && anchor(start.trust().through(steps.subList(0, steps.size() - 1), last.get(), rule))
                            .equals(act.to());
        } catch (ProofRefused | IllegalArgumentException | ArithmeticException refused) {
            // Another ledger may name slots and weights that no honest one has.
            return false;
        }
    }

    /** Whether the state that this act names is final by its validators, and has its status and its payments. */
    public static boolean proves(PledgeAct.Report act, SignatureRule rule) {
        return decode(act.evidence())
                .filter(given -> given.charter.isEmpty() && given.contains(act) && given.certifies(act.seen(), rule))
                .isPresent();
    }

    private boolean contains(PledgeAct.Report act) {
        Hash root = act.seen().root();
        Remittance.Batch batch = act.batch();
        boolean pays = !batch.payments().isEmpty();
        boolean hasEnd = pages.isEmpty()
                ? !pays || number(endOf(act.pledge(), batch), root).equals(Optional.of(batch.after()))
                : pages.size() == 1
                        && has(pages.get(0), act.pledge(), root)
                        && pages.get(0).remittances().equals(batch.payments());
        return hasEnd
                && accounts.size() == (isChecked ? 2 : 1) + (pays || !pages.isEmpty() ? 1 : 0)
                && number(statusOf(act.pledge()), root)
                        .equals(Optional.of(act.seen().status().stored()))
                && (!isChecked
                        || number(JournalPage.lengthOf(act.pledge()), root).isPresent());
    }

    /** Whether it has the transaction that follows this length of a journal. */
    public boolean hasPageAfter(long length) {
        return pages.stream().anyMatch(page -> page.before() <= length && length < page.after());
    }

    /** Whether a path proves this page in the state with this root. */
    public boolean has(JournalPage page, Pledge pledge, Hash root) {
        return number(page.endOf(pledge), root).equals(Optional.of(page.after()));
    }

    private boolean certifies(PledgeAct.Sighting seen, SignatureRule rule) {
        if (seen.signed().isEmpty()) {
            return steps.isEmpty() && header.isEmpty() && !isChecked;
        }
        Optional<ValidatorStep.Certified> step = finality();
        return steps.size() == 1
                && step.map(Evidence::anchor).equals(seen.signed())
                && header.filter(last -> last.stateRoot().equals(seen.root()) && last.timeMillis() == seen.timeMillis())
                        .map(BlockHeader::id)
                        .equals(step.map(
                                given -> given.certificate().content().source().block()))
                && step.orElseThrow().isTrulySigned(rule)
                && pages.stream()
                        .allMatch(page -> page.isTrulySigned(
                                step.orElseThrow().certificate().content(), rule));
    }
}
