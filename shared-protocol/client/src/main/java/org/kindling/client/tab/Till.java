package org.kindling.client.tab;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.kindling.client.tab.ChequeRefused.Reason;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;

/**
 * Accepts the cheques of one payee without a connection. {@link Tabs} tells it of new tabs, and settles.
 *
 * <p>An account has one till: two files would each accept the same cheque.
 */
public final class Till extends TabStore {
    private static final String KIND = "till";
    private static final long CLOCK_ERROR_MILLIS = 60_000;

    /** Wider, since a till without a connection cannot correct its clock. */
    private static final long PROOF_AHEAD_MILLIS = 600_000;

    private final Duration noticeMin;
    private final Duration unsettledMax;

    /**
     * A purchase that is paid.
     *
     * @param tab with this purchase
     * @param earlier what the cheque also pays: purchases that this till had not seen
     */
    public record Sale(HeldTab tab, long amount, long earlier) {}

    private Till(Path file, @Nullable Address payee) throws IOException {
        super(file, KIND, payee);
        this.noticeMin = Duration.ofMillis(Tab.NOTICE_MILLIS);
        this.unsettledMax = Duration.ofDays(1);
    }

    private Till(Till same, Clock clock, Duration noticeMin, Duration unsettledMax) {
        super(same, clock);
        this.noticeMin = noticeMin;
        this.unsettledMax = unsettledMax;
    }

    /** Opens the till of an account, and creates its file if that does not exist. */
    public static Till open(Path file, Address payee) throws IOException {
        return new Till(file, payee);
    }

    /** @throws java.nio.file.NoSuchFileException if there is no till yet */
    public static Till open(Path file) throws IOException {
        return new Till(file, null);
    }

    /** The same till, for tabs that leave it at least this time to settle after their end; the default is 7 days. */
    public Till withNoticeMin(Duration time) {
        return new Till(this, clock, time, unsettledMax);
    }

    /** The same till, whose cheques are due at this age; the default is a day. */
    public Till withUnsettledMax(Duration time) {
        return new Till(this, clock, noticeMin, time);
    }

    public Till withClock(Clock other) {
        return new Till(this, other, noticeMin, unsettledMax);
    }

    /**
     * Accepts a cheque of any amount, and returns when it is on disk. Concurrent calls share a sync.
     *
     * @throws ChequeRefused with the reason
     */
    public Sale accept(Cheque cheque) throws IOException {
        return accept(cheque, cheque.amount().units());
    }

    /** As {@link #accept(Cheque, long)}, for the text of a cheque. */
    public Sale accept(String text, long price) throws IOException {
        try {
            return accept(Cheque.parse(text), price);
        } catch (MalformedException e) {
            throw new ChequeRefused(Reason.UNREADABLE, e);
        }
    }

    /** As {@link #accept(Cheque)}, for exactly this price. */
    public Sale accept(Cheque cheque, long price) throws IOException {
        return journal.apply(() -> {
            HeldTab tab = verified(cheque);
            requireUsable(tab);
            requireNotice(tab.terms());
            long earlier =
                    cheque.total().units() - tab.total() - cheque.amount().units();
            if (earlier < 0) {
                throw ChequeRefused.stale(tab);
            }
            ChequeRefused.require(cheque.amount().units() == price, Reason.WRONG_PRICE);
            long since = tab.running().sinceMillisAfterCheque(clock.millis());
            return new Sale(store(tab.with(cheque, since)), price, earlier);
        });
    }

    /** For a restored till: takes a payer's latest cheque without a sale, also after the end of its tab. */
    @Override
    public HeldTab resume(Cheque latest) throws IOException {
        return journal.apply(() -> {
            HeldTab tab = verified(latest);
            ChequeRefused.require(tab.isOpen(), Reason.CLOSED);
            return store(tab.raisedBy(latest, tab.sinceMillis()));
        });
    }

    /**
     * Takes over the later cheques of another till, such as a copy, and sells no more on tabs that it has begun to
     * close. It may be on the other side of a fork. One of another account changes nothing.
     */
    public void catchUp(Till other) throws IOException {
        if (!other.account().equals(account())) {
            return;
        }
        List<HeldTab> theirs = other.tabs();
        journal.apply(() -> {
            for (HeldTab seen : theirs) {
                Optional<HeldTab> own = find(seen.id());
                if (own.isPresent()) {
                    merge(own.get(), seen);
                }
            }
            return theirs;
        });
    }

    private void merge(HeldTab own, HeldTab seen) {
        HeldTab raised = seen.latest()
                .map(later -> own.raisedBy(later, seen.sinceMillis()))
                .orElse(own);
        boolean hasEnded = seen.isClosing() || seen.status().stage() == Tab.Stage.CLOSED;
        HeldTab merged = hasEnded ? raised.closing() : raised;
        if (!merged.equals(own)) {
            store(merged);
        }
    }

