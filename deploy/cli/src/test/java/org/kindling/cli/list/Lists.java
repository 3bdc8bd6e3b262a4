package org.kindling.cli.list;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.cli.list.bank.BankFile;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.Table;
import org.kindling.club.ImportPlan;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Purpose;

/** The three readers, for a network in euros in which each name has an account. */
final class Lists {
    static final Unit EUROS = new Unit("EUR", 2);

    private Lists() {}

    static List<MemberList.Person> members(byte[] file) {
        return MemberList.read(Table.read(file, MemberList.LAYOUT, Map.of()), line -> false);
    }

    static List<BookingRow> payments(byte[] file, String round, Map<Column, String> columns) {
        return PaymentList.read(
                Table.read(file, PaymentList.LAYOUT, columns),
                new PaymentList.Terms(EUROS, "kd", Purpose.NONE, round, Optional.empty()),
                name -> new Address(Hash.sha256(utf8(name)).bytes().slice(0, Address.SIZE)));
    }

    static List<BookingRow> payments(byte[] file) {
        return payments(file, "", Map.of());
    }

    static BankFile bank(byte[] file, Map<Column, String> columns) {
        return BankFile.open(file, columns).apply(new BankFile.Terms(EUROS, "EUR", Optional.empty(), Map.of()));
    }

    static List<BookingRow> deposits(byte[] file) {
        return BankList.read(bank(file, Map.of()), "").stream()
                .map(BankList.Entry::row)
                .toList();
    }

    static List<ImportPlan.Row> items(List<BookingRow> rows) {
        return rows.stream().flatMap(row -> row.item().stream()).toList();
    }

    static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
