package org.kindling.cli.books.request;

import java.util.List;
import org.kindling.api.books.RequestAnswer;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.Amount;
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
                Slug.of(request.state())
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
