package org.kindling.peer.club.files;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.kindling.api.PeerRoutes;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileEntry;

/** Sends the content of one file, a piece whenever the client has taken the one before. Confined to one event loop. */
final class FileDownload {

    private static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int RECHECK_PIECES = 16;

    private final RoutingContext context;
    private final FileEntry entry;
    private final Source source;
    private final Optional<ByteRange> asked;
    private final ByteRange range;
    private final Deque<Future<Bytes>> ahead = new ArrayDeque<>();
    private final Promise<Void> done = Promise.promise();
    private long position;
    private long checkedNanos = System.nanoTime();

    /**
     * @param pieces each verified
     * @param piecesAhead how many are asked for at once
     * @param permission fails once the reader may no longer read the file
     */
    record Source(Function<Integer, Future<Bytes>> pieces, int piecesAhead, Supplier<Future<?>> permission) {}

    FileDownload(RoutingContext context, FileEntry entry, Source source) {
        this.context = context;
        this.entry = entry;
        this.source = source;
        this.asked = Optional.ofNullable(context.request().getHeader("Range"))
                .filter(any ->
                        context.request().headers().getAll("If-Range").stream().allMatch(tag(entry)::equals))
                .flatMap(header -> ByteRange.of(header, entry.content().size()));
        this.range = asked.orElseGet(() -> new ByteRange(0, entry.content().size()));
        this.position = range.start();
    }

    /** A strong validator (RFC 9110, 8.8.3). */
    private static String tag(FileEntry entry) {
        return "\"" + entry.sha256().hex() + "\"";
    }

    /** With the name also in plain ASCII, for clients such as curl (RFC 6266, appendix D). */
    private String disposition() {
        String name = entry.name().substring(entry.name().lastIndexOf('/') + 1);
        String plain = Normalizer.normalize(name, Normalizer.Form.NFD)
                .replaceAll("\\p{M}", "")
                .replaceAll("^[. -]|[^\\w .,()+-]", "_");
        return "attachment; filename=\"" + plain + "\"; filename*=UTF-8''"
                + URLEncoder.encode(name, StandardCharsets.UTF_8)
                        .replace("+", "%20")
                        .replace("*", "%2A");
    }

    /** The response begins with the first piece, so that a missing file gets a problem. */
    Future<Void> run() {
        if (asked.isPresent() && range.length() == 0) {
            context.response()
                    .putHeader("Content-Range", "bytes */" + entry.content().size());
            throw ApiError.WRONG_RANGE.rejection(entry.content().size());
        }
        if (range.length() == 0 || context.request().method().equals(HttpMethod.HEAD)) {
            return begun().end();
        }
        next();
        return done.future();
    }

    private void next() {
        int piece = (int) (position / Content.PIECE_BYTES);
        while (ahead.size() < source.piecesAhead()
                && (long) (piece + ahead.size()) * Content.PIECE_BYTES < range.end()) {
            ahead.add(source.pieces().apply(piece + ahead.size()));
        }
        ahead.remove()
                .compose(bytes -> permission(piece).map(bytes))
                .compose(this::write)
                .onFailure(done::fail)
                .onSuccess(written -> {
                    if (position < range.end()) {
                        next();
                    } else {
                        done.complete();
                    }
                });
    }

    private Future<?> permission(int piece) {
        if (System.nanoTime() - checkedNanos < RECHECK_NANOS && (piece + 1) % RECHECK_PIECES != 0) {
            return Future.succeededFuture();
        }
        checkedNanos = System.nanoTime();
        return source.permission().get();
    }

    private Future<Void> write(Bytes piece) {
        int from = (int) (position % Content.PIECE_BYTES);
        int length = (int) Math.min(piece.size() - from, range.end() - position);
        position += length;
        Buffer part = Buffer.buffer(length).appendBytes(piece.toArray(), from, length);
        return position < range.end() ? begun().write(part) : begun().end(part);
    }

    /** Rationale for these headers: a browser must never run a file as a page of this origin. */
    private HttpServerResponse begun() {
        HttpServerResponse response = context.response();
        if (response.headWritten()) {
            return response;
        }
        if (asked.isPresent()) {
            response.setStatusCode(206)
                    .putHeader(
                            "Content-Range",
                            "bytes " + range.start() + "-" + (range.end() - 1) + "/"
                                    + entry.content().size());
        }
        return response.putHeader("Content-Type", PeerRoutes.FILE_CONTENT.mediaType())
                .putHeader("Content-Length", Long.toString(range.length()))
                .putHeader("Accept-Ranges", "bytes")
                .putHeader("ETag", tag(entry))
                .putHeader("Content-Disposition", disposition())
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Content-Security-Policy", "sandbox; default-src 'none'; frame-ancestors 'none'");
    }
}
