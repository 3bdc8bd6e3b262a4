package org.kindling.protocol.ledger;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;

/**
 * A bank transfer between two partners that only this ledger books. It changes their debt, and moves no units.
 *
 * <p>Rationale: it is an inscription, which the clients of all releases decode.
 *
 * @param isReceived whether this club has got the money; otherwise it has paid
 */
public record BankTransfer(Pledge pledge, boolean isReceived, long units) {
    private static final Bytes MARK = Bytes.wrap("kindling/bank".getBytes(StandardCharsets.US_ASCII));
    private static final int BYTES = MARK.size() + Hash.SIZE + Long.BYTES;

    public BankTransfer {
        Check.argument(units > 0, "a transfer of zero units");
        Pledge.requireTotal(units);
    }

    public Payload.Inscription payload() {
        return new Payload.Inscription(Bytes.wrap(ByteBuffer.allocate(BYTES)
                .put(MARK.toArray())
                .put(pledge.id().toArray())
                .putLong(isReceived ? units : -units)
                .array()));
    }

    /** Empty for any other inscription. */
    public static Optional<BankTransfer> decode(Bytes content) {
        if (content.size() != BYTES || !content.slice(0, MARK.size()).equals(MARK)) {
            return Optional.empty();
        }
        Pledge pledge = new Pledge(new Hash(content.slice(MARK.size(), BYTES - Long.BYTES)));
        long signed = content.longAt(BYTES - Long.BYTES);
        return signed == 0 || signed > Pledge.TOTAL_MAX || signed < -Pledge.TOTAL_MAX
                ? Optional.empty()
                : Optional.of(new BankTransfer(pledge, signed > 0, Math.abs(signed)));
    }
}
