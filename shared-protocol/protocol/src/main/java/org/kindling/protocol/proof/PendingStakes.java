package org.kindling.protocol.proof;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Validators;

/** Reads the pending changes of stakes from the image of a finality state; the layout is a consensus rule. */
final class PendingStakes {
    /** Two slots and two checkpoints. */
    private static final int START_BYTES = 4 * Long.BYTES + 2 * Hash.SIZE;

    private static final int VALIDATOR_BYTES = PublicKey.SIZE + 3 * Long.BYTES;
    private static final int CHANGE_BYTES = PublicKey.SIZE + 2 * Long.BYTES;

    private PendingStakes() {}

    /**
     * The validators after the changes that were made up to a slot.
     *
     * @throws IllegalArgumentException if this is no image
     */
    static Validators applied(Validators before, Bytes image, Slot last) {
        Map<PublicKey, Long> weights = new TreeMap<>();
        before.keys().forEach(key -> weights.put(key, before.weightOf(key)));
        int changes = endOfList(image, START_BYTES, VALIDATOR_BYTES);
        int end = endOfList(image, changes, CHANGE_BYTES);
        for (int at = changes + Integer.BYTES; at < end; at += CHANGE_BYTES) {
            int stakeAt = at + Long.BYTES + PublicKey.SIZE;
            if (image.longAt(at) <= last.value()) {
                weights.put(new PublicKey(image.slice(at + Long.BYTES, stakeAt)), image.longAt(stakeAt));
            }
        }
        return Validators.of(weights);
    }

    private static int endOfList(Bytes image, int start, int elementBytes) {
        int first = start + Integer.BYTES;
        Check.argument(first <= image.size(), "the image ends before a list");
        int count = ByteBuffer.wrap(image.slice(start, first).toArray()).getInt();
        Check.argument(count >= 0 && count <= (image.size() - first) / elementBytes, "a list of %s elements", count);
        return first + count * elementBytes;
    }
}
