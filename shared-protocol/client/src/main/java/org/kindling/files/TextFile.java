package org.kindling.files;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import org.kindling.protocol.Printable;

/**
 * Reads text as users and their editors save it: UTF-8 or UTF-16, with or without a byte order mark, with any line
 * ends.
 *
 * <p>Error messages name the line, never its content, which may be secret.
 */
public final class TextFile {
    /** Longest file with one value, such as a key or a token. */
    public static final int VALUE_BYTES_MAX = 64 << 10;

    /** Longest file that a user writes by hand, such as settings. */
    private static final int DOCUMENT_BYTES_MAX = 1 << 20;

    private static final int LINE_CHARACTERS_MAX = 64 << 10;
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private TextFile() {}

    /** The file is not text, or too long; the message can follow "'FILE' cannot be read: ". */
    public static final class NotText extends IOException {
        private static final long serialVersionUID = 1;

        NotText(String message) {
            super(message);
        }
    }

    /**
     * The whole text without byte order marks and white space at the end of lines, which are separated by line feeds.
     *
     * @throws NotText if the file is in another encoding, or longer than 1 MiB
     * @throws IOException if it cannot be read
     */
    public static String read(Path file) throws IOException {
        return read(file, DOCUMENT_BYTES_MAX);
    }

    /** As {@link #read(Path)} with another limit. */
    public static String read(Path file, int bytesMax) throws IOException {
        return decode(bytes(file, bytesMax));
    }

    /** The lines without white space around them; an empty line stays, so that positions are line numbers. */
    public static List<String> lines(Path file) throws IOException {
        return lines(file, DOCUMENT_BYTES_MAX);
    }

    /** As {@link #lines(Path)} with another limit. */
    public static List<String> lines(Path file, int bytesMax) throws IOException {
        return read(file, bytesMax).lines().map(Printable::typed).toList();
    }

    /** The text without white space around it: for a file that holds one value. */
    public static String value(Path file) throws IOException {
        return Printable.typed(read(file, VALUE_BYTES_MAX));
    }

    /**
     * The content of a file that may be binary.
     *
     * @throws NotText if it is longer than the limit
     */
    public static byte[] bytes(Path file, int bytesMax) throws IOException {
        try (InputStream in = open(file, bytesMax)) {
            return bytes(in, bytesMax);
        }
    }

    /** As {@link #bytes(Path, int)}, for a stream. */
    public static byte[] bytes(InputStream in, int bytesMax) throws IOException {
        byte[] content = in.readNBytes(bytesMax + 1);
        if (content.length > bytesMax) {
            throw tooLong(bytesMax);
        }
        return content;
    }

    /**
     * Passes on each line of a long list of ASCII entries, with its number, without holding the file in memory. Bytes
     * in another encoding, as in the comments of such lists, become U+FFFD.
     */
    public static void forEachLine(Path file, int bytesMax, ObjIntConsumer<String> action) throws IOException {
        try (PushbackInputStream in = new PushbackInputStream(open(file, bytesMax), 2)) {
            byte[] start = in.readNBytes(2);
            in.unread(start);
            Reader reader = new BufferedReader(new InputStreamReader(in, charset(start)));
            StringBuilder line = new StringBuilder();
            int number = 1;
            int previous = 0;
            int count = 0;
            for (int next = reader.read(); next >= 0; previous = next, next = reader.read()) {
                if (++count > bytesMax) {
                    throw tooLong(bytesMax);
                }
                if (next == 0 || line.length() > LINE_CHARACTERS_MAX) {
                    throw notText(number);
                }
                if (next != '\r' && next != '\n') {
                    line.append((char) next);
                } else if (next == '\r' || previous != '\r') {
                    action.accept(Printable.typed(line.toString()), number++);
                    line.setLength(0);
                }
            }
            action.accept(Printable.typed(line.toString()), number);
        }
    }

    /** Pipes and devices have no size, so their readers count. */
    private static InputStream open(Path file, int bytesMax) throws IOException {
        if (Files.isRegularFile(file) && Files.size(file) > bytesMax) {
            throw tooLong(bytesMax);
        }
        return Files.newInputStream(file);
    }

    private static NotText tooLong(int bytesMax) {
        String limit = bytesMax >= 1 << 20 ? (bytesMax >> 20) + " MiB" : (bytesMax >> 10) + " KiB";
        return new NotText("it is longer than " + limit + "; is it the right file?");
    }

    /** As {@link #read}, for content that may also be something else than text. */
    public static String decode(byte[] content) throws NotText {
        Charset charset = charset(content);
        CharsetDecoder decoder = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        String text;
        try {
            text = decoder.decode(ByteBuffer.wrap(content)).toString();
        } catch (CharacterCodingException e) {
            throw notText(beforeError(content, charset));
        }
        int zero = text.indexOf('\0');
        if (zero >= 0) {
            throw notText(text.substring(0, zero));
        }
        return text.replace(BYTE_ORDER_MARK, "")
                .lines()
                .map(String::stripTrailing)
                .collect(Collectors.joining("\n"));
    }

    /** The text without byte order marks; bytes that do not fit its encoding become U+FFFD. */
    public static String decodeLeniently(byte[] content) {
        return new String(content, charset(content)).replace(BYTE_ORDER_MARK, "");
    }

    /** UTF-16 without a byte order mark is recognised by its first character, which is ASCII in all files read here. */
    private static Charset charset(byte[] content) {
        if (content.length < 2) {
            return StandardCharsets.UTF_8;
        }
        int first = content[0] & 0xFF;
        int second = content[1] & 0xFF;
        if ((first == 0xFF && second == 0xFE) || (first != 0 && second == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        if ((first == 0xFE && second == 0xFF) || (first == 0 && second != 0)) {
            return StandardCharsets.UTF_16BE;
        }
        return StandardCharsets.UTF_8;
    }

    private static String beforeError(byte[] content, Charset charset) {
        CharBuffer before = CharBuffer.allocate(content.length);
        charset.newDecoder().decode(ByteBuffer.wrap(content), before, true);
        return before.flip().toString();
    }

    private static NotText notText(String before) {
        return notText((before + ".").lines().count());
    }

    private static NotText notText(long line) {
        return new NotText("line " + line + " is not UTF-8 text; save the file as UTF-8");
    }
}
