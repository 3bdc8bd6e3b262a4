package org.kindling.peer.core.discovery.dial;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.addressbook.Contact;
import org.kindling.peer.core.discovery.task.RandomChoices;

/**
 * Schedule of feeler connections, which only test whether a contact answers (Heilman 2015 §7).
 *
 * <p>One at a time, the first after two minutes, then about every two minutes; four times as often while too few
 * contacts are tried. Rationale: after a restart or a loss of links it is too late to find out which addresses are
 * valid. In the first minutes the ordinary dials test addresses anyway.
 *
 * <p>Every second feeler goes to an inbound peer that was never dialled, if there is one: its link proves nothing about
 * the address that it claims. Only every second, because an inbound peer chooses itself.
 */
public final class FeelerSchedule {
    private static final int SPEED_UP = 4;

    private final Limits.Discovery limits;
    private final AddressBook book;
    private final RandomChoices choices;
    private long nextMillis = Long.MIN_VALUE;

    FeelerSchedule(Limits.Discovery limits, AddressBook book, RandomChoices choices) {
        this.limits = limits;
        this.book = book;
        this.choices = choices;
    }

    boolean isDueAt(long nowMillis) {
        return nowMillis >= nextMillis;
    }

    /**
     * Chooses the contact to test now and schedules the next feeler.
     *
     * @param isDialable whether a contact may be dialled at all
     * @param inbound inbound peers that were never dialled
     */
    Optional<Contact> choose(
            long nowMillis, Predicate<Contact> isDialable, Predicate<Contact> isLinked, List<Contact> inbound) {
        boolean isFirst = nextMillis == Long.MIN_VALUE;
        nextMillis = nowMillis + choices.about(isFirst ? limits.feelerMillis() : pauseMillis());
        if (isFirst) {
            return Optional.empty();
        }
        Optional<Contact> candidate =
                inbound.isEmpty() ? Optional.empty() : Optional.of(inbound.get(choices.below(inbound.size())));
        boolean isInboundTurn = candidate.isPresent() && choices.below(2) == 0;
        return isInboundTurn
                ? candidate
                : book.chooseFeeler(nowMillis, isDialable, isLinked).or(() -> candidate);
    }

    private long pauseMillis() {
        return book.tried() < limits.triedWanted() ? limits.feelerMillis() / SPEED_UP : limits.feelerMillis();
    }

    long nextDeadlineMillis() {
        return nextMillis;
    }
}
