package org.kindling.cli.list;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Purpose;

/**
 * A row of payments or deposits.
 *
 * @param subject the recipient or the payer, as the file has it
 * @param note why it has this state; may be empty
 * @param item empty if the row is not to be booked at all
 */
record BookingRow(int line, RowState state, String subject, String note, Optional<Item> item) {
    /**
     * @param mark the same for this row in every file
     * @param to empty while no member is known
     */
    record Item(Hash mark, Amount amount, Purpose purpose, Optional<Address> to) {
        Payload.Booking booking(Address recipient) {
            return new Payload.Booking(
                    List.of(new Payment(recipient, amount)), purpose, Optional.empty(), Optional.of(mark));
        }
    }

    static BookingRow without(int line, RowState state, String subject, String cause) {
        return new BookingRow(line, state, subject, cause, Optional.empty());
    }

    BookingRow as(RowState next, String cause) {
        return new BookingRow(line, next, subject, cause, item);
    }

    /** A new row for this recipient. */
    BookingRow to(Address recipient, String cause) {
        return new BookingRow(
                line,
                RowState.NEW,
                subject,
                cause,
                item.map(known -> new Item(known.mark(), known.amount(), known.purpose(), Optional.of(recipient))));
    }

    Optional<Address> recipient() {
        return item.flatMap(Item::to);
    }
}
