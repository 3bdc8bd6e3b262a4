package org.kindling.protocol;

import java.util.Random;

/** Small random changes of encodings; the same ones in every run. */
public final class ChangedBytes {
    private final Random random = new Random(1);

    /** A copy with a flipped bit, or with one byte removed, repeated or inserted. */
    public byte[] of(byte[] bytes) {
        int at = random.nextInt(bytes.length);
        int kind = random.nextInt(6);
        if (kind < 3) {
            byte[] flipped = bytes.clone();
            flipped[at] ^= (byte) (1 << random.nextInt(8));
            return flipped;
        }
        int removed = kind == 3 ? 1 : 0;
        byte[] changed = new byte[bytes.length + 1 - 2 * removed];
        System.arraycopy(bytes, 0, changed, 0, at);
        int rest = Math.min(bytes.length - at - removed, changed.length - at);
        System.arraycopy(bytes, at + removed, changed, changed.length - rest, rest);
        if (removed == 0) {
            changed[at] = kind == 4 ? bytes[at] : (byte) random.nextInt(256);
        }
        return changed;
    }
}
