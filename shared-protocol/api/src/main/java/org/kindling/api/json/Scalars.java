package org.kindling.api.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.JsonTree.Numeral;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;

/** The Java types that are a text, a number or a boolean in JSON. Both methods return null for all other types. */
final class Scalars {
    /** The constant that stands for the values of a later release. */
    private static final String UNKNOWN = "UNKNOWN";

    /** JSON has no such numbers, so they are written as text. */
    private static final List<String> NOT_FINITE = List.of("NaN", "Infinity", "-Infinity");

    private Scalars() {}

    static @Nullable Object write(Object value) {
        if (value instanceof String || value instanceof Boolean) {
            return value;
        }
        if (value instanceof Number number) {
            boolean isFinite =
                    !(number instanceof Double || number instanceof Float) || Double.isFinite(number.doubleValue());
            return isFinite ? new Numeral(number.toString()) : number.toString();
        }
        if (value instanceof Enum<?> constant) {
            return Slug.of(constant);
        }
        if (value instanceof Instant || value instanceof Path || value instanceof URI) {
            return value.toString();
        }
        if (value instanceof Hash hash) {
            return hash.hex();
        }
        if (value instanceof PublicKey key) {
            return key.hex();
        }
        if (value instanceof NodeId node) {
            return node.hex();
        }
        if (value instanceof NetworkId network) {
            return network.hex();
        }
        if (value instanceof Height height) {
            return write(height.value());
        }
        return value instanceof Amount amount ? write(amount.units()) : null;
    }

    static @Nullable Object read(Object tree, Class<?> type) throws MalformedJsonException {
        try {
            Object number = number(tree, type);
            return number == null ? other(tree, type) : number;
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new MalformedJsonException("is not a valid " + type.getSimpleName());
        }
    }

    private static @Nullable Object number(Object tree, Class<?> type) throws MalformedJsonException {
        if (type == long.class || type == Long.class) {
            return Long.valueOf(digits(tree));
        }
        if (type == int.class || type == Integer.class) {
            return Integer.valueOf(digits(tree));
        }
        if (type == double.class || type == Double.class) {
            // Compares text only: the first call of a record's equals costs a command about 30 ms.
            return Double.valueOf(tree instanceof String text && NOT_FINITE.contains(text) ? text : digits(tree));
        }
        if (type == BigDecimal.class) {
            return new BigDecimal(digits(tree));
        }
        if (type == BigInteger.class) {
            return new BigInteger(digits(tree));
        }
        if (type == Height.class) {
            return Height.of(Long.parseLong(digits(tree)));
        }
        return type == Amount.class ? Amount.of(Long.parseLong(digits(tree))) : null;
    }

    private static @Nullable Object other(Object tree, Class<?> type) throws MalformedJsonException {
        if (type == String.class) {
            return text(tree);
        }
        if (type == boolean.class || type == Boolean.class) {
            if (tree instanceof Boolean) {
                return tree;
            }
            throw new MalformedJsonException("is neither true nor false");
        }
        if (type.isEnum()) {
            return constant(text(tree), type);
        }
        if (type == Instant.class) {
            return Instant.parse(text(tree));
        }
        if (type == Hash.class) {
            return Hash.fromHex(text(tree));
        }
        if (type == PublicKey.class) {
            return PublicKey.fromHex(text(tree));
        }
        if (type == NodeId.class) {
            return new NodeId(Bytes.wrap(HexFormat.of().parseHex(text(tree))));
        }
        return type == NetworkId.class ? new NetworkId(Hash.fromHex(text(tree))) : null;
    }

    private static Object constant(String slug, Class<?> type) throws MalformedJsonException {
        Object unknown = null;
        for (Object each : type.getEnumConstants()) {
            Enum<?> constant = (Enum<?>) each;
            if (Slug.of(constant).equals(slug)) {
                return constant;
            }
            if (constant.name().equals(UNKNOWN)) {
                unknown = constant;
            }
        }
        if (unknown == null) {
            throw new MalformedJsonException("has an unknown value");
        }
        return unknown;
    }

    private static String text(Object tree) throws MalformedJsonException {
        if (tree instanceof String text) {
            return text;
        }
        throw new MalformedJsonException("is not a string");
    }

    private static String digits(Object tree) throws MalformedJsonException {
        if (tree instanceof Numeral number) {
            return number.text();
        }
        throw new MalformedJsonException("is not a number");
    }
}
