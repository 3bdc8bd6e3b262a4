package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.kindling.http.RemoteAddress;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Slot;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.front.AddressRange;
import org.kindling.tracker.front.TrustedProxies;
import org.kindling.tracker.http.ForwardedFor;

/**
 * Passes the time of a wallet to a validator that waits for a second witness of it. Confined to one event loop.
 *
 * <p>Rationale: a wallet refuses an old state, so it would never send the transaction that ends the wait.
 */
final class WalletClocks {
    /** Wallets wait six seconds for an answer. */
    private static final long HOLD_MILLIS = 5_000;

    private static final long POLL_MILLIS = 100;
    private static final TrustedProxies LOCAL_PROXIES =
            new TrustedProxies(List.of(AddressRange.parse("127.0.0.1"), AddressRange.parse("::1")));

    private final Vertx vertx;
    private final PeerAccess peer;
    private Future<Void> resumed = Future.succeededFuture();

    WalletClocks(Vertx vertx, PeerAccess peer) {
        this.vertx = vertx;
        this.peer = peer;
    }

    /** If a wallet has just ended the wait, completes when a new state is final, or after five seconds. */
    Future<Void> confirm(RoutingContext context) {
        OptionalLong stated = Parameters.height(context, "time").stream()
                .mapToLong(Height::value)
                .findFirst();
        return peer.ask(PeerView::unconfirmedTimeMillis).compose(millis -> {
            if (millis > 0) {
                long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(HOLD_MILLIS);
                resumed = peer.instruct(word(stated, millis, context.request()))
                        .compose(done -> untilFinal(peer.spec().slotAt(millis), endNanos))
                        .otherwiseEmpty();
            }
            return resumed;
        });
    }

    /** A wallet on this machine has the clock in doubt, so its agreement counts as that of one without a time. */
    private static Instruction word(OptionalLong stated, long ownMillis, HttpServerRequest request) {
        boolean isEcho = stated.isPresent()
                && Math.abs(stated.getAsLong() - ownMillis) <= Instruction.ConfirmTime.TOLERANCE_MILLIS
                && isOfThisMachine(request);
        return new Instruction.ConfirmTime(isEcho ? OptionalLong.empty() : stated);
    }

    private static boolean isOfThisMachine(HttpServerRequest request) {
        SeenHost sender = new SeenHost(RemoteAddress.of(request.remoteAddress()));
        IpAddress client = ForwardedFor.client(sender, request.headers(), LOCAL_PROXIES)
                .orElse(sender)
                .ip();
        try {
            return client.isLoopback()
                    || NetworkInterface.getByInetAddress(InetAddress.getByName(client.text())) != null;
        } catch (IOException unknown) {
            return true;
        }
    }

    private Future<Void> untilFinal(Slot slot, long endNanos) {
        return peer.ask(view -> view.unconfirmedTimeMillis() > 0
                        || !slot.isAfter(view.finality().last().slot()))
                .compose(isOver -> isOver || System.nanoTime() - endNanos >= 0
                        ? Future.succeededFuture()
                        : vertx.timer(POLL_MILLIS).compose(fired -> untilFinal(slot, endNanos)));
    }
}
