package org.kindling.peer.shell.portmap;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.nat.PortMapping;
import org.kindling.peer.shell.net.ConnectionFailureText;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Obtains and keeps the mapping at one gateway, with the first protocol that works. */
final class MappingLease {
    private static final Logger LOG = LoggerFactory.getLogger(MappingLease.class);

    private final Gateway gateway;
    private final int port;
    private final Timing timing;
    /** The one that worked last comes first. */
    private final List<MappingClient> clients = new ArrayList<>();
    /** Those that may have a mapping at the router. */
    private final Set<MappingClient> used = new HashSet<>();

    private PortMapping state = PortMapping.failed(Optional.empty(), "the router has not answered yet");
    private Duration pause;
    private long renewalNanos;
    private long dueNanos;

    /** @param secret the same after a restart, which makes the nonce the same: only that renews a mapping of PCP */
    MappingLease(Gateway gateway, int port, byte[] secret, Timing timing) {
        this.gateway = gateway;
        this.port = port;
        this.timing = timing;
        Bytes hash = Hash.sha256(secret, gateway.address().getAddress()).bytes();
        clients.add(new PcpClient(gateway, port, hash.slice(0, PcpClient.NONCE_BYTES), timing));
        if (Gateway.Family.of(gateway.local()) == Gateway.Family.IPV4) {
            clients.add(new NatPmpClient(gateway, port, timing));
            clients.add(new UpnpClient(gateway, port, hash.lastInt(), timing));
        }
        pause = timing.pauseMin();
        dueNanos = System.nanoTime();
    }

    Gateway gateway() {
        return gateway;
    }

    PortMapping state() {
        return state;
    }

    /** The time until {@link #maintain} has something to do. */
    Duration idle() {
        return Duration.ofNanos(dueNanos - System.nanoTime());
    }

    boolean isDue() {
        return dueNanos - System.nanoTime() <= 0;
    }

    /** Makes a new request due at once. */
    void doubt() {
        pause = timing.pauseMin();
        dueNanos = System.nanoTime();
        renewalNanos = dueNanos;
    }

    /** Checks, renews or requests the mapping. */
    void maintain() throws InterruptedException {
        if (state.external().isEmpty() || System.nanoTime() - renewalNanos >= 0 || !isIntact()) {
            state = request();
        }
        long now = System.nanoTime();
        if (state.external().isPresent()) {
            pause = timing.pauseMin();
            dueNanos = now + Math.min(timing.poll().toNanos(), renewalNanos - now);
        } else {
            dueNanos = now + pause.toNanos();
            pause = shorter(pause.multipliedBy(2), timing.pauseMax());
        }
    }

    private boolean isIntact() {
        try {
            return clients.get(0).isIntact();
        } catch (IOException e) {
            return false;
        }
    }

    private PortMapping request() throws InterruptedException {
        String router = "the router " + Gateway.ip(gateway.address());
        PortMapping failure =
                PortMapping.failed(Optional.empty(), router + " answers neither PCP nor NAT-PMP nor UPnP");
        for (MappingClient client : List.copyOf(clients)) {
            boolean isNew = used.add(client);
            try {
                return granted(client, client.map());
            } catch (IOException e) {
                if (Thread.interrupted()) {
                    // The router may have granted the request, so the client counts as used.
                    throw new InterruptedException();
                }
                LOG.debug("{} at {}: {}", client.protocol(), router, ConnectionFailureText.of(e));
                if (e instanceof MappingRefusal && failure.protocol().isEmpty()) {
                    failure = PortMapping.failed(
                            Optional.of(client.protocol()),
                            router + " does not forward port " + port + ": " + e.getMessage());
                }
                if (isNew) {
                    used.remove(client);
                }
            }
        }
        return failure;
    }

    private PortMapping granted(MappingClient client, MappingGrant grant) {
        clients.remove(client);
        clients.add(0, client);
        Duration half = shorter(grant.lifetime(), timing.lifetime()).dividedBy(2);
        renewalNanos =
                System.nanoTime() + Math.max(half.toNanos(), timing.pauseMin().toNanos());
        return PortMapping.granted(client.protocol(), grant.external());
    }

    /** Removes the mapping. If that fails, it expires. */
    void release() {
        for (MappingClient client : clients) {
            try {
                if (used.remove(client)) {
                    client.unmap();
                }
            } catch (IOException e) {
                LOG.debug("cannot remove the mapping by {}: {}", client.protocol(), ConnectionFailureText.of(e));
            }
        }
    }

    static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }
}
