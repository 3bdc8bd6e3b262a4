package org.kindling.client.tab;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.kindling.client.tab.ChequeRefused.Reason;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.proof.ProofCodec;

/**
 * Signs the cheques of one payer without a connection. {@link Tabs} opens its tabs.
 *
 * <p>Hand over the cheques of a tab one after the other: a till refuses one that a later one has overtaken.
 */
public final class ChequeBook extends TabStore {
    private static final String KIND = "cheque book";

    /** So many cheques of a tab can be taken back in a row. */
    private static final int STEPS_MAX = 16;

    private ChequeBook(Path file, @Nullable Address payer) throws IOException {
        super(file, KIND, payer);
    }

    private ChequeBook(ChequeBook same, Clock clock) {
        super(same, clock);
    }

    /** Opens the cheque book of an account, and creates its file if that does not exist. */
    public static ChequeBook open(Path file, Address payer) throws IOException {
        return new ChequeBook(file, payer);
    }

    /** @throws java.nio.file.NoSuchFileException if there is no cheque book yet */
    public static ChequeBook open(Path file) throws IOException {
        return new ChequeBook(file, null);
    }

    public ChequeBook withClock(Clock other) {
        return new ChequeBook(this, other);
    }

    /**
     * Signs a cheque, and returns when it is on disk. Of the payee's tabs that cover the price, it takes the one that
     * ends first.
     *
     * @throws ChequeRefused if there is none
     */
    public Cheque pay(Wallet wallet, Address payee, long price) throws IOException {
        Predicate<HeldTab> isOfPayee = tab -> tab.terms().payee().equals(payee);
        return journal.apply(() -> sign(wallet, narrowed(all(), isOfPayee, Reason.UNKNOWN_TAB), price));
    }

    /** As {@link #pay(Wallet, Address, long)}, from the tab with this id. */
    public Cheque pay(Wallet wallet, Hash id, long price) throws IOException {
        return journal.apply(() -> sign(wallet, List.of(known(id)), price));
    }

    private static List<HeldTab> narrowed(List<HeldTab> tabs, Predicate<HeldTab> fits, Reason otherwise)
            throws ChequeRefused {
        List<HeldTab> fitting = tabs.stream().filter(fits).toList();
        ChequeRefused.require(!fitting.isEmpty(), otherwise);
        return fitting;
    }

    private Cheque sign(Wallet wallet, List<HeldTab> offered, long price) throws IOException {
        List<HeldTab> tabs = narrowed(offered, HeldTab::isOpen, Reason.CLOSED);
        tabs = narrowed(tabs, each -> each.isUsable(clock.millis()), Reason.OVER);
        tabs = narrowed(tabs, each -> each.terms().signer().equals(wallet.publicKey()), Reason.OTHER_SIGNER);
        tabs = narrowed(tabs, each -> each.left() >= price, Reason.OVERDRAWN);
        HeldTab tab = Collections.min(
                tabs, Comparator.comparingLong(each -> each.terms().untilMillis()));
        Cheque cheque = tab.running().plus(price).cheque(price, wallet.key());
        List<Earlier> earlier = earlier(tab.id());
        earlier.add(0, new Earlier(tab.latest(), tab.sinceMillis()));
        keepEarlier(tab.id(), earlier);
        store(tab.with(cheque, clock.millis()));
        return cheque;
    }

    private record Earlier(Optional<Cheque> cheque, long sinceMillis) {}

    /** What was the latest cheque before each one that can be taken back, newest first. */
    private List<Earlier> earlier(Hash id) throws IOException {
        return read(earlierKey(id), in -> {
                    List<Earlier> found = new ArrayList<>();
                    while (in.hasMore()) {
                        found.add(new Earlier(HeldTab.cheque(in.bytes()), in.number()));
                    }
                    return found;
                })
                .orElseGet(ArrayList::new);
    }

    private void keepEarlier(Hash id, List<Earlier> earlier) {
        Fields out = new Fields();
        earlier.stream()
                .limit(STEPS_MAX)
                .forEach(each -> out.add(each.cheque().map(Cheque::encoded).orElse(Bytes.EMPTY))
                        .add(each.sinceMillis()));
        journal.put(earlierKey(id), out.bytes());
    }

    /**
     * Takes back a cheque that was not handed over, or was refused; otherwise the next one pays for it too. A till that
     * has accepted it refuses the next one as stale. Repeating this changes nothing.
     *
     * <p>The cheque before it is then the latest one, and can be taken back too, unless it is settled or was resumed.
     */
    public HeldTab takeBack(Cheque cheque) throws IOException {
        return journal.apply(() -> {
            HeldTab tab = known(cheque.tab());
            if (tab.total() == cheque.total().minus(cheque.amount()).units()) {
                return tab;
            }
            List<Earlier> earlier = earlier(tab.id());
            ChequeRefused.require(
                    tab.latest().equals(Optional.of(cheque)) && tab.unsettled() > 0 && !earlier.isEmpty(),
                    Reason.NOT_LATEST);
            keepEarlier(tab.id(), earlier.subList(1, earlier.size()));
            return store(
                    tab.without(cheque, earlier.get(0).cheque(), earlier.get(0).sinceMillis()));
        });
    }

    /** Continues from a till's {@link ChequeRefused#latest latest} cheque, and so takes back the refused one. */
    @Override
    public HeldTab resume(Cheque latest) throws IOException {
        return journal.apply(() -> {
            HeldTab tab = verified(latest);
            keepEarlier(tab.id(), List.of());
            // It cannot be taken back, so it must not count as newer than the cheques of other tabs.
            return store(tab.with(latest, 0));
        });
    }

    /** For a till that has not been online since the tab was opened. */
    public Optional<TabProof> proof(Hash id) throws IOException {
        return journal.apply(() -> {
            Tab terms = known(id).terms();
            return read(
                    proofKey(id),
                    in -> new TabProof(terms, ProofCodec.decode(in.bytes().toArray())));
        });
    }

    void keep(TabProof proof) throws IOException {
        journal.apply(() -> {
            Bytes encoded = Bytes.wrap(ProofCodec.encode(proof.proof()));
            journal.put(proofKey(proof.tab().id()), new Fields().add(encoded).bytes());
            return proof;
        });
    }

    @Override
    boolean holds(Tab tab) {
        return Address.of(tab.payer()).equals(account());
    }

    @Override
    long sinceSettlement(HeldTab tab) {
        return tab.sinceMillis();
    }
}
