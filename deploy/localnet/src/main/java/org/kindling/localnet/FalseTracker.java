package org.kindling.localnet;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.engine.TrackerLies;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.AnnounceJson;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.GroupRule;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.lease.ReplySigner;
import org.kindling.tracker.directory.lease.VerifiedAnnounce;
import org.kindling.tracker.directory.service.AnnounceOutcome;
import org.kindling.tracker.directory.service.Directory;

/**
 * A tracker on loopback that tells real peers the lie of {@link LabTracker.Behaviour#FORGING}.
 *
 * <p>The invented peers have the address of a socket of its own, which closes every connection. Rationale: misled peers
 * must not dial other machines or programs.
 */
final class FalseTracker {
    private static final SeenHost CALLER = new SeenHost(Bytes.wrap(new byte[] {127, 0, 0, 1}));

    private final NetServer deadEnd;
    private final HttpServer server;
    private final Directory directory;
    private final TrackerLies lies;
    private final Consumer<NodeId> misled;

    private FalseTracker(Vertx vertx, NetServer deadEnd, KeyPair key, Consumer<NodeId> misled) {
        this.deadEnd = deadEnd;
        this.misled = misled;
        this.server = vertx.createHttpServer().requestHandler(this::read);
        this.directory = new Directory(
                DirectoryLimits.standard(),
                GroupRule.byNetwork(),
                new SplittableRandom(),
                new ReplySigner(key, System.currentTimeMillis()));
        Endpoint nowhere = new Endpoint(LocalTracker.LOOPBACK, deadEnd.actualPort());
        this.lies = new TrackerLies(key, new SplittableRandom(), number -> nowhere);
    }

    /** @param misled receives each peer that gets a false answer */
    static Future<FalseTracker> start(Vertx vertx, int port, KeyPair key, Consumer<NodeId> misled) {
        return vertx.createNetServer()
                .connectHandler(NetSocket::close)
                .listen(0, LocalTracker.LOOPBACK)
                .map(deadEnd -> new FalseTracker(vertx, deadEnd, key, misled))
                .compose(liar -> liar.server
                        .listen(port, LocalTracker.LOOPBACK)
                        .map(liar)
                        .onFailure(failure -> liar.close()));
    }

    private void read(HttpServerRequest request) {
        String length = String.valueOf(request.getHeader("Content-Length"));
        if (!length.matches("[0-9]{1,9}") || Integer.parseInt(length) > AnnounceJson.ANNOUNCE_BYTES_MAX) {
            request.response().setStatusCode(400).end();
            return;
        }
        request.body()
                .onSuccess(body -> answer(body.getBytes())
                        .ifPresentOrElse(
                                reply -> request.response()
                                        .putHeader("Content-Type", AnnounceJson.MEDIA_TYPE)
                                        .end(Buffer.buffer(AnnounceJson.encode(reply))),
                                () -> request.response().setStatusCode(400).end()));
    }

    /** Empty if this is no announce that an honest tracker would answer. */
    private Optional<AnnounceReply> answer(byte[] body) {
        Announce announce;
        try {
            announce = AnnounceJson.announce(body);
        } catch (MalformedException e) {
            return Optional.empty();
        }
        long nowMillis = System.currentTimeMillis();
        Optional<VerifiedAnnounce> verified = VerifiedAnnounce.verify(announce, SignatureRule.best());
        if (verified.isEmpty()
                || !(directory.announce(verified.get(), CALLER, nowMillis)
                        instanceof AnnounceOutcome.Welcome welcome)) {
            return Optional.empty();
        }
        AnnounceReply reply = lies.falsify(LabTracker.Behaviour.FORGING, welcome.reply(), announce, nowMillis);
        if (!reply.records().isEmpty()) {
            misled.accept(announce.record().nodeId());
        }
        return Optional.of(reply);
    }

    Future<Void> close() {
        return Future.join(server.close(), deadEnd.close()).mapEmpty();
    }
}
