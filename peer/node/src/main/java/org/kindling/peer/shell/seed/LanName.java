package org.kindling.peer.shell.seed;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A host name that stays when the address changes, announced by multicast DNS (RFC 6762). It follows from the node id
 * and does not reveal it. Sockets may block, so it works on a worker thread.
 */
public final class LanName {
    private static final Logger LOG = LoggerFactory.getLogger(LanName.class);
    private static final long CLOSE_MILLIS_MAX = 2_000;

    private final WorkerExecutor worker;
    private final String label;
    private Optional<Place> announced = Optional.empty();
    private Optional<NameResponder> responder = Optional.empty();
    private volatile Optional<IpAddress> rival = Optional.empty();

    /** @param index changes when an adapter is plugged in again */
    private record Place(IpAddress address, NetworkInterface network, int index) {}

    public LanName(Vertx vertx, NodeId node) {
        Hash hash = Hash.sha256(("wallets " + node.hex()).getBytes(StandardCharsets.US_ASCII));
        this.worker = vertx.createSharedWorkerExecutor("kindling-addresses", 1);
        this.label = "kindling-" + hash.hex().substring(0, 12);
    }

    public String host() {
        return label + ".local";
    }

    /**
     * Announces this address instead of the previous one. To be called every few seconds, so that the name returns
     * with the network.
     *
     * @param address empty to announce none
     * @return whether it is announced: only a private address of this machine is, in a network with multicast
     */
    public Future<Boolean> announce(Optional<IpAddress> address) {
        return worker.executeBlocking(() -> announceAt(address.isPresent() ? place(address.get()) : Optional.empty()))
                .onFailure(cause -> LOG.debug("cannot announce {}", host(), cause))
                .otherwise(false);
    }

    private boolean announceAt(Optional<Place> place) throws IOException {
        if (responder.isPresent()
                && !(place.equals(announced) && responder.get().isOpen())) {
            responder.get().close();
            responder = Optional.empty();
        }
        if (responder.isEmpty() && place.isPresent()) {
            responder = Optional.of(NameResponder.open(
                    new NameMessages(host(), place.get().address()), place.get().network()));
        }
        announced = place;
        responder.ifPresent(NameResponder::tick);
        rival = responder.flatMap(NameResponder::rival);
        return responder.isPresent();
    }

    private static Optional<Place> place(IpAddress ip) throws IOException {
        InetAddress address = InetAddress.getByAddress(ip.bytes().toArray());
        NetworkInterface network = NetworkInterface.getByInetAddress(address);
        boolean isPrivate = ip.isIpv4() ? address.isSiteLocalAddress() : !ip.isPublic() && !ip.isLoopback();
        return isPrivate && network != null && network.isUp() && network.supportsMulticast()
                ? Optional.of(new Place(ip, network, network.getIndex()))
                : Optional.empty();
    }

    /** The address that another machine announces for this name. */
    public Optional<IpAddress> rival() {
        return rival;
    }

    public Future<Void> close() {
        return announce(Optional.empty())
                .timeout(CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .<Void>mapEmpty()
                .otherwiseEmpty();
    }
}
