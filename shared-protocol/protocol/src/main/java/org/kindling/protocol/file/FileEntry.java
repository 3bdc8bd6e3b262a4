package org.kindling.protocol.file;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;
import org.kindling.protocol.crypto.Hash;

/**
 * What the ledger says about one file.
 *
 * @param name a relative path with slashes, none of whose parts leads upwards
 */
public record FileEntry(String name, Hash sha256, Content content) {

    /** The longest name, in bytes of UTF-8. */
    public static final int NAME_BYTES_MAX = 1_024;

    /** The longest part of a name, which is also the limit of most file systems. */
    public static final int PART_BYTES_MAX = 255;

    /**
     * The format characters that scripts and the flags of regions need. Rationale: {@link Printable#isLine} depends on
     * the version of Java, and all peers must judge a record alike.
     */
    private static final Pattern OF_SCRIPTS =
            Pattern.compile("[\\u200C\\u200D\\u180E\\u0600-\\u0605\\u06DD\\u070F\\u08E2\\x{110BD}\\x{110CD}]"
                    + "|\\x{1F3F4}[\\x{E0030}-\\x{E0039}\\x{E0061}-\\x{E007A}]{3,7}\\x{E007F}");

    public FileEntry {
        requireName(name);
    }

    /** @throws IllegalArgumentException if no file can have this name; the message says why */
    public static void requireName(String name) {
        Check.argument(utf8(name).length <= NAME_BYTES_MAX, "a file's name has at most %s bytes", NAME_BYTES_MAX);
        Check.argument(
                Printable.isPrintable(OF_SCRIPTS.matcher(name).replaceAll("-")) && name.indexOf('\\') < 0,
                "a file's name has no backslashes, line breaks, control characters or invisible characters");
        for (String part : name.split("/", -1)) {
            Check.argument(
                    !part.chars().allMatch(character -> character == '.' || character == ' '),
                    "no part of a file's name is empty, or has only dots and spaces");
            Check.argument(
                    utf8(part).length <= PART_BYTES_MAX,
                    "a part of a file's name has at most %s bytes",
                    PART_BYTES_MAX);
        }
    }

    Bytes encoded() {
        byte[] text = utf8(name);
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES + 2 * Hash.SIZE + Short.BYTES + text.length)
                .putLong(content.size())
                .put(sha256.toArray())
                .put(content.root().toArray())
                .putShort((short) text.length)
                .put(text)
                .array());
    }

    static FileEntry read(ByteBuffer in) throws CharacterCodingException {
        long size = in.getLong();
        Hash sha256 = hash(in);
        Content content = new Content(size, hash(in));
        ByteBuffer text = ByteBuffer.wrap(take(in, Short.toUnsignedInt(in.getShort())));
        return new FileEntry(StandardCharsets.UTF_8.newDecoder().decode(text).toString(), sha256, content);
    }

    static Hash hash(ByteBuffer in) {
        return new Hash(Bytes.wrap(take(in, Hash.SIZE)));
    }

    static byte[] take(ByteBuffer in, int count) {
        if (count > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[count];
        in.get(bytes);
        return bytes;
    }

    static boolean flag(ByteBuffer in) {
        byte flag = in.get();
        Check.argument(flag == 0 || flag == 1, "a flag of %s", flag);
        return flag == 1;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
