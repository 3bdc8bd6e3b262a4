package org.kindling.peer.core.chain.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;

/**
 * The time in which nothing could be written, and the periods for objections that it prolongs. Without {@link
 * Feature#PAUSES} there is no such time.
 */
public final class Pauses {
    /** Further periods end without a wake-up of the network. */
    private static final int DEADLINES_MAX = 16;

    private static final List<Address> DEADLINES =
            IntStream.range(0, DEADLINES_MAX).mapToObj(EntryKind.DEADLINES::at).toList();

    private Pauses() {}

    /** The addresses of all words of {@link EntryKind#DEADLINES}. */
    public static List<Address> deadlineEntries() {
        return DEADLINES;
    }

    /** The length of all pauses so far. */
    public static long total(StateView state) {
        return state.number(EntryKind.PAUSED.at());
    }

    /** The time in an entry plus the pauses since it was set; 0 if it has none. */
    static long time(StateView state, Address entry) {
        long millis = state.number(entry);
        return millis == 0 ? 0 : millis + total(state) - state.number(EntryKind.PAUSED_BEFORE.at(entry, 0));
    }

    static void setTime(StateEditor state, Address entry, long millis) {
        state.setNumber(entry, millis);
        if (state.has(Feature.PAUSES)) {
            state.setNumber(EntryKind.PAUSED_BEFORE.at(entry, 0), millis == 0 ? 0 : total(state));
        }
    }

    /** As {@link #setTime}, for a time before which the network must be awake; 0 ends the period. */
    static void setDeadline(StateEditor state, Address entry, long millis) {
        long replaced = time(state, entry);
        setTime(state, entry, millis);
        if ((millis > 0 || replaced > 0) && state.has(Feature.PAUSES)) {
            List<Long> all = deadlines(state);
            all.remove(Long.valueOf(replaced - total(state)));
            if (millis > 0) {
                all.add(millis - total(state));
            }
            store(state, all.stream().sorted().toList());
        }
    }

    /** When the next period ends unless there is a further pause. */
    public static OptionalLong nextDeadline(StateView state) {
        long first = state.number(DEADLINES.get(0));
        return first == 0 ? OptionalLong.empty() : OptionalLong.of(first + total(state));
    }

    /** Moves the clock, and counts the time from the beginning of a pause on. */
    public static void setClock(StateEditor state, long clockMillis) {
        long pause = pauseUntil(state, clockMillis);
        if (pause > 0) {
            state.setNumber(EntryKind.PAUSED.at(), total(state) + pause);
        }
        state.setNumber(EntryKind.CLOCK.at(), clockMillis);
    }

    private static long pauseUntil(StateView state, long clockMillis) {
        long begin = state.number(EntryKind.PAUSE_BEGIN.at());
        return begin == 0 ? 0 : Math.max(0, clockMillis - Math.max(begin, state.clockMillis()));
    }

    /** The state as the transactions of a block with this clock would find it. */
    public static StateView at(StateView state, long clockMillis) {
        Account clock = new Account(Amount.ZERO, Math.max(clockMillis, state.clockMillis()));
        Account paused = new Account(Amount.ZERO, total(state) + pauseUntil(state, clockMillis));
        return new Later(state, clock, paused);
    }

    private record Later(StateView state, Account clock, Account paused) implements StateView {
        @Override
        public Account account(Address address) {
            return address.equals(EntryKind.CLOCK.at())
                    ? clock
                    : address.equals(EntryKind.PAUSED.at()) ? paused : state.account(address);
        }

        @Override
        public <T> T atOnce(Function<StateView, T> read) {
            return state.atOnce(still -> read.apply(new Later(still, clock, paused)));
        }
    }

    /** Forgets the deadlines that the clock has reached. */
    public static void dropReached(StateEditor state) {
        long reached = state.clockMillis() - total(state);
        if (nextDeadline(state).orElse(Long.MAX_VALUE) <= state.clockMillis()) {
            store(state, deadlines(state).stream().filter(due -> due > reached).toList());
        }
    }

    /** Sets the time after which the lack of a further block is a pause. */
    public static void expectBlockBy(StateEditor state, long millis) {
        state.setNumber(EntryKind.PAUSE_BEGIN.at(), millis);
    }

    private static List<Long> deadlines(StateView state) {
        List<Long> all = new ArrayList<>();
        DEADLINES.stream().map(state::number).takeWhile(due -> due > 0).forEach(all::add);
        return all;
    }

    private static void store(StateEditor state, List<Long> ascending) {
        for (int i = 0; i < DEADLINES_MAX; i++) {
            state.setNumber(DEADLINES.get(i), i < ascending.size() ? ascending.get(i) : 0);
        }
    }
}
