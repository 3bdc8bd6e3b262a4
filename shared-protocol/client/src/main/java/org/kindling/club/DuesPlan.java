package org.kindling.club;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.kindling.api.books.BookingKind;
import org.kindling.api.books.RequestAnswer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;

/**
 * Asks for dues so that no day is paid for twice. Dues of the same category with other terms end. A caller that
 * remembers its steps ends them first, so that they cannot run on into the new ones after an interruption.
 */
public final class DuesPlan {
    private final BooksView books;
    private final Wish wish;
    private final Set<Hash> replaced;
    private final Map<Batch, List<Payload.Ask.Share>> batches = new LinkedHashMap<>();
    private final List<Payload> endings = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();

    /**
     * A repetition for new members sets neither flag, so that it ends no reduced dues and undoes no waiver.
     *
     * @param replaces whether running dues with other terms end
     * @param asksAgain also for periods whose dues were declined, waived or ended
     */
    public record Wish(
            Address treasury,
            List<Payload.Ask.Share> shares,
            Purpose purpose,
            Schedule schedule,
            boolean replaces,
            boolean asksAgain) {
        /** Whether a consent to a request gives no more than this wish says. */
        public boolean includes(Request terms, int paid) {
            Schedule other = terms.schedule();
            return shares.contains(new Payload.Ask.Share(terms.payer(), terms.amount()))
                    && terms.payee().equals(treasury)
                    && terms.purpose().equals(purpose)
                    && other.months() == schedule.months()
                    && !other.day(paid).isBefore(schedule.day(0))
                    && !other.day(other.periods()).isAfter(schedule.day(schedule.periods()));
        }
    }

    public enum Reason {
        /** The payer is left out, because its running dues have other terms. */
        OTHER_TERMS,
        /** Periods are left out, because their dues were declined, waived or ended. */
        WAIVED,
        /** Some days would have no dues. If that is avoidable, the payer is left out. */
        GAP,
        /** Replaced dues have charged days for which later ones ask, as a34d8bc could leave them. */
        CHARGED_TWICE,
        /** The state has exactly this request, and the list does not: it was made a moment ago, or before a fork. */
        JUST_ASKED
    }

    /** @param refuses whether gaps leave no payer at all */
    public record Finding(Reason reason, PublicKey payer, Optional<Gap> gap, boolean refuses) implements Objection {}

    /**
     * Days without dues, in a period of which other dues charge the rest.
     *
     * @param isAvoidable whether dues that begin with the first of these days would close it, or dues that run now
     *     would charge some of them
     */
    public record Gap(LocalDate first, LocalDate last, boolean isAvoidable) {}

    /** What one transaction can ask of several payers. */
    private record Batch(Purpose purpose, Schedule schedule, long serial) {}

    private DuesPlan(BooksView books, Wish wish, Set<Hash> replaced) {
        this.replaced = replaced;
        this.books = books;
        this.wish = wish;
    }

    /** The requests that are missing, then the answers that end replaced dues. */
    public static Plan<Finding> of(BooksView books, Wish wish) {
        return continuing(books, wish, List.of());
    }

    /** @param earlier what an interrupted run has signed; the dues that it has ended count as replaced, not waived */
    public static Plan<Finding> continuing(BooksView books, Wish wish, List<Payload> earlier) {
        Set<Hash> replaced = new LinkedHashSet<>();
        for (Payload step : earlier) {
            Payloads.answer(step)
                    .filter(answer -> answer.action() != Payload.Answer.Action.ACCEPT)
                    .ifPresent(answer -> replaced.add(answer.request().id()));
        }
        return new DuesPlan(books, wish, replaced).plan();
    }

    /** Whether a request needs this plan. Two single payments are two, whatever they are for. */
    public static boolean covers(Purpose purpose, Schedule schedule) {
        return purpose.kind() == Purpose.Kind.DUES && schedule.isRecurring();
    }

    /** The recurring dues of a payer among these requests; without a category, those of all. */
    public static List<RequestAnswer> orders(List<RequestAnswer> requests, String payer, Optional<String> category) {
        return requests.stream()
                .filter(order -> order.payer().equals(payer) && order.kind() == BookingKind.DUES && order.months() > 0)
                .filter(order -> category.stream().allMatch(order.category().orElse("")::equalsIgnoreCase))
                .toList();
    }

