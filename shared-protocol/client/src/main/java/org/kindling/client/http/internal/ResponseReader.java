package org.kindling.client.http.internal;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.util.Locale;
import org.kindling.client.http.internal.HttpTransport.Response;

/** Reads one answer of HTTP/1.1 (RFC 9112), and nothing after it. */
final class ResponseReader {
    /** The most bytes in a line, and in all lines before a body or between two chunks. */
    static final int HEAD_BYTES_MAX = 64 << 10;

    private static final String VERSION = "http/1.";
    private static final int STATUS_AT = "http/1.1 ".length();
    private static final int STATUS_END = STATUS_AT + 3;

    private final InputStream in;
    private int headBytesLeft = HEAD_BYTES_MAX;
    private int length = -1;
    private boolean isChunked;
    private boolean isLast;

    ResponseReader(InputStream in) {
        this.in = in;
    }

    Response read() throws IOException {
        int status = head();
        while (status < HttpURLConnection.HTTP_OK) {
            status = head();
        }
        if (status == HttpURLConnection.HTTP_NO_CONTENT || status == HttpURLConnection.HTTP_NOT_MODIFIED) {
            return new Response(status, new byte[0]);
        }
        if (isChunked) {
            return new Response(status, chunks());
        }
        if (length >= 0) {
            return new Response(status, exactly(length));
        }
        isLast = true;
        byte[] body = in.readNBytes(HttpTransport.ANSWER_BYTES_MAX + 1);
        HttpTransport.requireShort(body.length);
        return new Response(status, body);
    }

    /** After {@link #read}: whether the server takes no further request on this connection. */
    boolean isLast() {
        return isLast;
    }

    private int head() throws IOException {
        String first = line();
        if (!first.startsWith(VERSION) || first.length() < STATUS_END) {
            throw new IOException("not HTTP");
        }
        isLast = first.charAt(VERSION.length()) == '0';
        for (String line = line(); !line.isEmpty(); line = line()) {
            String value = line.substring(line.indexOf(':') + 1).strip();
            if (line.startsWith("content-length:")) {
                length = number(value, 10);
            } else if (line.startsWith("transfer-encoding:")) {
                isChunked = value.endsWith("chunked");
            } else if (line.startsWith("connection:")) {
                isLast |= value.contains("close");
            }
        }
        return number(first.substring(STATUS_AT, STATUS_END), 10);
    }

    private byte[] chunks() throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (int size = chunkSize(); size > 0; size = chunkSize()) {
            HttpTransport.requireShort((long) body.size() + size);
            body.writeBytes(exactly(size));
            headBytesLeft = HEAD_BYTES_MAX;
            if (!line().isEmpty()) {
                throw new IOException("a chunk is longer than it says");
            }
        }
        String trailer = line();
        while (!trailer.isEmpty()) {
            trailer = line();
        }
        return body.toByteArray();
    }

    private int chunkSize() throws IOException {
        String line = line();
        int extension = line.indexOf(';');
        return number(extension < 0 ? line : line.substring(0, extension).strip(), 16);
    }

    private byte[] exactly(int count) throws IOException {
        HttpTransport.requireShort(count);
        byte[] bytes = in.readNBytes(count);
        if (bytes.length < count) {
            throw new EOFException("the answer is shorter than its length");
        }
        return bytes;
    }

    /** In lower case, without white space at its end. */
    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = 0; next != '\n'; line.append((char) next)) {
            next = in.read();
            if (next < 0) {
                throw new EOFException("the connection ended before the answer");
            }
            if (--headBytesLeft < 0) {
                throw new IOException("the headers are longer than " + HEAD_BYTES_MAX + " bytes");
            }
        }
        return line.toString().stripTrailing().toLowerCase(Locale.ROOT);
    }

    private static int number(String digits, int radix) throws IOException {
        try {
            if (!digits.startsWith("-")) {
                return Integer.parseInt(digits, radix);
            }
        } catch (NumberFormatException e) {
            throw new IOException("not HTTP", e);
        }
        throw new IOException("not HTTP");
    }
}
