package org.kindling.peer.core.chain.entry;

import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;

/** A short value in the nonces of consecutive entries of the state: its length, then six bytes in each. */
public final class StoredBytes {
    private static final int WORD_BYTES = 6;

    /** The words are numbered with one byte. */
    private static final int BYTES_MAX = 255 * WORD_BYTES;

    private StoredBytes() {}

    /** @param at the address of each entry, counted from 0 */
    static Bytes read(StateView state, IntFunction<Address> at) {
        return state.atOnce(still -> readWords(still, at));
    }

    private static Bytes readWords(StateView state, IntFunction<Address> at) {
        long length = state.number(at.apply(0));
        // The state may be that of another ledger.
        Check.argument(length <= BYTES_MAX, "a stored value of %s bytes", length);
        byte[] value = new byte[(int) length];
        for (int from = 0; from < value.length; from += WORD_BYTES) {
            long word = state.number(at.apply(1 + from / WORD_BYTES));
            for (int i = Math.min(value.length, from + WORD_BYTES) - 1; i >= from; i--, word >>>= Byte.SIZE) {
                value[i] = (byte) word;
            }
        }
        return Bytes.wrap(value);
    }

    /** A value that is a key; empty if there is none. */
    static Optional<PublicKey> key(StateView state, IntFunction<Address> at) {
        return Optional.of(read(state, at)).filter(key -> !key.isEmpty()).map(PublicKey::new);
    }

    /** The addresses of all entries of a value. */
    public static Stream<Address> addresses(StateView state, IntFunction<Address> at) {
        int bytes = Math.toIntExact(state.number(at.apply(0)));
        return IntStream.rangeClosed(0, (bytes + WORD_BYTES - 1) / WORD_BYTES).mapToObj(at);
    }

    /** Replaces the value; an empty one leaves no entry. */
    static void write(StateEditor state, IntFunction<Address> at, Bytes value) {
        long longest = Math.max(value.size(), state.number(at.apply(0)));
        state.setNumber(at.apply(0), value.size());
        for (int from = 0; from < longest; from += WORD_BYTES) {
            long word = 0;
            for (int i = from; i < Math.min(value.size(), from + WORD_BYTES); i++) {
                word = word << Byte.SIZE | value.at(i) & 0xff;
            }
            state.setNumber(at.apply(1 + from / WORD_BYTES), word);
        }
    }
}
