package org.kindling.protocol.bittorrent;

import org.kindling.protocol.Check;

/**
 * Limits for decoding untrusted bencode.
 *
 * @param bytesMax total length, checked before anything is decoded
 * @param depthMax nested lists and dictionaries, at most {@link #DEPTH_MAX}
 * @param itemsMax values and keys in total. Rationale: an empty string takes two bytes on the wire and about fifty in
 *     memory
 */
public record BencodeLimits(int bytesMax, int depthMax, int itemsMax) {
    /** The upper limit for {@code depthMax}, so that recursive methods can write and compare values. */
    public static final int DEPTH_MAX = 64;

    public BencodeLimits {
        Check.argument(bytesMax >= 1 && itemsMax >= 1, "limits of %s bytes and %s items", bytesMax, itemsMax);
        Check.argument(depthMax >= 0 && depthMax <= DEPTH_MAX, "depth %s is outside 0..%s", depthMax, DEPTH_MAX);
    }
}
