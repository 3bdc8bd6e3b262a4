package org.kindling.peer.shell.net;

import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Notices when this machine gets or loses an address, and when an interface gets its link back. Runs on one event
 * loop, which it does not block.
 *
 * <p>It looks every two seconds. Rationale: Java reports no changes, and one look takes a tenth of a millisecond.
 */
public final class AddressWatch {
    private static final long INTERVAL_MILLIS = 2_000;

    private final Vertx vertx;
    /** Rationale: periodic work would start every thread of the default pool. */
    private final WorkerExecutor worker;

    private final Callable<Set<InetAddress>> addresses;
    private final Consumer<Set<InetAddress>> onChange;
    private Snapshot known = new Snapshot(Set.of(), Set.of());
    private boolean isStopped;

    /** @param onChange receives the addresses that this machine has lost; there are none if it only got new ones */
    public AddressWatch(Vertx vertx, Callable<Set<InetAddress>> addresses, Consumer<Set<InetAddress>> onChange) {
        this.vertx = vertx;
        this.worker = vertx.createSharedWorkerExecutor("kindling-addresses", 1);
        this.addresses = addresses;
        this.onChange = onChange;
    }

    /** The addresses of all network interfaces. */
    public static Set<InetAddress> ofThisMachine() throws SocketException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .collect(Collectors.toSet());
    }

    /** @param linked the indexes of the interfaces that have a link. A pulled cable leaves the address in place */
    private record Snapshot(Set<InetAddress> addresses, Set<Integer> linked) {}

    private Snapshot look() throws Exception {
        Set<Integer> linked = new LinkedHashSet<>();
        for (NetworkInterface network : NetworkInterface.networkInterfaces().toList()) {
            if (network.isUp()) {
                linked.add(network.getIndex());
            }
        }
        return new Snapshot(addresses.call(), linked);
    }

    public void start() {
        worker.executeBlocking(this::look, false).onComplete(first -> {
            known = first.succeeded() ? first.result() : known;
            lookLater();
        });
    }

    private void lookLater() {
        if (!isStopped) {
            vertx.timer(INTERVAL_MILLIS)
                    .compose(due -> worker.executeBlocking(this::look, false))
                    .onSuccess(this::compare)
                    .onComplete(looked -> lookLater());
        }
    }

    private void compare(Snapshot current) {
        Snapshot before = known;
        known = current;
        boolean isChanged = !current.addresses().equals(before.addresses())
                || !before.linked().containsAll(current.linked());
        if (!isStopped && isChanged) {
            Set<InetAddress> lost = new LinkedHashSet<>(before.addresses());
            lost.removeAll(current.addresses());
            onChange.accept(lost);
        }
    }

    public void stop() {
        isStopped = true;
    }
}
