package org.kindling.localnet.show;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.kindling.api.PeerRoutes;
import org.kindling.localnet.LocalPeer;
import org.kindling.localnet.process.Daemons;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.Stopper;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.TokenBucket;
import org.kindling.protocol.crypto.Hash;

/**
 * Lets the members download a file from the API of their server, in turns, at the rate to which each peer is limited.
 * They resume when the server is back.
 */
final class ServerUplink implements AutoCloseable {
    private static final int RANGE_BYTES = 64 << 10;
    private static final long POLL_MILLIS = 20;
    private static final int TIMEOUT_MILLIS = 10_000;

    private final Delivery delivery;
    private final Hash id;
    private final Stopper stopper = new Stopper();
    private final TokenBucket bucket =
            new TokenBucket((double) SampleFile.UPLINK_BYTES_PER_SECOND, /* burst= */ 2.0 * RANGE_BYTES, nowMillis());

    ServerUplink(Delivery delivery, Hash id) {
        this.delivery = delivery;
        this.id = id;
    }

    /**
     * @param members a view that also shows later ones
     * @param servers the server that a member reaches
     */
    void start(Collection<Member> members, IntFunction<Optional<LocalPeer>> servers) {
        Daemons.named("show-uplink")
                .newThread(() -> {
                    while (!stopper.pause(POLL_MILLIS)) {
                        for (Member member : members) {
                            int number = member.number();
                            if (delivery.isFor(member) && delivery.received(number) < SampleFile.BYTES) {
                                servers.apply(number)
                                        .flatMap(LocalPeer::inJvm)
                                        .ifPresent(server -> download(number, server));
                            }
                        }
                    }
                })
                .start();
    }

    private void download(int member, RunningPeer server) {
        while (!bucket.take(RANGE_BYTES, nowMillis())) {
            if (stopper.pause(POLL_MILLIS)) {
                return;
            }
        }
        int from = (int) delivery.received(member);
        range(server, from).ifPresent(bytes -> {
            delivery.addSent(bytes.size());
            if (bytes.equals(delivery.file().bytes().slice(from, from + RANGE_BYTES))) {
                delivery.setReceived(member, (long) from + RANGE_BYTES);
            }
        });
    }

    private Optional<Bytes> range(RunningPeer server, int from) {
        URI uri = URI.create(
                server.apiUrl() + PeerRoutes.FILE_CONTENT.at(id.hex()).uri());
        try {
            URLConnection request = uri.toURL().openConnection(Proxy.NO_PROXY);
            request.setConnectTimeout(TIMEOUT_MILLIS);
            request.setReadTimeout(TIMEOUT_MILLIS);
            request.setRequestProperty(
                    "Authorization", "Bearer " + server.node().apiToken());
            request.setRequestProperty("Range", "bytes=" + from + "-" + (from + RANGE_BYTES - 1));
            try (InputStream answer = request.getInputStream()) {
                return Optional.of(Bytes.wrap(answer.readAllBytes()));
            }
        } catch (IOException killedOrStarting) {
            return Optional.empty();
        }
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void close() {
        stopper.stop();
    }
}
