package org.kindling.peer.club.books.statement;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.api.books.StatementAnswer;
import org.kindling.club.BankDate;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.PledgeAct;

/**
 * One change of balances: a {@link Movement}, a fee, a stake or a reward.
 *
 * @param from empty if the units come from no account
 * @param to empty if they go to none
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
record Posting(
        long timeMillis,
        Hash id,
        int part,
        StatementAnswer.Kind kind,
        Optional<Address> from,
        Optional<Address> to,
        long amount,
        Note note) {
    /**
     * @param pays the first and the last day of the periods that are collected; empty for anything else
     * @param request the one that it pays
     * @param recipients of all payments of its transaction; 0 for a fee, a stake and a reward
     * @param foreigner the account in another ledger that pays or is paid
     * @param reverses the kind of the booking that the treasury takes back
     */
    record Note(
            String category,
            String reference,
            List<LocalDate> pays,
            Optional<Hash> corrects,
            Optional<Hash> request,
            int recipients,
            Optional<PledgeAct.Foreigner> foreigner,
            Optional<StatementAnswer.Kind> reverses) {
        static final Note NONE =
                new Note("", "", List.of(), Optional.empty(), Optional.empty(), 0, Optional.empty(), Optional.empty());
    }

    /** The beginning of the bank's date, if that is an earlier day of a year that was open; otherwise its time. */
    long bankMillis(ZoneId zone) {
        return BankDate.of(kind, note.reference())
                .filter(date -> date.isOpenAt(Instant.ofEpochMilli(timeMillis)))
                .filter(date -> date.day().isBefore(LocalDate.ofInstant(Instant.ofEpochMilli(timeMillis), zone)))
                .map(date -> date.day().atStartOfDay(zone).toInstant().toEpochMilli())
                .orElse(timeMillis);
    }

    /** What it does to the sum of the balances of these accounts. */
    long change(Predicate<Address> accounts) {
        return (to.filter(accounts).isPresent() ? amount : 0)
                - (from.filter(accounts).isPresent() ? amount : 0);
    }

    /** @param sign 1 to apply it to these balances, -1 to take it back */
    void addTo(Map<Address, Long> balances, int sign) {
        from.ifPresent(payer -> balances.merge(payer, -sign * amount, Math::addExact));
        to.ifPresent(payee -> balances.merge(payee, sign * amount, Math::addExact));
    }

    Stream<Address> accounts() {
        return Stream.concat(from.stream(), to.stream());
    }

    /** The ids to which its receipts are attached. */
    Stream<Hash> subjects() {
        return note.recipients() == 0 ? Stream.empty() : Stream.concat(note.request().stream(), Stream.of(id));
    }

    Posting plus(long more) {
        return new Posting(timeMillis, id, part, kind, from, to, Math.addExact(amount, more), note);
    }

    Posting withReference(String text) {
        return new Posting(
                timeMillis,
                id,
                part,
                kind,
                from,
                to,
                amount,
                new Note(
                        "",
                        text,
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        note.recipients(),
                        Optional.empty(),
                        Optional.empty()));
    }
}
