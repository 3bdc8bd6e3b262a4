package org.kindling.bench.tracker;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.kindling.bench.ServerUse;
import org.kindling.localnet.process.StartFailed;
import org.kindling.protocol.identity.UrlHost;

/** A running tracker that is measured. {@link #close} ends it if this program started it. */
final class TrackerServer implements AutoCloseable {
    private static final long START_TIMEOUT_NANOS = Duration.ofSeconds(20).toNanos();
    private static final long PAUSE_MILLIS = 20;
    private static final int HTTP_PORT = 80;

    private final Optional<Process> started;
    private final Optional<ServerUse> use;
    private final Optional<InetSocketAddress> http;
    private final Optional<InetSocketAddress> udp;

    private TrackerServer(
            Optional<Process> started,
            Optional<ProcessHandle> process,
            Optional<InetSocketAddress> http,
            Optional<InetSocketAddress> udp) {
        this.started = started;
        this.use = process.map(ServerUse::new);
        this.http = http;
        this.udp = udp;
    }

    /** A tracker started by this program, which listens at {@code location} for HTTP and UDP. */
    static TrackerServer of(Process started, InetSocketAddress location) {
        return new TrackerServer(
                Optional.of(started), Optional.of(started.toHandle()), Optional.of(location), Optional.of(location));
    }

    /**
     * A tracker that is already running.
     *
     * @param url {@code udp://HOST:PORT} or {@code http://HOST:PORT/announce}
     * @throws IllegalArgumentException if the URL is neither
     */
    static TrackerServer at(URI url, Optional<ProcessHandle> process) {
        String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
        boolean isUdp = scheme.equals("udp");
        UrlHost at = UrlHost.of(url).orElse(null);
        if (at == null || !isUdp && !scheme.equals("http") || isUdp && at.port() < 0) {
            throw new IllegalArgumentException(
                    "'" + url + "' is neither udp://HOST:PORT nor http://HOST:PORT/announce");
        }
        InetSocketAddress address = new InetSocketAddress(at.host(), at.port() < 0 ? HTTP_PORT : at.port());
        if (address.isUnresolved()) {
            throw new IllegalArgumentException("unknown host '" + at.host() + "'");
        }
        Optional<InetSocketAddress> location = Optional.of(address);
        return new TrackerServer(
                Optional.empty(), process, isUdp ? Optional.empty() : location, isUdp ? location : Optional.empty());
    }

    Optional<InetSocketAddress> http() {
        return http;
    }

    Optional<InetSocketAddress> udp() {
        return udp;
    }

    /** Resource use of the tracker's process; empty if it runs on another machine. */
    Optional<ServerUse> use() {
        return use;
    }

    /** Waits until the tracker accepts connections. */
    void awaitOpen() throws IOException {
        long endNanos = System.nanoTime() + START_TIMEOUT_NANOS;
        while (true) {
            try (SocketChannel channel = SocketChannel.open()) {
                channel.connect(http.orElseThrow());
                return;
            } catch (IOException closed) {
                if (System.nanoTime() > endNanos) {
                    throw closed;
                }
            }
            pause(PAUSE_MILLIS);
        }
    }

    /** Waits; fails if the tracker exits meanwhile. */
    void pause(long millis) throws IOException {
        try {
            if (started.isPresent() && started.get().waitFor(millis, TimeUnit.MILLISECONDS)) {
                throw new IOException(
                        "the tracker exited with code " + started.get().exitValue());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartFailed("the benchmark was interrupted", e);
        }
    }

    @Override
    public void close() {
        started.ifPresent(process -> process.destroyForcibly().onExit().join());
    }
}
