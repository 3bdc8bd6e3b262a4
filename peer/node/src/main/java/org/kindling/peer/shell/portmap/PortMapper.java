package org.kindling.peer.shell.portmap;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.nat.PortMapping;
import org.kindling.peer.shell.net.ConnectionFailureText;

/**
 * Keeps the peer's TCP port forwarded by the router, and open in its IPv6 firewall. Works on a thread of its own, and
 * contacts no host but the default gateway.
 *
 * <p>It reports the mapping for IPv4; on a machine without an IPv4 gateway, the pinhole for IPv6.
 */
public final class PortMapper implements AutoCloseable {
    private final Gateways gateways;
    private final int port;
    private final byte[] secret;
    private final Timing timing;
    private final Consumer<PortMapping> listener;
    private final Thread thread = new Thread(this::run, "kindling-port-mapping");
    private final Semaphore addressChanges = new Semaphore(0);
    /** Used only by the thread. */
    private final Map<Gateway.Family, MappingLease> leases = new EnumMap<>(Gateway.Family.class);

    private String noGateway = "";
    private @Nullable PortMapping reported;
    private boolean isClosed;

    /** Finds the gateway of a family, or fails with the reason. */
    @FunctionalInterface
    interface Gateways {
        Gateway find(Gateway.Family family) throws IOException;
    }

    private PortMapper(Gateways gateways, int port, byte[] secret, Timing timing, Consumer<PortMapping> listener) {
        this.gateways = gateways;
        this.port = port;
        this.secret = secret.clone();
        this.timing = timing;
        this.listener = listener;
    }

    /**
     * Starts mapping, and returns at once.
     *
     * @param listening the bound address of the peer port
     * @param secret the same at each start of this peer, and unknown to other hosts; only a hash of it is sent
     * @param listener receives the first result and each change, on the mapper's thread; it must not block
     */
    public static PortMapper start(InetSocketAddress listening, byte[] secret, Consumer<PortMapping> listener) {
        Gateways gateways = family -> Gateway.find(family, listening.getAddress());
        return start(gateways, listening.getPort(), secret, Timing.standard(), listener);
    }

    static PortMapper start(Gateways gateways, int port, byte[] secret, Timing timing, Consumer<PortMapping> listener) {
        PortMapper mapper = new PortMapper(gateways, port, secret, timing, listener);
        mapper.thread.setDaemon(true);
        mapper.thread.start();
        return mapper;
    }

    /** This machine has got or lost an address, so it may have another router. Does not block. */
    public void addressesChanged() {
        addressChanges.release();
    }

    /** Removes the mappings, and waits at most two seconds for that. The listener is not called afterwards. */
    @Override
    public void close() {
        synchronized (this) {
            if (!isClosed) {
                isClosed = true;
                thread.interrupt();
            }
        }
        try {
            thread.join(timing.shutdown().toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            boolean isChanged = false;
            Duration searchPause = timing.pauseMin();
            while (!isClosed()) {
                if (isChanged || leases.isEmpty() || leases.values().stream().anyMatch(PortMapper::isRetryDue)) {
                    findGateways(isChanged);
                }
                Duration idle = leases.isEmpty() ? searchPause : timing.pauseMax();
                searchPause = leases.isEmpty()
                        ? MappingLease.shorter(searchPause.multipliedBy(2), timing.pauseMax())
                        : timing.pauseMin();
                maintain();
                for (MappingLease lease : leases.values()) {
                    idle = MappingLease.shorter(idle, lease.idle());
                }
                isChanged = addressChanges.tryAcquire(idle.toNanos(), TimeUnit.NANOSECONDS);
                isChanged |= addressChanges.drainPermits() > 0;
            }
        } catch (InterruptedException closed) {
            // The mappings are removed below.
        } finally {
            // An interrupt that is pending would end the requests, and on Java 25 one that close() is still delivering.
            synchronized (this) {
                Thread.interrupted();
            }
            leases.values().forEach(MappingLease::release);
        }
    }

    private static boolean isRetryDue(MappingLease lease) {
        return lease.isDue() && lease.state().external().isEmpty();
    }

    private void maintain() throws InterruptedException {
        if (leases.isEmpty()) {
            report(PortMapping.failed(Optional.empty(), noGateway));
        }
        boolean isFirst = true;
        for (MappingLease lease : leases.values()) {
            if (lease.isDue()) {
                lease.maintain();
            }
            if (isFirst) {
                report(lease.state());
            }
            isFirst = false;
        }
    }

    private void findGateways(boolean isChanged) throws InterruptedException {
        Map<Gateway.Family, Gateway> found = gatewaysToAsk();
        if (isClosed()) {
            // The search may have failed only because it was interrupted.
            throw new InterruptedException();
        }
        for (Gateway.Family family : Gateway.Family.values()) {
            Gateway gateway = found.get(family);
            MappingLease old = leases.get(family);
            if (gateway == null) {
                leases.remove(family);
            } else if (old == null || !old.gateway().equals(gateway)) {
                if (old != null && old.gateway().address().equals(gateway.address())) {
                    old.release();
                }
                leases.put(family, new MappingLease(gateway, port, secret, timing));
            } else if (isChanged) {
                old.doubt();
            }
        }
    }

    private Map<Gateway.Family, Gateway> gatewaysToAsk() {
        Map<Gateway.Family, Gateway> found = new EnumMap<>(Gateway.Family.class);
        for (Gateway.Family family : Gateway.Family.values()) {
            try {
                Gateway gateway = gateways.find(family);
                boolean isPublic = Gateway.ip(gateway.local()).isPublic();
                if (family == Gateway.Family.IPV4 && isPublic) {
                    // The gateway of a server belongs to its provider, for IPv6 too.
                    noGateway = "this machine has a public address and needs no mapping";
                    break;
                }
                // A pinhole is of use only for a public address.
                if (family == Gateway.Family.IPV4 || isPublic) {
                    found.put(family, gateway);
                }
            } catch (IOException e) {
                if (family == Gateway.Family.IPV4) {
                    noGateway = ConnectionFailureText.of(e);
                }
            }
        }
        return found;
    }

    private synchronized boolean isClosed() {
        return isClosed;
    }

    private synchronized void report(PortMapping mapping) {
        if (!isClosed && !mapping.equals(reported)) {
            reported = mapping;
            listener.accept(mapping);
        }
    }
}
