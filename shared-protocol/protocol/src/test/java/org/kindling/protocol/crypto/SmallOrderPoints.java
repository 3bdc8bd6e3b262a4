package org.kindling.protocol.crypto;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.kindling.protocol.Bytes;

/** The eight points whose order divides eight, and all their encodings. */
final class SmallOrderPoints {
    /** The index of the first encoding that is not canonical. */
    static final int CANONICAL = 8;

    private static final String GENERATOR = "26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05";

    private SmallOrderPoints() {}

    /** The multiples 0 to 7 of a point of order 8; the first is the identity. */
    static List<EdwardsPoint> points() {
        EdwardsPoint generator =
                EdwardsPoint.decode(Bytes.fromHex(GENERATOR).toArray()).orElseThrow();
        List<EdwardsPoint> points = new ArrayList<>();
        EdwardsPoint point = EdwardsPoint.IDENTITY;
        for (int multiple = 0; multiple < 8; multiple++) {
            points.add(point);
            point = point.plus(generator);
        }
        return points;
    }

    /** The canonical encodings of {@link #points}, then the six others that lenient decoders accept. */
    static List<byte[]> encodings() {
        List<byte[]> encodings = new ArrayList<>();
        points().forEach(point -> encodings.add(point.encoded()));
        BigInteger p = EdwardsPoint.P;
        encodings.add(EdwardsPoint.littleEndian(BigInteger.ONE.setBit(255)));
        encodings.add(EdwardsPoint.littleEndian(p.subtract(BigInteger.ONE).setBit(255)));
        encodings.add(EdwardsPoint.littleEndian(p));
        encodings.add(EdwardsPoint.littleEndian(p.setBit(255)));
        encodings.add(EdwardsPoint.littleEndian(p.add(BigInteger.ONE)));
        encodings.add(EdwardsPoint.littleEndian(p.add(BigInteger.ONE).setBit(255)));
        return encodings;
    }
}
