package org.kindling.club;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.kindling.api.books.StatementAnswer.Kind;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;

/**
 * A deposit, a correction or a withdrawal between the treasury and one member.
 *
 * @param name by which answers refer to it; the same while it is begun and once it is made
 * @param units negative if the member pays
 * @param begun its request, while that waits for signers or for its collection
 */
public record BankEntry(
        Hash id,
        String name,
        Instant time,
        Address member,
        long units,
        Purpose purpose,
        Optional<Hash> corrects,
        Optional<Hash> mark,
        Optional<Request> begun) {
    /** Begins the reference of a row's second deposit. It has no bank's date, because the money came only once. */
    public static final String REBOOKED = "Reassigned: ";

    /** The last bits of a reversal's serial count the requests that were withdrawn; the others name its row. */
    private static final int ATTEMPT_BITS = 8;

    public static BankEntry of(Request begun, Address treasury, Instant time) {
        boolean isCredit = begun.from().equals(treasury);
        return new BankEntry(
                begun.id(),
                nameOf(begun.id()),
                time,
                isCredit ? begun.payee() : begun.from(),
                (isCredit ? 1 : -1) * begun.amount().units(),
                begun.purpose(),
                begun.corrects(),
                markOf(begun),
                Optional.of(begun));
    }

    /** Ledgers store these names. */
    public static String nameOf(Hash id) {
        return id.hex().substring(0, 12);
    }

    /** Whether a booking by hand says that no row of a bank stands for it. */
    public static boolean isCash(Purpose purpose) {
        return Stream.of(purpose.category(), purpose.reference())
                .anyMatch(text -> text.matches("(?iu)cash|bargeld|efectivo|espèces"));
    }

    /** A reversal whose serial names the row with this mark. The rules prescribe the mark of the request itself. */
    public static Request forRow(Request reversal, Hash mark, Function<Request, Progress> state) {
        return LongStream.iterate(Acts.serial(mark) >> ATTEMPT_BITS << ATTEMPT_BITS, serial -> serial + 1)
                .mapToObj(serial -> Acts.withSerial(reversal, serial))
                .filter(request -> state.apply(request).equals(Progress.NONE)
                        || state.apply(request).isAlive())
                .findFirst()
                .orElseThrow();
    }

    public static Optional<Hash> markOf(Request request) {
        return Charge.reversedKind(request).isPresent() && request.serial() >> ATTEMPT_BITS > 0
                ? Optional.of(ofSerial(request.serial()))
                : request.once().filter(any -> request.purpose().kind() == Purpose.Kind.DEPOSIT);
    }

    static Hash ofSerial(long serial) {
        return Hash.sha256(
                ByteBuffer.allocate(Long.BYTES).putLong(serial >> ATTEMPT_BITS).array());
    }

    public Optional<BankDate> bankDate() {
        return BankDate.of(Kind.valueOf(purpose.kind().name()), purpose.reference());
    }

    public boolean isImported() {
        return mark.isPresent() && bankDate().isPresent();
    }

    /** The bank's if it is imported, and otherwise that of the ledger. */
    public LocalDate day() {
        return isImported() ? bankDate().orElseThrow().day() : LocalDate.ofInstant(time, ZoneOffset.UTC);
    }
}
