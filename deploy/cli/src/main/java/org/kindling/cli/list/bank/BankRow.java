package org.kindling.cli.list.bank;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A row of a bank's file.
 *
 * @param line of a table; in CAMT, the number of the transaction
 * @param cause why it has no transfer; otherwise empty text
 * @param isBad whether it is not understood
 */
public record BankRow(int line, Texts texts, Optional<Transfer> transfer, String cause, boolean isBad) {
    /**
     * @param party the payer of incoming money, and the payee of outgoing money; may be empty
     * @param others cells of unknown meaning, by the number of their column
     * @param released the payer and the references of a table, as a34d8bc has put them into the mark
     */
    public record Texts(String party, List<String> references, Map<Integer, String> others, List<String> released) {
        public String text() {
            return references.stream().filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
        }
    }

    /**
     * Money that the bank has booked, in the currency of the network.
     *
     * @param units negative if it has left the account
     * @param fee what the bank has taken besides
     * @param id the bank's own; may be empty
     * @param isReturn whether it takes back an earlier one
     */
    public record Transfer(LocalDate date, long units, long fee, String id, boolean isReturn) {
        /** What it does to the balance. */
        public long change() {
            return units - fee;
        }
    }

    static BankRow of(int line, Texts texts, Transfer transfer) {
        return transfer.units() == 0 && transfer.fee() == 0
                ? ignored(line, texts, "the amount is 0")
                : new BankRow(line, texts, Optional.of(transfer), "", false);
    }

    static BankRow ignored(int line, Texts texts, String cause) {
        return new BankRow(line, texts, Optional.empty(), cause, false);
    }

    static BankRow unsettled(int line, Texts texts) {
        return ignored(line, texts, "pending or cancelled");
    }

    static BankRow foreign(int line, Texts texts, String currency, BankFile.Terms terms) {
        return ignored(
                line,
                texts,
                "in " + currency
                        + (BankFile.isCurrency(terms.unit().symbol())
                                ? ", which is not the currency of the network"
                                : "; if the network counts in that, add --currency " + currency));
    }

    static BankRow bad(int line, Texts texts, IllegalArgumentException cause) {
        return new BankRow(line, texts, Optional.empty(), String.valueOf(cause.getMessage()), true);
    }

    public String subject() {
        return Stream.of(texts.party(), texts.text())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(": "));
    }
}
