package org.kindling.peer.core.consensus.finality;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.Consumer;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Validators;

/**
 * Writes the parts of a {@link BranchFinality}, big-endian, in the order in which {@link FinalityImageReader} reads
 * them.
 */
final class FinalityImageWriter {
    private byte[] bytes = new byte[1 << 12];
    private int size;

    private ByteBuffer room(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
        }
        size += more;
        return ByteBuffer.wrap(bytes, size - more, more);
    }

    void number(long value) {
        room(Long.BYTES).putLong(value);
    }

    void slot(Slot slot) {
        number(slot.value());
    }

    void hash(Hash hash) {
        hash.bytes().writeTo(room(Hash.SIZE));
    }

    void key(PublicKey key) {
        key.bytes().writeTo(room(PublicKey.SIZE));
    }

    void checkpoint(Checkpoint checkpoint) {
        slot(checkpoint.slot());
        hash(checkpoint.block());
    }

    /** Writes the number of elements in four bytes, then each element. */
    <T> void each(Collection<T> things, Consumer<T> one) {
        room(Integer.BYTES).putInt(things.size());
        things.forEach(one);
    }

    void electorate(Electorate electorate) {
        validators(electorate.now());
        validators(electorate.before());
    }

    private void validators(Validators validators) {
        each(validators.keys(), key -> {
            key(key);
            number(validators.weightOf(key));
        });
    }

    Bytes written() {
        return Bytes.wrap(Arrays.copyOf(bytes, size));
    }
}
