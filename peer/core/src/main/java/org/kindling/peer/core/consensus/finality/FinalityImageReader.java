package org.kindling.peer.core.consensus.finality;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Validators;

/**
 * Reads the output of {@link FinalityImageWriter}.
 *
 * <p>Each method throws an {@link IllegalArgumentException} or a {@link java.nio.BufferUnderflowException} on invalid
 * input, and allocates no more than the input can fill.
 */
final class FinalityImageReader {
    private final ByteBuffer in;

    FinalityImageReader(Bytes image) {
        this.in = ByteBuffer.wrap(image.toArray());
    }

    long number() {
        return in.getLong();
    }

    Slot slot() {
        return Slot.of(number());
    }

    Hash hash() {
        return new Hash(bytes(Hash.SIZE));
    }

    PublicKey key() {
        return new PublicKey(bytes(PublicKey.SIZE));
    }

    private Bytes bytes(int count) {
        byte[] bytes = new byte[count];
        in.get(bytes);
        return Bytes.wrap(bytes);
    }

    Checkpoint checkpoint() {
        return new Checkpoint(slot(), hash());
    }

    /** Reads a count, then runs the reader of an element as many times. */
    void each(Runnable one) {
        int count = in.getInt();
        Check.argument(count >= 0, "negative count %s", count);
        for (int i = 0; i < count; i++) {
            one.run();
        }
    }

    Electorate electorate() {
        Validators now = validators();
        Validators before = validators();
        return now.equals(before) ? Electorate.of(now) : new Electorate(now, before);
    }

    private Validators validators() {
        Map<PublicKey, Long> weights = new TreeMap<>();
        each(() -> weights.put(key(), number()));
        return Validators.of(weights);
    }

    void end() {
        Check.argument(!in.hasRemaining(), "%s bytes after the end", in.remaining());
    }
}
