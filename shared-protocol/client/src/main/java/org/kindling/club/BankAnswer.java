package org.kindling.club;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;

/**
 * What a signer of the treasury has told an import. The ledger keeps it as withdrawn requests to {@link #PAYER}.
 *
 * <p>Rationale: any one signer can make those, and no other key; they move nothing, and outlast a handover.
 *
 * @param subject the mark of a row
 * @param day the bank's date of a row that is {@link Choice#SAME} or has an {@link Choice#OFFSET}
 * @param parts units by the name of a booking
 */
public record BankAnswer(Choice choice, Hash subject, LocalDate day, Map<String, Long> parts) {
    /** A hash, so it has no known secret key. */
    public static final PublicKey PAYER =
            new PublicKey(Hash.sha256("kindling-bank-answers-1".getBytes(StandardCharsets.UTF_8))
                    .bytes());

    /** Ledgers store these names. */
    public enum Choice {
        NONE,
        /** The row is none of the imported ones that look like it. */
        SECOND,
        /** The row is no earlier booking. It is stored only to cancel another answer. */
        NEW,
        /** The row is these bookings; without any, one by hand before a fork. */
        SAME,
        /** The row was booked with the bank's date before a fork. */
        IMPORTED,
        /** The row concerns no member. */
        IGNORED,
        /** The rest of these bookings is in no row of any file. */
        NOT_BANK,
        /** A row that names one member was for another; the subject is the hash of both. */
        PAYS_FOR,
        /** The journal of the file that the parts name offsets a booking; without parts, none does. */
        OFFSET,
        /** What a correction took of a deposit from before a fork is where it belongs. */
        MENDED,
        /** The club has paid a member without a booking; the subject is the hash of member, amount and day. */
        PAID_OUT;

        /** The subject of such an answer about a booking. */
        Hash about(String booking) {
            return Hash.sha256((name() + booking).getBytes(StandardCharsets.UTF_8));
        }
    }

    static BankAnswer of(Choice choice, Hash subject) {
        return new BankAnswer(choice, subject, LocalDate.EPOCH, new TreeMap<>());
    }

    /** @param serial one that no other answer has */
    public List<Payload.Ask> asks(long serial) {
        StringBuilder text = new StringBuilder(choice + "," + subject.hex() + "," + day);
        parts.forEach((name, units) -> text.append(",").append(name).append(",").append(units));
        text.append(";");
        List<Payload.Ask> asks = new ArrayList<>();
        for (int at = 0; at < text.length(); at += PaymentReference.CHARACTERS_MAX) {
            String piece = text.substring(at, Math.min(text.length(), at + PaymentReference.CHARACTERS_MAX));
            Purpose purpose = new Purpose(Purpose.Kind.PAYMENT, category(asks.size()), piece);
            asks.add(new Payload.Ask(
                    List.of(new Payload.Ask.Share(PAYER, Amount.of(1))), purpose, Schedule.ONCE, serial));
        }
        return asks;
    }

    /** The complete answers in these requests of the treasury, in their order. */
    public static List<BankAnswer> in(List<Request> requests) {
        Map<Long, List<String>> pieces = new LinkedHashMap<>();
        for (Request request : requests) {
            List<String> own = pieces.computeIfAbsent(request.serial(), any -> new ArrayList<>());
            if (request.purpose().category().equals(category(own.size()))) {
                own.add(request.purpose().reference());
            }
        }
        return pieces.values().stream()
                .flatMap(own -> parse(String.join("", own)).stream())
                .toList();
    }

    private static String category(int piece) {
        return "Note of a bank import, part " + (piece + 1);
    }

    private static Optional<BankAnswer> parse(String text) {
        String[] words = text.split("[,;]", -1);
        if (!text.endsWith(";") || words.length < 4 || words.length % 2 != 0) {
            return Optional.empty();
        }
        try {
            Map<String, Long> parts = new TreeMap<>();
            for (int at = 3; at + 1 < words.length; at += 2) {
                parts.put(words[at], Amount.of(Long.parseLong(words[at + 1])).units());
            }
            return Optional.of(
                    new BankAnswer(Choice.valueOf(words[0]), Hash.fromHex(words[1]), LocalDate.parse(words[2]), parts));
        } catch (IllegalArgumentException | DateTimeException malformed) {
            return Optional.empty();
        }
    }
}