    /** Whether an order charges a day of this schedule. */
    public static boolean charges(RequestAnswer order, Schedule schedule) {
        return DuesPeriods.days(BooksView.terms(order).schedule(), 0, order.periods())
                .intersects(DuesPeriods.days(schedule, 0, schedule.periods()));
    }

    /** Whether further periods can begin. */
    public static boolean runs(RequestAnswer order) {
        return order.waits() || order.state() == RequestAnswer.State.ACTIVE;
    }

    /** An order without consent cannot be stopped, only withdrawn. */
    public static Payload ending(RequestAnswer order) {
        return new Payload.Answer(
                BooksView.terms(order), order.waits() ? Payload.Answer.Action.WITHDRAW : Payload.Answer.Action.STOP);
    }

    private Plan<Finding> plan() {
        List<RequestAnswer> requests = books.requests(wish.treasury(), /* isOnlyAlive= */ false);
        boolean hasPayers = false;
        for (Payload.Ask.Share share : wish.shares().stream().distinct().toList()) {
            String payer = books.text(Address.of(share.payer()));
            hasPayers |= add(
                    share, orders(requests, payer, Optional.of(wish.purpose().category())));
        }
        if (!hasPayers) {
            findings.replaceAll(each -> new Finding(
                    each.reason(), each.payer(), each.gap(), each.gap().isPresent()));
        }
        List<Payload> payloads = new ArrayList<>();
        batches.forEach((batch, shares) ->
                payloads.addAll(Acts.asks(shares, batch.purpose(), batch.schedule(), batch.serial())));
        payloads.addAll(endings);
        return new Plan<>(payloads, findings);
    }

    /** False if the payer is left out. */
    private boolean add(Payload.Ask.Share share, List<RequestAnswer> orders) {
        PublicKey payer = share.payer();
        DuesPeriods periods = new DuesPeriods(
                orders,
                new DuesPeriods.Terms(share.amount(), wish.purpose(), wish.schedule()),
                wish.asksAgain(),
                replaced);
        if (!wish.replaces() && !periods.rivals().isEmpty()) {
            note(Reason.OTHER_TERMS, payer);
            return false;
        }
        if (periods.sparesDays()) {
            note(Reason.WAIVED, payer);
        }
        Optional<Gap> gap = periods.gap();
        if (gap.isPresent()) {
            findings.add(new Finding(Reason.GAP, payer, gap, /* refuses= */ false));
            if (gap.get().isAvoidable()) {
                return false;
            }
        }
        if (periods.isChargedTwice()) {
            note(Reason.CHARGED_TWICE, payer);
        }
        periods.asks().forEach(part -> ask(payer, part, orders));
        periods.rivals().stream().filter(DuesPlan::runs).forEach(order -> endings.add(ending(order)));
        return true;
    }

    /** The serial counts earlier requests with these terms, so the ledger refuses the second of two equal plans. */
    private void ask(PublicKey payer, DuesPeriods.Terms part, List<RequestAnswer> orders) {
        LongFunction<Request> numbered =
                serial -> new Request(payer, wish.treasury(), part.amount(), part.purpose(), part.schedule(), serial);
        long serial = orders.stream()
                .map(BooksView::terms)
                .filter(earlier -> earlier.equals(numbered.apply(earlier.serial())))
                .count();
        Request request = books.blinded(numbered.apply(serial));
        Progress known = books.progress(request);
        while (!known.equals(Progress.NONE) && known.periods() == 0 && wish.asksAgain()) {
            request = books.blinded(numbered.apply(++serial));
            known = books.progress(request);
        }
        if (known.equals(Progress.NONE)) {
            batches.computeIfAbsent(
                            new Batch(part.purpose(), part.schedule(), request.serial()), any -> new ArrayList<>())
                    .add(new Payload.Ask.Share(payer, part.amount()));
        } else {
            note(Reason.JUST_ASKED, payer);
        }
    }

    private void note(Reason reason, PublicKey payer) {
        findings.add(new Finding(reason, payer, Optional.empty(), /* refuses= */ false));
    }
}
