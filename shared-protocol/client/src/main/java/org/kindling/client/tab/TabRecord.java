package org.kindling.client.tab;

import java.util.Optional;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Tab;

/**
 * All that a store keeps about the state of one tab, and the one decision of how a peer's answer changes that. Pure.
 * See docs/decisions/0077-a-loss-needs-a-proof.md.
 *
 * @param provenIn the network of the tab's status; empty in a store of release 0.4
 * @param shownIn the slot of the payer's proof from which a till knows the tab, until a peer has proven it
 * @param isInDoubt whether the present network has neither confirmed that status nor replaced it
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
record TabRecord(HeldTab tab, Optional<NetworkId> provenIn, Slot shownIn, boolean isInDoubt) {
    /**
     * The final state that a peer answers from.
     *
     * @param origin the network of which this one is a fork
     * @param known the latest slot of this network that the store has seen; empty if it comes from another one
     */
    record Source(NetworkId network, Optional<NetworkId> origin, Slot slot, Optional<Slot> known) {}

    /**
     * An older state of the same network takes nothing back. A later one can, since a ledger gives up final blocks
     * after a conflict or with an old backup.
     *
     * @param proven empty if the peer has refused a proof
     * @param sinceMillis the {@link HeldTab#sinceMillis} after a settlement or a loss
     */
    TabRecord after(Source source, Optional<TabStore.Seen> proven, long sinceMillis) {
        Slot slot = source.slot();
        boolean isHere = source.known().isPresent()
                && provenIn.map(source.network()::equals).orElse(true);
        boolean lags =
                source.known().filter(known -> known.isAfter(slot)).isPresent() || (isHere && shownIn.isAfter(slot));
        if (proven.isEmpty() || mayBeElsewhere(source, proven.get())) {
            return lags || isInDoubt || (isHere && isMissing()) ? this : doubted(sinceMillis);
        }
        TabStore.Seen seen = proven.get();
        // The tabs are proven after the trust, so the known slot can be older than they are.
        boolean isNews = !lags && (isInDoubt || !source.known().equals(Optional.of(slot)));
        if (!isNews && (isInDoubt || (lags && isMissing()) || !follows(seen.status()))) {
            return this;
        }
        return new TabRecord(
                updated(seen, isHere, sinceMillis),
                Optional.of(source.network()),
                Slot.GENESIS,
                /* isInDoubt= */ false);
    }

    /** Whether the ledger will not pay some of its accepted cheques. */
    boolean isLost() {
        return !tab.isOpen() && tab.unsettled() > 0 && !(isInDoubt && isMissing());
    }

    private boolean isMissing() {
        return tab.status().stage() == Tab.Stage.UNKNOWN;
    }

    /**
     * Another network lacks a tab without any loss, and so does a state before the payer's proof. Release 0.4 took only
     * closed tabs to an unrelated network, and did not keep the slot of that proof.
     */
    private boolean mayBeElsewhere(Source source, TabStore.Seen seen) {
        boolean belongsHere = provenIn.map(home -> home.equals(source.network()) || provenIn.equals(source.origin()))
                .orElse(tab.isOpen() && source.known().isEmpty());
        return !seen.exists() && !isMissing() && !belongsHere;
    }

    /** The flag of a notice stops the sales, also those of earlier releases. */
    TabRecord doubted(long sinceMillis) {
        HeldTab stopped = tab.proven(tab.status(), tab.isOpen(), sinceMillis);
        return new TabRecord(stopped, provenIn, shownIn, /* isInDoubt= */ true);
    }

    private HeldTab updated(TabStore.Seen seen, boolean isHere, long sinceMillis) {
        Tab.Stage before = tab.status().stage();
        Tab.Stage now = seen.status().stage();
        // A till reports lost cheques from the time at which it learns of the loss.
        boolean hasEnded = now != Tab.Stage.OPEN && now != before;
        // A peer that lags must not open a closed tab for further sales.
        boolean isReopened = isHere && before == Tab.Stage.CLOSED && now != before;
        return (isReopened ? tab.closing() : tab)
                .proven(
                        seen.status(),
                        seen.isUnderNotice() || (isHere && !isInDoubt && tab.isUnderNotice()),
                        hasEnded || seen.status().paid() > tab.status().paid() ? sinceMillis : tab.sinceMillis());
    }

    /** Whether acts of the tab lead from its status to this one. */
    private boolean follows(Tab.Status next) {
        return switch (tab.status().stage()) {
            case UNKNOWN -> true;
            case OPEN ->
                next.stage() != Tab.Stage.UNKNOWN && next.paid() >= tab.status().paid();
            case CLOSED -> next.equals(tab.status());
        };
    }
}