    /**
     * Learns of a tab from its payer. That needs one earlier {@link Tabs#refresh}, which tells the till its validators.
     *
     * @throws ChequeRefused with the reason
     */
    public HeldTab admit(TabProof proof) throws IOException {
        Tab terms = proof.tab();
        ChequeRefused.require(holds(terms), Reason.OTHER_PAYEE);
        requireNotice(terms);
        return journal.apply(() -> {
            Optional<HeldTab> known = find(terms.id());
            HeldTab tab = known.isPresent() && known.get().status().stage() != Tab.Stage.UNKNOWN
                    ? known.get()
                    : proven(known.orElse(HeldTab.of(terms, Tab.Status.of(0))), proof);
            requireUsable(tab);
            if (!known.equals(Optional.of(tab))) {
                Charter charter = trust().orElseThrow().charter();
                proof.proof().finality().ifPresent(certified -> storeNew(tab, charter, certified.slot()));
            }
            return store(tab);
        });
    }

    /** The trust stays as it is. Rationale: a later one would refuse the older proofs of other payers. */
    private HeldTab proven(HeldTab tab, TabProof proof) throws IOException {
        Trust trust = trust().filter(known -> !known.isExpired(clock.millis()))
                .orElseThrow(() -> new ChequeRefused(Reason.UNPROVEN));
        try {
            Tab.Status status = proof.verify(trust);
            ChequeRefused.require(status.stage() != Tab.Stage.UNKNOWN, Reason.UNPROVEN);
            ChequeRefused.require(journal.value(STOPPED).isEmpty(), Reason.UNPROVEN);
            if (proof.proof()
                    .finality()
                    .filter(step -> millisOf(step.slot(), trust) > clock.millis() + PROOF_AHEAD_MILLIS)
                    .isPresent()) {
                throw ChequeRefused.ofFuture();
            }
            return tab.proven(status, /* hasNotice= */ false, clock.millis());
        } catch (ProofRefused e) {
            throw new ChequeRefused(Reason.UNPROVEN, e);
        }
    }

    private void requireNotice(Tab terms) throws ChequeRefused {
        ChequeRefused.require(terms.noticeMillis() >= noticeMin.toMillis(), Reason.SHORT_NOTICE);
    }

    /** Whether the cheques of a tab should be settled now. */
    boolean isDue(HeldTab tab) {
        long now = clock.millis();
        return !tab.isUsable(now) || tab.running().isDue(unsettledMax.toMillis(), now);
    }

    /**
     * Whether a tab is closed without being asked for; the time is a proven one, since a clock can be wrong.
     *
     * <p>Rationale: a restored till needs the time of the notice for {@link #resume}. The cheques of a tab from which
     * it has had none may be in a lost till, or in a peer that gets rent. Only the user gives up a missing cheque.
     */
    static boolean mayClose(HeldTab tab, long provenMillis) {
        if (tab.collectable() < tab.total()) {
            return false;
        }
        return tab.isClosing()
                || (tab.latest().isPresent()
                        && provenMillis
                                > tab.terms().untilMillis() + tab.terms().noticeMillis());
    }

    /** The tabs with accepted cheques that the ledger will not pay, because they are closed or a fork lacks them. */
    public List<HeldTab> lost() throws IOException {
        return tabsWith(TabRecord::isLost);
    }

    /**
     * The used tabs that this network does not confirm, although no loss is proven: its peers refuse the proof, or the
     * tab may be of another network. They keep their last status and take no cheques until a proof comes.
     */
    public List<HeldTab> inDoubt() throws IOException {
        return tabsWith(record -> record.isInDoubt() && record.tab().total() > 0);
    }

    private List<HeldTab> tabsWith(Predicate<TabRecord> property) throws IOException {
        return journal.apply(() -> {
            List<HeldTab> found = new ArrayList<>();
            for (HeldTab tab : all()) {
                if (property.test(recordOf(tab))) {
                    found.add(tab);
                }
            }
            return List.copyOf(found);
        });
    }

    /** After a state of the future, a restored ledger looks like a peer that lags, so the till stops. */
    void requireNotAheadOf(Trust peer) throws IOException {
        Slot latest = journal.apply(this::latestSlot);
        long latestMillis = millisOf(latest, peer);
        if (charter().equals(Optional.of(peer.charter()))
                && latest.isAfter(peer.slot())
                && latestMillis > clock.millis() + CLOCK_ERROR_MILLIS) {
            journal.apply(() -> {
                for (HeldTab tab : all()) {
                    if (tab.isOpen()) {
                        store(recordOf(tab).doubted(tab.sinceMillis()));
                    }
                }
                journal.put(STOPPED, Bytes.of((byte) 1));
                return latest;
            });
            throw new IOException("the till has seen blocks of " + Instant.ofEpochMilli(latestMillis)
                    + " that this peer lacks, and has stopped selling;"
                    + " check this computer's clock, and use a peer that is up to date;"
                    + " if the ledger was restored, repeat this after a payment that is later, or fork the network");
        }
    }

    private static long millisOf(Slot slot, Trust network) {
        return new Trust(network.charter(), network.electorate(), network.validators(), slot).sinceMillis();
    }

    /** Accepts no further cheque of a tab, and returns it with the last one. */
    HeldTab beginClosing(Hash id) throws IOException {
        return journal.apply(() -> store(known(id).closing()));
    }

    @Override
    boolean holds(Tab tab) {
        return tab.payee().equals(account());
    }

    @Override
    long sinceSettlement(HeldTab tab) {
        return clock.millis();
    }
}
