package org.kindling.club;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.kindling.api.books.StatementAnswer;

/**
 * The day on which the bank has booked a transfer, as the reference of a booking states it.
 *
 * <p>Stored statements are computed with these rules, so they never change.
 */
public record BankDate(LocalDate day) {
    private static final Pattern REFERENCE = Pattern.compile("Bank (transfer|return) of (\\d{4}-\\d\\d-\\d\\d)");

    /** Of a deposit, of a withdrawal, and of the correction for a debit that was returned. */
    public static Optional<BankDate> of(StatementAnswer.Kind kind, String reference) {
        Matcher parts = REFERENCE.matcher(reference);
        boolean isTransfer = kind == StatementAnswer.Kind.DEPOSIT || kind == StatementAnswer.Kind.WITHDRAWAL;
        try {
            return parts.matches()
                            && (parts.group(1).equals("return") ? kind == StatementAnswer.Kind.CORRECTION : isTransfer)
                    ? Optional.of(new BankDate(LocalDate.parse(parts.group(2))))
                    : Optional.empty();
        } catch (DateTimeException noDate) {
            return Optional.empty();
        }
    }

    /** The bank's text stays out of the ledger: it may contain account numbers and addresses. */
    public String transferReference() {
        return "Bank transfer of " + day;
    }

    public String returnReference() {
        return "Bank return of " + day;
    }

    /** Whether a booking at this time still counts on the day. A year is closed after the following March, UTC. */
    public boolean isOpenAt(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC).isBefore(LocalDate.of(day.getYear() + 1, 4, 1));
    }
}
