package org.kindling.peer.club.files;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.kindling.api.file.UploadAnswer;
import org.kindling.http.ApiHttp;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.ApiReply;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.api.request.Requester;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.Content;

/** Uploads and downloads of one listener, within its limits. Confined to one event loop. */
final class FileTransfers {

    private static final long BODY_SECONDS = 60;
    private static final long BUSY_MILLIS = 100;
    private static final int BUSY_RETRIES_MAX = 50;

    private final Vertx vertx;
    private final PeerAccess peer;
    private final FileRoutes files;
    private final Possession possession;
    private final Bounds bounds;

    /** The client of each open transfer. */
    private final Map<HttpServerRequest, Bytes> open = new HashMap<>();

    /** The content of each upload that waits for the disk. */
    private final List<Content> storing = new ArrayList<>();

    private long openBodyBytes;

    /**
     * @param piecesAhead of one download
     * @param sendBufferBytes of its connection; the larger, the faster a client must read to count as reading
     * @param bodyBytesMax of one upload
     */
    record Bounds(int transfersMax, int perClientMax, int piecesAhead, int sendBufferBytes, int bodyBytesMax) {

        static final Bounds OPERATOR = new Bounds(
                /* transfersMax= */ 32,
                /* perClientMax= */ 32,
                /* piecesAhead= */ 8,
                /* sendBufferBytes= */ 1 << 20,
                UploadAnswer.BYTES_MAX);

        /** All wallets together leave a quarter of the reads of a peer to its operator. */
        static final Bounds WALLETS = new Bounds(
                /* transfersMax= */ 48,
                /* perClientMax= */ 4,
                /* piecesAhead= */ 2,
                /* sendBufferBytes= */ 64 << 10,
                UploadAnswer.PUBLIC_BYTES_MAX);
    }

    FileTransfers(Vertx vertx, PeerAccess peer, FileRoutes files, Possession possession, Bounds bounds) {
        this.possession = possession;
        this.vertx = vertx;
        this.peer = peer;
        this.files = files;
        this.bounds = bounds;
    }

    /** Those with an open transfer, which are not idle however long ago their request came. */
    List<HttpConnection> connections() {
        return open.keySet().stream().map(HttpServerRequest::connection).toList();
    }

    void download(RoutingContext context, Requester client) {
        ApiHttp.widen(context.request().connection(), bounds.sendBufferBytes());
        transfer(
                context,
                client,
                /* bodyBytes= */ 0,
                id -> readable(id, client),
                file -> new FileDownload(
                                context,
                                file.entry(),
                                new FileDownload.Source(
                                        piece -> ask(
                                                        file,
                                                        new FileRequest.Read(
                                                                file.entry().content(), piece),
                                                        BUSY_RETRIES_MAX)
                                                .map(reply -> ((FileReply.Piece) reply).bytes()),
                                        bounds.piecesAhead(),
                                        () -> readable(file.id(), client)))
                        .run());
    }

    /** Must be called before the body arrives, which is read only once the upload is permitted. */
    void upload(RoutingContext context, Requester client) {
        long offset = Parameters.bytes(context, "offset");
        transfer(
                context,
                client,
                UploadBody.room(context.request(), bounds.bodyBytesMax()),
                id -> FileAudience.of(peer, client).compose(audience -> files.transferable(id, audience)),
                file -> body(context.request())
                        .compose(bytes -> store(file, offset, bytes))
                        .onSuccess(received -> ApiReply.json(context, 200, new UploadAnswer(received))));
    }

    /** A request at the end of the file does not wait for its verification, which can outlast a proxy's timeout. */
    private Future<Long> store(ListedFile file, long offset, Bytes bytes) {
        Content content = file.entry().content();
        if (offset + bytes.size() > content.size()) {
            throw Parameters.bad("offset", "the file has only " + content.size() + " bytes");
        }
        if (content.size() == 0) {
            return Future.succeededFuture(0L);
        }
        if (offset == content.size() && storing.contains(content)) {
            throw ApiError.BUSY.rejection("the peer still stores or verifies this file; ask again in a second");
        }
        return peer.ask(view -> {
                    if (possession.isClaimed(view, file)) {
                        throw ApiError.CONTENT_CLAIMED.rejection();
                    }
                    return possession.isUnproven(view, file);
                })
                .compose(isUnproven -> isUnproven ? prove(file, offset, bytes) : append(file, offset, bytes));
    }

