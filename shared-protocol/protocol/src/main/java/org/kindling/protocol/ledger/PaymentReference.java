package org.kindling.protocol.ledger;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;
import org.kindling.protocol.crypto.Hash;

/**
 * What a payment is for: an inscription that consists of a fixed prefix, the id of the transfer and a text in UTF-8.
 *
 * <p>It counts if the sender of the transfer wrote it, and if no earlier one on the chain names the same transfer.
 *
 * <p>It works under all rules. From version 2 on, a {@link Payload.Transfer} can contain its reference.
 *
 * @param payment id of the transaction with the transfer
 * @param text one line in any script; see {@link Printable#line}
 */
public record PaymentReference(Hash payment, String text) {
    /** The longest text, in Unicode code points. */
    public static final int CHARACTERS_MAX = 140;

    private static final Bytes PREFIX = Bytes.wrap("kindling-reference-1:".getBytes(StandardCharsets.US_ASCII));
    private static final int TEXT_START = PREFIX.size() + Hash.SIZE;
    private static final int UTF8_BYTES_MAX = 4;
    private static final int BYTES_MAX = TEXT_START + CHARACTERS_MAX * UTF8_BYTES_MAX;

    public PaymentReference {
        requireText(text);
    }

    static void requireText(String text) {
        int characters = text.codePointCount(0, text.length());
        Check.argument(
                characters <= CHARACTERS_MAX,
                "a reference has at most %s characters, not %s",
                CHARACTERS_MAX,
                characters);
        requireLine(text, "reference");
    }

    static void requireLine(String text, String what) {
        Check.argument(!text.isBlank() && !Printable.isOnlyFormat(text), "a %s without text", what);
        Check.argument(
                Printable.isLine(text), "a %s has no line breaks, control characters or invisible characters", what);
    }

    /** The payload that stores this reference in the ledger. */
    public Payload.Inscription inscription() {
        return new Payload.Inscription(
                PREFIX.concat(payment.bytes()).concat(Bytes.wrap(text.getBytes(StandardCharsets.UTF_8))));
    }

    /** The reference that this transaction stores; empty if it stores something else. */
    public static Optional<PaymentReference> in(Transaction transaction) {
        return transaction.body().payload() instanceof Payload.Inscription inscription
                ? in(inscription.content())
                : Optional.empty();
    }

    /** The reference that this payment contains itself. */
    public static Optional<String> within(Transaction transaction) {
        return transaction.body().payload() instanceof Payload.Transfer transfer
                ? transfer.reference()
                : transaction
                        .body()
                        .payload()
                        .statedPurpose()
                        .map(Purpose::reference)
                        .filter(text -> !text.isEmpty());
    }

    private static Optional<PaymentReference> in(Bytes content) {
        if (!content.startsWith(PREFIX) || content.size() <= TEXT_START || content.size() > BYTES_MAX) {
            return Optional.empty();
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(
                            content.slice(TEXT_START, content.size()).toArray()))
                    .toString();
            return Optional.of(new PaymentReference(new Hash(content.slice(PREFIX.size(), TEXT_START)), text));
        } catch (CharacterCodingException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
