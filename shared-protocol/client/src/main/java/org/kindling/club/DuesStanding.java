package org.kindling.club;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.kindling.api.books.RequestAnswer;

/** Where one person stands with the dues. */
public enum DuesStanding {
    /** Nothing is due. */
    PAID,
    LATE,
    DECLINED,
    /** No dues were asked for, or they were waived or ended. */
    EXEMPT;

    /** @param dues all of one payer, newest first */
    public static DuesStanding of(List<RequestAnswer> dues, long nowMillis) {
        if (dues.stream().anyMatch(each -> each.arrears() > 0)) {
            return LATE;
        }
        if (!declined(dues, nowMillis).isEmpty()) {
            return DECLINED;
        }
        boolean hasEnded = dues.stream().noneMatch(RequestAnswer::isAlive)
                && latest(dues).stream()
                        .allMatch(each -> each.state() == RequestAnswer.State.WITHDRAWN
                                || each.state() == RequestAnswer.State.STOPPED);
        return hasEnded ? EXEMPT : PAID;
    }

    /** Those that were declined and not asked for again, unless the payer keeps up by hand. */
    public static List<RequestAnswer> declined(List<RequestAnswer> dues, long nowMillis) {
        return latest(dues).stream()
                .filter(each -> each.state() == RequestAnswer.State.DECLINED)
                .filter(each -> each.paidByHand().isEmpty()
                        || each.paid()
                                < Math.max(1, BooksView.terms(each).schedule().dueAt(nowMillis)))
                .toList();
    }

    /** The newest of each category. */
    private static List<RequestAnswer> latest(List<RequestAnswer> dues) {
        Map<String, RequestAnswer> newest = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        dues.forEach(each -> newest.putIfAbsent(each.category().orElse(""), each));
        return List.copyOf(newest.values());
    }
}
