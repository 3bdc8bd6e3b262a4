package org.kindling.protocol.ledger;

import java.math.BigInteger;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;

/**
 * A difficulty target: the largest valid work hash. Its compact form "nBits" (Bitcoin developer reference, "Target
 * nBits") has one byte of exponent to base 256 and three of mantissa. Negative, zero, oversized and non-minimal compact
 * forms are refused.
 */
public record Target(BigInteger value) {
    private static final BigInteger TWO_TO_256 = BigInteger.ONE.shiftLeft(256);

    /** The easiest target: half of all hashes meet it. */
    public static final Target EASIEST =
            new Target(BigInteger.ONE.shiftLeft(255).subtract(BigInteger.ONE));

    public Target {
        Check.argument(
                value.signum() > 0 && value.bitLength() <= 255, "target %s is outside 1..2^255-1", value.toString(16));
    }

    /**
     * Decodes the compact form.
     *
     * @throws IllegalArgumentException if it is negative, zero, too large or not minimal
     */
    public static Target ofBits(int bits) {
        int exponent = bits >>> 24;
        int mantissa = bits & 0x007fffff;
        Check.argument((bits & 0x00800000) == 0 && mantissa != 0, "compact target %s is not positive", bits);
        Check.argument(exponent <= 32, "compact target %s is too large", bits);
        BigInteger value = exponent <= 3
                ? BigInteger.valueOf(mantissa >>> (8 * (3 - exponent)))
                : BigInteger.valueOf(mantissa).shiftLeft(8 * (exponent - 3));
        Target target = new Target(value);
        Check.argument(target.bits() == bits, "compact target %s is not minimal", bits);
        return target;
    }

    /** The target that takes {@code hashes} attempts on average. */
    public static Target forExpectedHashes(double hashes) {
        Check.argument(hashes >= 2, "expected hashes %s below 2", hashes);
        BigInteger scaled = BigInteger.valueOf((long) Math.min(hashes * 1024, Long.MAX_VALUE));
        return new Target(TWO_TO_256.shiftLeft(10).divide(scaled).subtract(BigInteger.ONE)).rounded();
    }

    /** The compact form; it loses precision, so that {@code ofBits(bits())} equals {@link #rounded}. */
    public int bits() {
        int size = (value.bitLength() + 7) / 8;
        int mantissa = size <= 3
                ? value.intValue() << (8 * (3 - size))
                : value.shiftRight(8 * (size - 3)).intValue();
        if ((mantissa & 0x00800000) != 0) {
            mantissa >>>= 8;
            size++;
        }
        return size << 24 | mantissa;
    }

    /** This target with the precision of the compact form. */
    public Target rounded() {
        return ofBits(bits());
    }

    /** The expected number of hashes for a block with this target: 2^256 / (target + 1). */
    public BigInteger work() {
        return TWO_TO_256.divide(value.add(BigInteger.ONE));
    }

    /** Whether a work hash, read as a big-endian number, is at most the target. */
    public boolean isMetBy(Hash hash) {
        return new BigInteger(1, hash.bytes().toArray()).compareTo(value) <= 0;
    }
}