    /** Afterwards the upload goes on from where this peer lacks the content. */
    private Future<Long> prove(ListedFile file, long offset, Bytes bytes) {
        return vertx.executeBlocking(() -> possession.add(file, offset, bytes))
                .compose(next -> next < file.entry().content().size()
                        ? Future.succeededFuture(next)
                        : append(file, offset, bytes));
    }

    private Future<Long> append(ListedFile file, long offset, Bytes bytes) {
        Content content = file.entry().content();
        storing.add(content);
        return ask(file, new FileRequest.Upload(content, offset, bytes), BUSY_RETRIES_MAX)
                .andThen(done -> storing.remove(content))
                .map(reply -> ((FileReply.Received) reply).bytes());
    }

    private void transfer(
            RoutingContext context,
            Requester client,
            int bodyBytes,
            Function<Hash, Future<ListedFile>> permitted,
            Function<ListedFile, Future<?>> work) {
        Hash id = FileRoutes.id(context);
        HttpServerRequest request = context.request();
        if (!request.isEnded()) {
            request.pause();
        }
        permitted
                .apply(id)
                .compose(file -> {
                    if (open.size() >= bounds.transfersMax()
                            || !UploadBody.fits(bodyBytes, openBodyBytes)
                            || Collections.frequency(open.values(), client.id()) >= bounds.perClientMax()) {
                        throw ApiError.TOO_MANY_TRANSFERS.rejection();
                    }
                    open.put(request, client.id());
                    openBodyBytes += bodyBytes;
                    return work.apply(file);
                })
                .onComplete(ended -> {
                    if (open.remove(request) != null) {
                        openBodyBytes -= bodyBytes;
                    }
                    if (!request.isEnded()) {
                        // Both handlers of a stalled upload hold its body.
                        request.handler(ignored -> {}).endHandler(null).resume();
                    }
                    if (ended.succeeded()) {
                        return;
                    }
                    if (context.response().headWritten()) {
                        context.response().reset();
                    } else {
                        ApiReply.failure(context, ended.cause());
                    }
                });
    }

    private Future<ListedFile> readable(Hash id, Requester client) {
        return FileAudience.of(peer, client)
                .compose(audience -> files.transferable(id, audience)
                        .compose(file -> peer.ask(view -> {
                            if (audience.visibility().isRestricted() && possession.isUnproven(view, file)) {
                                throw ApiError.CONTENT_UNPROVEN.rejection();
                            }
                            return file;
                        })));
    }

    private Future<Bytes> body(HttpServerRequest request) {
        if (request.isEnded() || request.response().closed()) {
            return Future.succeededFuture(Bytes.EMPTY);
        }
        if ("100-continue".equalsIgnoreCase(request.getHeader("Expect"))) {
            request.response().writeContinue();
        }
        Promise<Bytes> whole = Promise.promise();
        UploadBody body = new UploadBody(request, bounds.bodyBytesMax());
        request.exceptionHandler(whole::tryFail)
                .endHandler(end -> whole.tryComplete(body.bytes()))
                .handler(part -> {
                    if (body.length() + part.length() > bounds.bodyBytesMax()) {
                        whole.tryFail(new RequestRejected(new Problem(
                                413,
                                "too-large",
                                "Too large",
                                "a body has at most " + bounds.bodyBytesMax()
                                        + " bytes; send the file in parts, each with its offset")));
                    } else {
                        body.append(part);
                    }
                })
                .resume();
        return whole.future().timeout(BODY_SECONDS, TimeUnit.SECONDS);
    }

    /** Fails with the problem of a refusal. */
    private Future<FileReply> ask(ListedFile file, FileRequest request, int retries) {
        return peer.files(request).compose(reply -> {
            if (!(reply instanceof FileReply.Refused refused)) {
                return Future.succeededFuture(reply);
            }
            return refused.reason() == FileRefusal.BUSY && retries > 0
                    ? vertx.timer(BUSY_MILLIS).compose(due -> ask(file, request, retries - 1))
                    : files.refuse(file.id(), refused.reason());
        });
    }
}
