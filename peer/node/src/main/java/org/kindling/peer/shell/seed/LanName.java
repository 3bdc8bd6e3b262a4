package org.kindling.peer.shell.seed;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.jmdns.JmDNS;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A host name that stays when the address changes, announced by multicast DNS (RFC 6762). It follows from the node id
 * and does not reveal it. Confined to one event loop; jmdns blocks, so it runs on worker threads.
 */
public final class LanName {
    private static final Logger LOG = LoggerFactory.getLogger(LanName.class);
    private static final long CLOSE_MILLIS_MAX = 2_000;

    private final Vertx vertx;
    private final String label;
    private Optional<IpAddress> announced = Optional.empty();
    private Future<Optional<JmDNS>> responder = Future.succeededFuture(Optional.empty());

    public LanName(Vertx vertx, NodeId node) {
        Hash hash = Hash.sha256(("wallets " + node.hex()).getBytes(StandardCharsets.US_ASCII));
        this.vertx = vertx;
        this.label = "kindling-" + hash.hex().substring(0, 12);
    }

    public String host() {
        return label + ".local";
    }

    /**
     * Announces this address instead of the previous one.
     *
     * @param address empty to announce none
     * @return whether it is announced: only a private address of this machine is, in a network with multicast
     */
    public Future<Boolean> announce(Optional<IpAddress> address) {
        if (!address.equals(announced)) {
            announced = address;
            responder = responder.compose(old -> vertx.executeBlocking(() -> replace(old, address), false));
        }
        // An interface may have its address before it has its link.
        return responder.map(open -> {
            announced = open.isPresent() ? announced : Optional.empty();
            return open.isPresent();
        });
    }

    private Optional<JmDNS> replace(Optional<JmDNS> old, Optional<IpAddress> next) {
        try {
            if (old.isPresent()) {
                old.get().close();
            }
            if (next.isEmpty()) {
                return Optional.empty();
            }
            InetAddress address = InetAddress.getByAddress(next.get().bytes().toArray());
            NetworkInterface network = NetworkInterface.getByInetAddress(address);
            return address.isSiteLocalAddress() && network != null && network.isUp() && network.supportsMulticast()
                    ? Optional.of(Responders.open(address, label))
                    : Optional.empty();
        } catch (IOException e) {
            LOG.debug("cannot announce {}", host(), e);
            return Optional.empty();
        }
    }

    public Future<Void> close() {
        return announce(Optional.empty())
                .timeout(CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .<Void>mapEmpty()
                .otherwiseEmpty();
    }
}
