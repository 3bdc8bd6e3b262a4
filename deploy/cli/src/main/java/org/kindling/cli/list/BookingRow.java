package org.kindling.cli.list;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.club.ImportPlan;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;

/**
 * A row of payments or deposits.
 *
 * @param subject the recipient or the payer, as the file has it
 * @param note why it has this state; may be empty
 * @param item empty if the row is not to be booked at all
 */
record BookingRow(int line, RowState state, String subject, String note, Optional<ImportPlan.Row> item) {
    static BookingRow without(int line, RowState state, String subject, String cause) {
        return new BookingRow(line, state, subject, cause, Optional.empty());
    }

    BookingRow as(RowState next, String cause) {
        return new BookingRow(line, next, subject, cause, item);
    }

    /** A new row for this recipient. */
    BookingRow to(Address recipient, String cause) {
        return new BookingRow(
                line, RowState.NEW, subject, cause, item.map(known -> known.with(Optional.of(recipient))));
    }

    /** Such as {@code lines 4,9}, as options take them. */
    static String lines(List<BookingRow> rows) {
        return rows.stream()
                .map(row -> Integer.toString(row.line()))
                .collect(Collectors.joining(",", rows.size() == 1 ? "line " : "lines ", ""));
    }

    Optional<Address> recipient() {
        return item.flatMap(ImportPlan.Row::to);
    }

    Optional<Hash> mark() {
        return item.map(ImportPlan.Row::mark);
    }

    /** As a plan gets it: only a new row has its recipient, so that no other one is booked. */
    Optional<ImportPlan.Row> wanted() {
        return item.map(known -> state == RowState.NEW ? known : known.with(Optional.empty()));
    }
}
