package org.kindling.cli.network.conflict;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.kindling.cli.support.Printer;
import org.kindling.peer.core.chain.ConflictSide;
import org.kindling.protocol.Printable;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Transaction;

/**
 * What one side of a conflict has and the other lacks, for people and as JSON.
 *
 * @param concernsOtherLedgers whether any of the transactions is an act of a partnership
 */
record SideReport(Height finalHeight, Instant finalTime, List<Line> transactions, boolean concernsOtherLedgers) {

    /**
     * One payment, or another transaction.
     *
     * @param finalAt the time of its block; empty if it is not final on this side either
     * @param fate if the other side goes on
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    record Line(
            Hash id,
            Optional<Instant> finalAt,
            String sender,
            String senderName,
            long nonce,
            Optional<String> to,
            Optional<String> toName,
            Optional<Long> amount,
            Optional<String> reference,
            String words,
            ConflictSide.Fate fate) {}

    static SideReport of(NetworkSpec spec, ConflictSide side, ConflictSide other) {
        SideNames names = new SideNames(spec, side.names(), other.names());
        return new SideReport(
                side.lastFinal().height(),
                time(side.lastFinal()),
                side.missingOn(other).stream().map(entry -> line(entry, names)).toList(),
                side.missingOn(other).stream()
                        .flatMap(entry ->
                                Payloads.pledgeAct(entry.transaction().body().payload()).stream())
                        .anyMatch(act -> act.tabConcerned().isEmpty()));
    }

    private static Line line(ConflictSide.Entry entry, SideNames names) {
        Transaction transaction = entry.transaction();
        // What goes into a pledge must not look like a transfer: no key could spend one to that address.
        Optional<Payment> plain = entry.payment()
                .filter(any -> Payloads.pledgeAct(transaction.body().payload()).isEmpty());
        Optional<Address> to = plain.map(Payment::to);
        Payload payload = plain.<Payload>map(one -> new Payload.Transfer(List.of(one)))
                .orElse(transaction.body().payload());
        return new Line(
                transaction.id(),
                entry.block().map(SideReport::time),
                names.address(transaction.sender()),
                names.name(transaction.sender()),
                transaction.body().nonce(),
                to.map(names::address),
                to.map(names::name),
                entry.payment().map(payment -> payment.amount().units()),
                PaymentReference.within(transaction)
                        .or(() -> PaymentReference.in(transaction).map(PaymentReference::text)),
                names.sentence(transaction.body().sender(), payload),
                entry.fate());
    }

    static Instant time(BlockHeader block) {
        return Instant.ofEpochMilli(block.timeMillis()).truncatedTo(ChronoUnit.SECONDS);
    }

    void print(Path ledger, Printer printer) {
        printer.line("");
        printer.line("only in '" + ledger + "', which is final up to " + finalTime
                + (transactions.isEmpty() ? ": nothing" : ":"));
        if (!transactions.isEmpty()) {
            printer.table(
                    List.of("final", "on the other side", "nonce", "transaction"),
                    transactions.stream()
                            .map(line -> List.of(
                                    line.finalAt().map(Instant::toString).orElse("not yet"),
                                    Slug.of(line.fate()),
                                    Long.toString(line.nonce()),
                                    line.words()
                                            + line.reference()
                                                    .map(text -> " (" + Printable.line(text) + ")")
                                                    .orElse("")))
                            .toList());
        }
        if (concernsOtherLedgers) {
            printer.line(
                    "A partner, a child or the parent may have taken payments of this side. If it is abandoned, and"
                            + " payments then stay under way, end that partnership and compare the books with its treasurer.");
        }
    }

    /** What to do about these transactions once their side is abandoned. */
    void printAdvice(String resend, Printer printer) {
        printer.line("");
        printer.line("This holds only if 'kindling status' says that the peer has caught up.");
        transactions.stream()
                .filter(line ->
                        line.to().isPresent() || (line.amount().isPresent() && line.fate() == ConflictSide.Fate.OPEN))
                .map(Line::fate)
                .distinct()
                .sorted()
                .forEach(fate -> printer.line(advice(fate, resend)));
        if (transactions.stream().anyMatch(line -> line.to().isEmpty())) {
            printer.line(
                    "The other transactions do not count either: repeat removals, new keys and names that are still wanted."
                            + " Pay nothing by hand for a tab: its till collects again with 'kindling tab settle'.");
        }
    }

    private static String advice(ConflictSide.Fate fate, String resend) {
        return switch (fate) {
            case VOID -> "void       not paid, and never will be: the payer pays again";
            case OPEN -> "open       do not pay again; this sends the original, which counts only once: " + resend;
            case REPEATED -> "repeated   do not pay again: the payer has sent the same amount to the same account here";
            case DUPLICATE ->
                "duplicate  repeated, but the original is still valid; unless both are meant, the payer runs: kindling wallet cancel WALLET --nonce NONCE --account PAYER";
        };
    }
}
