package org.kindling.protocol.ledger;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;

/**
 * The signed running total of a {@link Tab}. The latest one replaces all earlier ones.
 *
 * @param amount what this purchase adds. Rationale: a till that has missed a cheque can still tell the price
 */
public record Cheque(Hash tab, Amount total, Amount amount, Signature signature) {
    /** The length of the encoding: tab, total and amount in 8 bytes each, signature. */
    public static final int SIZE = Hash.SIZE + 2 * Long.BYTES + Signature.SIZE;

    /** Its text begins with this; URL-safe Base64 of the encoding follows. */
    public static final String PREFIX = "kindling-cheque:";

    private static final Pattern TEXT = Pattern.compile(PREFIX + "([\\w-]{150})");
    private static final int SIGNED = SIZE - Signature.SIZE;

    public Cheque {
        Pledge.requireTotal(total.units());
        Check.argument(!amount.isZero() && !total.isLessThan(amount), "a cheque adds from one unit to its total");
    }

    public static Cheque sign(Hash tab, Amount total, Amount amount, KeyPair signer) {
        return new Cheque(tab, total, amount, signer.sign(Pledge.Tag.CHEQUE.of(content(tab, total, amount))));
    }

    private static byte[] content(Hash tab, Amount total, Amount amount) {
        return ByteBuffer.allocate(SIGNED)
                .put(tab.toArray())
                .putLong(total.units())
                .putLong(amount.units())
                .array();
    }

    public boolean isTrulySigned(PublicKey signer, SignatureRule rule) {
        return rule.accepts(signer, Pledge.Tag.CHEQUE.of(content(tab, total, amount)), signature);
    }

    public Bytes encoded() {
        return Bytes.wrap(content(tab, total, amount)).concat(signature.bytes());
    }

    /**
     * Decodes a cheque, without a check of its signature.
     *
     * @throws MalformedException if the bytes are not exactly one cheque
     */
    public static Cheque decode(Bytes bytes) throws MalformedException {
        try {
            Check.argument(bytes.size() == SIZE, "it has %s bytes instead of %s", bytes.size(), SIZE);
            return new Cheque(
                    new Hash(bytes.slice(0, Hash.SIZE)),
                    Amount.of(bytes.longAt(Hash.SIZE)),
                    Amount.of(bytes.longAt(Hash.SIZE + Long.BYTES)),
                    new Signature(bytes.slice(SIGNED, SIZE)));
        } catch (IllegalArgumentException e) {
            throw new MalformedException(Fault.OUT_OF_RANGE, "this is no cheque: " + e.getMessage(), e);
        }
    }

    /** For a QR code, a header of a request, or a message. */
    public String text() {
        return PREFIX
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(encoded().toArray());
    }

    /**
     * Finds a {@link #text}, also in a link; white space counts nowhere.
     *
     * @throws MalformedException if it is no cheque, or was cut
     */
    public static Cheque parse(String text) throws MalformedException {
        Matcher found = TEXT.matcher(text.replaceAll("\\s", ""));
        if (!found.find()) {
            throw new MalformedException(
                    Fault.UNREADABLE, "this is no cheque, or it was cut: one has " + PREFIX + " and 150 characters");
        }
        return decode(Bytes.wrap(Base64.getUrlDecoder().decode(found.group(1))));
    }
}
