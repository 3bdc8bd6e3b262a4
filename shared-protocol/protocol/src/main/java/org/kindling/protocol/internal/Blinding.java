package org.kindling.protocol.internal;

import java.nio.ByteBuffer;
import java.util.function.ToLongFunction;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Request;

/**
 * The key that keeps members from computing an address from a guessed amount. Rationale: paths show which addresses
 * exist. See docs/decisions/0072-masks-are-empty-subtrees.md.
 */
public record Blinding(long first, long second) {
    /** Of a ledger that was never masked; it changes nothing. */
    public static final Blinding NONE = new Blinding(0, 0);

    public static Blinding in(ToLongFunction<Address> state) {
        long first = state.applyAsLong(EntryKind.BLINDING.at(0));
        return first == 0 ? NONE : new Blinding(first, state.applyAsLong(EntryKind.BLINDING.at(1)));
    }

    public Hash of(Hash mark) {
        byte[] key = ByteBuffer.allocate(16).putLong(first).putLong(second).array();
        return equals(NONE) ? mark : Hash.tagged(Domain.MASK, new byte[] {5}, key, mark.toArray());
    }

    /** The same terms with a serial that tells nothing about that of other terms. The twin of a twin is the request. */
    public Request twin(Request request) {
        long pad = equals(NONE) ? 0 : of(request.withSerial(0).id()).bytes().longAt(0) & Amount.MAX_UNITS;
        return pad == 0 ? request : request.withSerial(request.serial() ^ pad);
    }
}
