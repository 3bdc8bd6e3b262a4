package org.kindling.peer.core.chain.entry;

import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Tab;

/** The tabs in the entries of the state. */
public final class StoredTabs {
    private StoredTabs() {}

    public static Tab.Status status(StateView state, Pledge tab) {
        return Tab.Status.of(state.number(entry(tab)));
    }

    public static Address entry(Pledge tab) {
        return EntryKind.TAB.at(tab.address(), 0);
    }

    /** When the notice is over, with the pauses so far; 0 if none was given. */
    public static long dueMillis(StateView state, Pledge pledge) {
        return Pauses.time(state, dueEntry(pledge));
    }

    public static Address dueEntry(Pledge pledge) {
        return EntryKind.PLEDGE_DUE.at(pledge.address(), 0);
    }

    /** Whether a notice was given, and is over. */
    public static boolean isDue(StateView state, Pledge pledge) {
        long due = dueMillis(state, pledge);
        return due > 0 && state.clockMillis() >= due;
    }

    public static void open(StateEditor state, Pledge tab) {
        state.setNumber(entry(tab), new Tab.Status(Tab.Stage.OPEN, 0).stored());
        state.setNumber(EntryKind.PLEDGES.at(), state.pledges() + 1);
    }

    public static void settle(StateEditor state, Pledge tab, long paid, boolean closes) {
        state.setNumber(entry(tab), new Tab.Status(closes ? Tab.Stage.CLOSED : Tab.Stage.OPEN, paid).stored());
        if (closes) {
            Pauses.setTime(state, dueEntry(tab), 0);
        }
    }

    /**
     * The notice is longer by one rest, in which an outage counts as no pause. Rationale: as deadlines, which end a
     * rest, tabs would displace those of recoveries.
     */
    public static void giveNotice(StateEditor state, Tab tab) {
        long rest = Math.min(state.number(EntryKind.IDLE.at()), tab.noticeMillis());
        Pauses.setTime(state, dueEntry(tab.pledge()), state.clockMillis() + tab.noticeMillis() + rest);
    }
}
