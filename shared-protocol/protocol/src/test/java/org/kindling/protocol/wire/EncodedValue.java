package org.kindling.protocol.wire;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;

/**
 * A sample value with its canonical bytes, its decoder and derived values.
 *
 * @param name the name of its vector file
 * @param about a one-line description
 * @param derived ids, addresses and the like by name, in hexadecimal or as text
 */
record EncodedValue(String name, String about, byte[] bytes, Reader reader, Map<String, String> derived) {
    private static final int HEX_DIGITS_A_LINE = 96;

    /** Decodes bytes and encodes the result: the same bytes, or a refusal. */
    interface Reader {
        byte[] again(byte[] bytes) throws MalformedException;
    }

    EncodedValue(String name, String about, byte[] bytes, Reader reader) {
        this(name, about, bytes, reader, Map.of());
    }

    EncodedValue with(String key, String value) {
        Map<String, String> more = new LinkedHashMap<>(derived);
        more.put(key, value);
        return new EncodedValue(name, about, bytes, reader, more);
    }

    /** The text of the vector file. */
    String text() {
        StringJoiner lines = new StringJoiner("\n", "", "\n");
        lines.add("# " + about);
        lines.add("bytes " + bytes.length);
        String hex = Bytes.of(bytes).hex();
        for (int from = 0; from < hex.length(); from += HEX_DIGITS_A_LINE) {
            lines.add("  " + hex.substring(from, Math.min(hex.length(), from + HEX_DIGITS_A_LINE)));
        }
        derived.forEach((key, value) -> lines.add(key + " " + value));
        return lines.toString();
    }

    @Override
    public String toString() {
        return name;
    }
}
