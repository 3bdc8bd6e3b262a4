package org.kindling.club;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.kindling.api.books.RequestAnswer;
import org.kindling.club.DuesPlan.Gap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;

/** The periods for which one payer is still to be asked, so that no day is charged twice. */
final class DuesPeriods {
    /** Periods from the 31st and from the 28th differ by so many days, which are no gap. */
    private static final int SLACK_DAYS = 3;

    private final Terms terms;
    private final List<RequestAnswer> rivals;
    private final List<Terms> asks = new ArrayList<>();

    /** Days since 1970, as all sets here. */
    private final BitSet charged = new BitSet();

    private final BitSet waived = new BitSet();
    /** What the rivals would charge if they ran on. */
    private final BitSet given = new BitSet();

    private final boolean hasEnded;
    private boolean isChargedTwice;

    record Terms(Amount amount, Purpose purpose, Schedule schedule) {
        LocalDate end() {
            return schedule.day(schedule.periods());
        }
    }

    /**
     * @param orders those of the payer in this category, newest first
     * @param asksAgain also for the days of dues that were declined, waived or ended
     * @param replaced rivals that may have ended already
     */
    DuesPeriods(List<RequestAnswer> orders, Terms terms, boolean asksAgain, Set<Hash> replaced) {
        this.terms = terms;
        this.rivals = orders.stream()
                .filter(order -> isRival(order) || replaced.contains(order.id()))
                .toList();
        BitSet newer = new BitSet();
        for (RequestAnswer order : orders) {
            Schedule schedule = BooksView.terms(order).schedule();
            BitSet kept = days(schedule, 0, kept(order));
            isChargedTwice |= rivals.contains(order) && kept.intersects(charged);
            charged.or(kept);
            if (rivals.contains(order)) {
                given.or(days(schedule, 0, DuesPlan.runs(order) ? order.periods() : schedule.periods()));
            }
            BitSet lost = days(schedule, order.periods(), schedule.periods());
            lost.andNot(newer);
            if (!asksAgain) {
                waived.or(lost);
            }
            newer.or(days(schedule, 0, schedule.periods()));
        }
        waived.andNot(charged);
        waived.andNot(given);
        this.hasEnded = sparesDays() && rivals.isEmpty() && orders.stream().noneMatch(DuesPlan::runs);
        for (RequestAnswer order : rivals) {
            Request old = BooksView.terms(order);
            LocalDate first = terms.schedule().day(0);
            ask(
                    new Terms(old.amount(), old.purpose(), old.schedule()),
                    period -> old.schedule().day(period).isBefore(first));
        }
        ask(terms, period -> !hasEnded);
    }

    /** The running orders with other terms, of which a period would begin during the new dues. */
    List<RequestAnswer> rivals() {
        return rivals;
    }

    /** The periods of the rivals before the new dues, and the new ones that nothing covers. */
    List<Terms> asks() {
        return asks;
    }

    /** Whether some of the days are left out because their dues were declined, waived or ended. */
    boolean sparesDays() {
        return waived.intersects(days(terms.schedule(), 0, terms.schedule().periods()));
    }

    /** Whether a rival has charged days for which later dues ask. */
    boolean isChargedTwice() {
        return isChargedTwice;
    }

    /** Of those that remain after the {@link #asks}, the first that is avoidable, or else the first. */
    Optional<Gap> gap() {
        List<Gap> gaps = new ArrayList<>();
        for (int period = 0; !hasEnded && period < terms.schedule().periods(); period++) {
            BitSet free = days(terms.schedule(), period, period + 1);
            int end = free.length();
            free.andNot(charged);
            free.andNot(waived);
            for (int first = free.nextSetBit(0); first >= 0; first = free.nextSetBit(free.nextClearBit(first))) {
                int after = free.nextClearBit(first);
                if (after - first > SLACK_DAYS) {
                    boolean isAvoidable =
                            after == end || !given.get(first, after).isEmpty();
                    gaps.add(new Gap(LocalDate.ofEpochDay(first), LocalDate.ofEpochDay(after - 1L), isAvoidable));
                }
            }
        }
        return gaps.stream().min(Comparator.comparing(gap -> !gap.isAvoidable()));
    }

    /** Asks for each run of wanted periods of which no day is charged or waived. */
    private void ask(Terms whole, IntPredicate isWanted) {
        Schedule schedule = whole.schedule();
        BitSet free = new BitSet();
        IntStream.range(0, schedule.periods())
                .filter(isWanted)
                .filter(period -> {
                    BitSet days = days(schedule, period, period + 1);
                    return !days.intersects(charged) && !days.intersects(waived);
                })
                .forEach(free::set);
        int first = free.nextSetBit(0);
        while (first >= 0) {
            int until = free.nextClearBit(first);
            asks.add(new Terms(
                    whole.amount(),
                    whole.purpose(),
                    new Schedule(
                            schedule.day(first).toEpochDay(),
                            schedule.zoneMinutes(),
                            schedule.months(),
                            until - first)));
            charged.or(days(schedule, first, until));
            first = free.nextSetBit(until);
        }
    }

    /** How many periods an order charges once the rivals have ended. */
    private int kept(RequestAnswer order) {
        if (!rivals.contains(order) || !DuesPlan.runs(order)) {
            return order.periods();
        }
        return order.paid() + (order.waits() ? 0 : Math.toIntExact(order.arrears() / order.amount()));
    }

    private boolean isRival(RequestAnswer order) {
        Request old = BooksView.terms(order);
        Schedule schedule = old.schedule();
        boolean fits = old.amount().equals(terms.amount())
                && schedule.months() == terms.schedule().months()
                && !schedule.day(schedule.periods()).isAfter(terms.end());
        return DuesPlan.runs(order)
                && !fits
                && schedule.day(0).isBefore(terms.end())
                && !schedule.day(order.periods() - 1).isBefore(terms.schedule().day(0));
    }

    static BitSet days(Schedule schedule, int first, int until) {
        BitSet days = new BitSet();
        days.set(
                Math.toIntExact(schedule.day(first).toEpochDay()),
                Math.toIntExact(schedule.day(until).toEpochDay()));
        return days;
    }
}
