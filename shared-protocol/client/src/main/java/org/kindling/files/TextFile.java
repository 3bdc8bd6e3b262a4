package org.kindling.files;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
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

    /** A limit above this one also depends on the heap. */
    private static final int ANY_HEAP_BYTES_MAX = 16 << 20;

    /** Decoding and parsing hold a content several times. */
    private static final int HEAP_SHARE = 16;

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
     * The content of a file that may be binary. Commands read a whole file only in this way.
     *
     * @throws NotText if it is longer than the limit, or if that is above 16 MiB, than a sixteenth of the heap
     */
    public static byte[] bytes(Path file, int bytesMax) throws IOException {
        try (InputStream in = open(file, bytesMax)) {
            return bytes(in, bytesMax);
        }
    }

    /** As {@link #bytes(Path, int)}, for a stream. */
    public static byte[] bytes(InputStream in, int bytesMax) throws IOException {
        long heapBytes = Math.max(1, Runtime.getRuntime().maxMemory() / HEAP_SHARE >> 20) << 20;
        int most = bytesMax > ANY_HEAP_BYTES_MAX ? (int) Math.min(bytesMax, heapBytes) : bytesMax;
        byte[] content = in.readNBytes(most + 1);
        if (content.length > most) {
            throw most == bytesMax
                    ? tooLong(most)
                    : new NotText(tooLong(most).getMessage() + " Then allow a heap of " + 2 * HEAP_SHARE
                            + " times its size: JDK_JAVA_OPTIONS=-Xmx<size>");
        }
        return content;
    }

    /**
     * The next line of UTF-8 that is not empty, as soon as it has ended; empty at the end of the stream.
     *
     * @throws NotText if it is longer than 1 MiB
     */
    public static Optional<String> nextLine(InputStream in) throws IOException {
        return nextLineBytes(in).map(line -> new String(line, StandardCharsets.UTF_8));
    }

    /** As {@link #nextLine}, without decoding. */
    public static Optional<byte[]> nextLineBytes(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (next != '\r' && next != '\n') {
                line.write(next);
            } else if (line.size() > 0) {
                break;
            }
            if (line.size() > DOCUMENT_BYTES_MAX) {
                throw new NotText("a line is longer than " + (DOCUMENT_BYTES_MAX >> 20) + " MiB");
            }
        }
        return Optional.of(line.toByteArray()).filter(bytes -> bytes.length > 0);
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
        requireEncoding(content, charset);
        String text = new String(content, charset);
        int zero = text.indexOf('\0');
        if (zero >= 0) {
            throw notText(text.substring(0, zero));
        }
        // A joining collector would hold an object for each line.
        StringBuilder plain = new StringBuilder(text.length() + 1);
        text.replace(BYTE_ORDER_MARK, "")
                .lines()
                .forEach(line -> plain.append(line.stripTrailing()).append('\n'));
        return plain.substring(0, Math.max(0, plain.length() - 1));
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

    private static void requireEncoding(byte[] content, Charset charset) throws NotText {
        CharsetDecoder decoder = charset.newDecoder();
        ByteBuffer rest = ByteBuffer.wrap(content);
        CharBuffer part = CharBuffer.allocate(1 << 10);
        while (rest.hasRemaining()) {
            if (decoder.decode(rest, part.clear(), /* endOfInput= */ true).isError()) {
                throw notText(new String(content, 0, rest.position(), charset));
            }
        }
    }

    private static NotText notText(String before) {
        return notText((before + ".").lines().count());
    }

    private static NotText notText(long line) {
        return new NotText("line " + line + " is not UTF-8 text; save the file as UTF-8");
    }
}
