package org.kindling.client.tab;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.club.rent.RentPlan;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Wait;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Trust;

/**
 * What tabs need a connection for: opening, settling and closing. They need version 3 of the rules, and validators.
 *
 * <p>Immutable and thread-safe. Repeating a call that was interrupted is harmless, except that {@link #open} reserves
 * again: after a failure, {@link #refresh} shows whether the tab exists.
 */
public final class Tabs {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final LedgerAccess peer;
    private final TabReader reader;
    private final @Nullable TabSender sender;
    private final Duration timeout;

    /** @deprecated use {@code tabs()} of either client */
    @Deprecated
    public Tabs(TabPeer peer) {
        this(new LedgerAccess.Partial() {
            @Override
            public <A> A read(ApiRoute.Target<Void, A> target) throws IOException {
                return peer.read(target);
            }

            @Override
            public Trust.Proven prove(List<Address> entries) throws IOException {
                return peer.prove(entries);
            }

            @Override
            public void submit(Transaction transaction) throws IOException {
                peer.submit(transaction);
            }
        });
    }

    /** Without a sender: it can refresh, and settle as long as that is free. */
    Tabs(LedgerAccess peer) {
        this(peer, null, TIMEOUT);
    }

    private Tabs(LedgerAccess peer, @Nullable TabSender sender, Duration timeout) {
        this.peer = peer;
        this.reader = new TabReader(peer);
        this.sender = sender;
        this.timeout = timeout;
    }

    /** Can also open, give notice, settle when that is not free, and close the tabs of which this is the payee. */
    public Tabs with(TabSender other) {
        return new Tabs(peer, other, timeout);
    }

    /** Waits so long for finality; the default is two minutes. */
    public Tabs withTimeout(Duration time) {
        return new Tabs(peer, sender, time);
    }

    /** A {@link Tab#serial}. */
    public static long newSerial() {
        return RANDOM.nextLong() & Amount.MAX_UNITS;
    }

    /** Reserves units for a payee, with the usual notice, and returns when the tab is final and in the book. */
    public HeldTab open(ChequeBook book, Address payee, long units, Instant until) throws IOException {
        TabSender payer = requireSender();
        return open(
                book,
                new Tab(
                        payer.account(),
                        payee,
                        payer.key(),
                        Amount.of(units),
                        until.toEpochMilli(),
                        Tab.NOTICE_MILLIS,
                        newSerial()));
    }

    /** The same with any terms. */
    public HeldTab open(ChequeBook book, Tab terms) throws IOException {
        Check.argument(book.holds(terms), "the cheque book is of another account");
        Check.argument(terms.untilMillis() > book.clock.millis(), "the end of the tab has passed");
        String payer =
                book.account().text(reader.refreshed(book).charter().rules().addressPrefix());
        Hash id = requireSender().send().of(Payload.Pledging.of(new PledgeAct.OpenTab(terms)));
        // Where debts are private, a peer may refuse the proof of a tab that it does not list.
        Wait.upTo(timeout)
                .until(() -> list(payer, /* isOnlyAlive= */ true).stream()
                                .anyMatch(tab -> tab.id().equals(terms.id()))
                        && reader.areAll(List.of(terms), TabStore.Seen::exists));
        reader.refreshed(book);
        return book.tab(terms.id()).orElseThrow(() -> notFinal(id));
    }

    /** After the end of a tab, begins the time after which its rest returns; for the payer, or an administrator. */
    public Hash giveNotice(Tab terms) throws IOException {
        return requireSender().send().of(Payload.Pledging.of(new PledgeAct.Notice(terms)));
    }

    /**
     * The tabs of which an address is payer or payee, newest first, as a peer tells them without a proof.
     *
     * @param isOnlyAlive whether to leave out the closed ones
     */
    public List<TabAnswer> list(String account, boolean isOnlyAlive) throws IOException {
        return reader.list(account, isOnlyAlive);
    }

