package org.kindling.cli.books.request;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.api.books.RequestAnswer;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.KeyChangeWords;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;

/** Requests and orders as people read them. */
record RequestWords(Club club) {
    /** @param requests as the API describes them */
    private record Output(List<RequestAnswer> requests) {}

    /** Such as {@code 10.00 EUR a month from 2027-01-01 to 2027-12-31}. */
    String amount(Amount amount, Schedule schedule) {
        return club.text(amount.units())
                + (schedule.isRecurring()
                        ? " " + every(schedule.months()) + " from " + schedule.day(0) + " to "
                                + schedule.day(schedule.periods()).minusDays(1)
                        : "");
    }

    static String every(int months) {
        return months == 1 ? "a month" : months == 3 ? "a quarter" : "a year";
    }

    /** In a sentence. */
    String of(Request request) {
        String prefix = club.network().addressPrefix();
        return amount(request.amount(), request.schedule()) + ", by " + club.name(request.payer()) + " to "
                + club.name(request.payee().text(prefix)) + " (" + PurposeOption.words(request.purpose()) + ")";
    }

    /** What an answer does to an order, beyond its terms. */
    List<String> effects(RequestAnswer order, Payload.Answer.Action action) {
        List<String> lines = new ArrayList<>();
        order.paidByHand().ifPresent(units -> {
            boolean isSafe = KeyChangeWords.hasMandates(club);
            lines.add(club.text(units) + " were paid by hand"
                    + (units % order.amount() != 0
                            ? "; only whole periods count"
                            : isSafe ? ", and are not collected again" : ""));
            if (!isSafe && action == Payload.Answer.Action.ACCEPT) {
                lines.add("warning: under version 3 of the rules, a validator of an earlier release collects them"
                        + " again; 'kindling network upgrade' ends that");
            }
        });
        if (order.months() == 0) {
            return lines;
        }
        if (order.arrears() > 0) {
            lines.add(club.text(order.arrears())
                    + switch (action) {
                        case ACCEPT ->
                            " are due already"
                                    + (order.state() == RequestAnswer.State.STOPPED
                                            ? "; no further period begins"
                                            : "");
                        case DECLINE, WITHDRAW -> " that are due will not be paid";
                        case STOP -> afterStop(order);
                    });
        }
        if (action == Payload.Answer.Action.ACCEPT) {
            drainWarning(Club.terms(order), order.arrears()).ifPresent(lines::add);
        } else if (action == Payload.Answer.Action.STOP) {
            lines.add(
                    KeyChangeWords.hasMandates(club)
                            ? "keep this peer running until the stop is in a block"
                            : "warning: under version 3 of the rules, periods that begin before the stop"
                                    + " is in a block are still collected, also from later deposits;"
                                    + " 'kindling network upgrade' ends that");
        }
        return lines;
    }

    /** Follows the amount of the arrears. */
    String afterStop(RequestAnswer order) {
        return " stay due"
                + (KeyChangeWords.hasMandates(club)
                        ? " as a request, and are collected only after: kindling request pay WALLET "
                                + Dispatch.shortId(order.id())
                        : "");
    }

    /** For a consent to arrears that the payer can neither pay now nor take back. */
    Optional<String> drainWarning(Request order, long arrears) {
        return KeyChangeWords.hasMandates(club) || arrears <= club.funds(order.payer())
                ? Optional.empty()
                : Optional.of("warning: the account lacks the " + club.text(arrears)
                        + " that are due at once. Under version 3 of the rules later deposits pay them, even after a"
                        + " stop or with a new key; 'kindling network upgrade' ends that");
    }

    void print(List<RequestAnswer> requests, String ifNone, Printer printer) {
        if (printer.isJson()) {
            printer.json(new Output(requests));
        } else if (requests.isEmpty()) {
            printer.message(ifNone);
        } else {
            printer.table(
                    List.of("id", "state", "payer", "payee", "amount", "due", "arrears", "for"),
                    requests.stream().map(this::row).toList());
        }
    }

    private List<String> row(RequestAnswer request) {
        Request terms = Club.terms(request);
        return List.of(
                Dispatch.shortId(request.id()),
                (request.months() > 0 && request.waits() ? "not agreed" : Slug.of(request.state()))
                        + (request.needsConsent().orElse(false) ? ", needs consent" : "")
                        + request.cosigned()
                                .map(keys -> ", signed by " + club.signerNames(keys))
                                .orElse(""),
                club.name(request.payer()),
                club.name(request.payee()),
                amount(terms.amount(), terms.schedule()),
                (request.months() > 0 ? request.nextDate() : request.date()).orElse("-"),
                request.arrears() > 0 ? club.text(request.arrears()) : "-",
                PurposeOption.words(terms.purpose()));
    }
}
