package org.kindling.peer.shell.seed;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import javax.jmdns.ServiceEvent;
import javax.jmdns.ServiceInfo;
import javax.jmdns.ServiceListener;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.Shuffle;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;

/**
 * Peers of the same network found on the local network, except this one, with a few addresses each. Thread-safe.
 *
 * <p>If there are too many, random ones are dropped. Rationale: any machine there can claim anything, so its claims are
 * bounded and are hints only; the one that claims most, or first, must not displace the others.
 */
final class LanNeighbours implements ServiceListener {
    private static final int ADDRESSES_MAX = 4;
    private static final long AT_ONCE_MILLIS = 1;

    private final NetworkId network;
    private final NodeId self;
    private final RandomGenerator random;
    private final Map<String, List<Endpoint>> found = new LinkedHashMap<>();

    LanNeighbours(NetworkId network, NodeId self, RandomGenerator random) {
        this.network = network;
        this.self = self;
        this.random = random;
    }

    /** Contains only a name; requests the rest without waiting. */
    @Override
    public void serviceAdded(ServiceEvent event) {
        event.getDNS().requestServiceInfo(event.getType(), event.getName(), AT_ONCE_MILLIS);
    }

    @Override
    public synchronized void serviceRemoved(ServiceEvent event) {
        found.remove(event.getName());
    }

    @Override
    public synchronized void serviceResolved(ServiceEvent event) {
        ServiceInfo service = event.getInfo();
        boolean isUsable = network.lan().equals(service.getPropertyString(LanSeed.NETWORK))
                && !self.hex().equals(service.getPropertyString(LanSeed.NODE))
                && service.getPort() > 0;
        if (isUsable) {
            resolved(event.getName(), endpoints(service, isOnLoopback(event)));
        }
    }

    synchronized void resolved(String name, List<Endpoint> endpoints) {
        found.put(name, endpoints);
        if (found.size() > Event.SeedAnswered.ANSWERS_MAX) {
            List<String> names = new ArrayList<>(found.keySet());
            found.remove(names.get(random.nextInt(names.size())));
        }
    }

    private static boolean isOnLoopback(ServiceEvent event) {
        try {
            return event.getDNS().getInetAddress().isLoopbackAddress();
        } catch (IOException unknown) {
            return false;
        }
    }

    /** @param isOnLoopback whether only this machine is asked; otherwise another one could name its loopback */
    private static List<Endpoint> endpoints(ServiceInfo service, boolean isOnLoopback) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (InetAddress address : service.getInetAddresses()) {
            boolean isCredible = !address.isAnyLocalAddress() && (isOnLoopback || !address.isLoopbackAddress());
            if (isCredible && endpoints.size() < ADDRESSES_MAX) {
                endpoints.add(new Endpoint(address.getHostAddress(), service.getPort()));
            }
        }
        return endpoints;
    }

    synchronized boolean isEmpty() {
        return found.isEmpty();
    }

    /** At most as many as one answer holds, in random order. */
    synchronized List<Endpoint> endpoints() {
        Set<Endpoint> distinct = new LinkedHashSet<>();
        found.values().forEach(distinct::addAll);
        List<Endpoint> all = new ArrayList<>(distinct);
        Shuffle.inPlace(all, random);
        return all.stream().limit(Event.SeedAnswered.ANSWERS_MAX).toList();
    }
}