    /** Brings a till or a cheque book up to the final state, also an empty or a restored one, and returns its tabs. */
    public List<HeldTab> refresh(TabStore store) throws IOException {
        reader.refreshed(store);
        return store.tabs();
    }

    /** Refreshes a till, settles all its cheques, and waits until that is final. It closes as {@link #settleDue}. */
    public List<Settlement> settle(Till till) throws IOException {
        return settle(till, tab -> true, List.of());
    }

    /**
     * As {@link #settle}, for the tabs that are used up, within three days of their end, or have an old cheque. It
     * closes those that are used up, and with the payee as its sender those that the till has had a cheque of, once
     * the final time of the ledger is past their end and their notice. See also {@link Till#lost}.
     */
    public List<Settlement> settleDue(Till till) throws IOException {
        return settle(till, till::isDue, List.of());
    }

    /** Calls {@link #settleDue} in the background. */
    public Settler keepSettling(Till till, Duration interval, Settler.Listener listener) {
        Check.argument(interval.toMillis() > 0, "an interval is positive, not %s", interval);
        return new Settler(this, till, interval, listener).start();
    }

    /**
     * Accepts no further cheques of these tabs, settles them, and returns their rests. Only for the payee. Cheques that
     * are in a lost till become worthless, so ask the user before closing a tab without a {@link HeldTab#latest} one.
     *
     * @throws IllegalArgumentException for a tab of rent, whose cheques are in the payee's peer
     */
    public List<Settlement> close(Till till, Collection<Hash> ids) throws IOException {
        Check.argument(isPayee(till), "only the payee can close a tab before its notice is over");
        refresh(till);
        Check.argument(
                till.tabs().stream().noneMatch(tab -> ids.contains(tab.id()) && RentPlan.isRent(tab.terms())),
                "a peer has the cheques of rent; close that tab with 'kindling tab settle --close'");
        for (Hash id : ids) {
            till.beginClosing(id);
        }
        return settle(till, tab -> false, ids);
    }

    /** For a payee with several signers: accepts no further cheques of a tab, and returns what closes it. */
    public Payload closing(Till till, Hash id) throws IOException {
        HeldTab tab = till.beginClosing(id);
        return Payload.Pledging.of(SettlementRound.act(tab, peer.read(PeerRoutes.TAB.at(id.hex())), true)
                .orElseThrow());
    }

    private List<Settlement> settle(Till till, Predicate<HeldTab> isDue, Collection<Hash> closing) throws IOException {
        Trust proven = reader.refreshed(till);
        SettlementRound round = new SettlementRound(peer, sender, proven.charter());
        for (HeldTab tab : till.tabs()) {
            if (!tab.isOpen()) {
                continue;
            }
            if (till.isInDoubt(tab.id())) {
                if (tab.unsettled() > 0 || closing.contains(tab.id())) {
                    round.refuse(tab, ChequeRefused.inDoubt());
                }
            } else if (closing.contains(tab.id())
                    || tab.collectable() == tab.terms().amount().units()
                    || (isPayee(till) && Till.mayClose(tab, proven.sinceMillis()))) {
                round.send(till.beginClosing(tab.id()), /* closes= */ true);
            } else if (tab.unsettled() > 0 && isDue.test(tab)) {
                round.send(tab, /* closes= */ false);
            }
        }
        if (!round.awaited().isEmpty()) {
            Wait.upTo(timeout).until(() -> reader.areAll(round.awaited(), round::isDone));
            refresh(till);
        }
        return round.results(till);
    }

    private boolean isPayee(Till till) {
        return sender != null && Address.of(sender.account()).equals(till.account());
    }

    private TabSender requireSender() {
        if (sender == null) {
            throw new IllegalStateException("this needs a wallet: use tabs(wallet)");
        }
        return sender;
    }

    static IOException notFinal(Hash transaction) {
        return new IOException("transaction " + transaction.hex() + " is not final yet; it may still become so");
    }
}
