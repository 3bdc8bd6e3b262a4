package org.kindling.peer.club.files;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Arrays;
import org.kindling.api.file.UploadAnswer;
import org.kindling.peer.shell.net.PiecePool;
import org.kindling.protocol.Bytes;

/** Collects the body of an upload; with one copy if the request states its length. */
final class UploadBody {
    /** For the open uploads of one listener. */
    private static final long ALL_BYTES_MAX = Runtime.getRuntime().maxMemory() / 6;

    private final int bytesMax;
    private byte[] bytes;
    private int length;

    UploadBody(HttpServerRequest request, int bytesMax) {
        this.bytesMax = bytesMax;
        bytes = PiecePool.borrow(request.headers().contains("Content-Length") ? room(request, bytesMax) : 0);
    }

    /** The bytes that its body can take. The HTTP decoder has refused a length that is no number. */
    static int room(HttpServerRequest request, int bytesMax) {
        String stated = request.getHeader("Content-Length");
        return stated == null ? bytesMax : (int) Math.min(bytesMax, Long.parseLong(stated));
    }

    /** Large parts leave half of the room to the ordinary ones, to which their clients fall back. */
    static boolean fits(int bytes, long takenBytes) {
        long most = bytes > UploadAnswer.PUBLIC_BYTES_MAX ? ALL_BYTES_MAX / 2 : ALL_BYTES_MAX;
        return bytes == 0 || takenBytes == 0 || takenBytes + bytes <= most;
    }

    int length() {
        return length;
    }

    void append(Buffer part) {
        if (part.length() > bytes.length - length) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.min(bytesMax, 2 * length), length + part.length()));
        }
        part.getBytes(bytes, length);
        length += part.length();
    }

    Bytes bytes() {
        return Bytes.wrap(bytes).slice(0, length);
    }
}
