package org.kindling.peer.shell;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CopyOnWriteArrayList;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.peer.shell.disk.Registers;

/** The running services of one peer. */
public final class Services {
    private final List<PeerService.Running> running = new CopyOnWriteArrayList<>();
    private final ServiceHost host;
    private boolean isStopped;

    Services(ServiceHost host) {
        this.host = host;
    }

    /** Those on the class path. Rationale for this loader: that of a pooled thread may not see the peer's jars. */
    public static List<PeerService> installed() {
        return installed(PeerService.class.getClassLoader());
    }

    static List<PeerService> installed(ClassLoader loader) {
        return ServiceLoader.load(PeerService.class, loader).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /** Empty for another implementation. Rationale: a method of {@link PeerAccess} would promise this class. */
    public static Optional<Services> of(PeerAccess peer) {
        return peer instanceof PeerNode node ? Optional.of(node.services()) : Optional.empty();
    }

    public Registers registers() {
        return host.registers();
    }

    public long nowMillis() {
        return host.nowMillis();
    }

    /** The first one of a type. */
    public <T> Optional<T> find(Class<T> type) {
        return running.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    public void routes(RouteTable table) {
        running.forEach(service -> service.routes(table));
    }

    void start(List<PeerService> services, PeerService.Core core) {
        if (!isStopped) {
            services.forEach(service -> running.add(service.start(host, core)));
        }
    }

    void hear(Fact fact) {
        if (!isStopped) {
            running.forEach(service -> service.hear(fact));
        }
    }

    /** A service that fails to stop keeps neither the others nor the peer from stopping. */
    Future<?> stop() {
        isStopped = true;
        host.timers().stop();
        return Future.join(running.stream()
                .map(service -> Future.succeededFuture().compose(now -> service.stop()))
                .toList());
    }
}
