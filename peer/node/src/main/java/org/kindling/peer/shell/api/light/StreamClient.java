package org.kindling.peer.shell.api.light;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.protocol.ledger.Transaction;

/**
 * What the reader of a stream of final transactions can handle; decision 54 has the reasons.
 *
 * <p>The libraries of e06d6fb and a34d8bc do not name themselves, so they are told by their requests. A mistake loses
 * no payment: a program that is taken for one is refused with a remedy, and a library that is not recognised stalls.
 *
 * @param isEarlierLibrary whether it fails on a kind of event that it does not know, and on a very long line
 */
record StreamClient(KnownPayloads known, boolean isEarlierLibrary, Delivery ofUnprovable) {
    /** What a stream does with a transaction that its filters select. */
    enum Delivery {
        SEND,
        SKIP,
        /** The stream ends before it, and one that would begin with it is refused. */
        REFUSE
    }

    /** @param isPublic whether it asks the public listener, where libraries prove each event */
    static StreamClient of(RoutingContext context, boolean isPublic) {
        HttpServerRequest request = context.request();
        String agent = header(request, "User-Agent");
        boolean isJava = agent.contains("Java/") && header(request, "Prefer").equals("handling=strict");
        boolean isJavaScript = isPublic
                && request.uri().contains("?after=")
                && !agent.startsWith("curl/")
                && !header(request, "Accept").contains("text/event-stream");
        boolean isEarlier =
                (isJava || isJavaScript) && !Parameters.words(context, "with").contains("movements");
        // The page shows the proven balance, and uses its stream only to refresh that.
        boolean isWalletPage = agent.startsWith("Mozilla/")
                && Parameters.words(context, "kind").isEmpty();
        Delivery ifProving = isWalletPage ? Delivery.SKIP : Delivery.REFUSE;
        return new StreamClient(
                KnownPayloads.of(context), isEarlier, isEarlier && isPublic ? ifProving : Delivery.SEND);
    }

    private static String header(HttpServerRequest request, String name) {
        return Objects.requireNonNullElse(request.getHeader(name), "");
    }

    /** @param isWhole false if private debts hide all but the reader's own movements */
    Delivery delivery(Transaction transaction, boolean isWhole) {
        if (!isEarlierLibrary || isWhole && known.include(transaction)) {
            return Delivery.SEND;
        }
        return FinalEvent.Kind.of(transaction.body().payload()) == FinalEvent.Kind.PAYMENT
                ? ofUnprovable
                : Delivery.SKIP;
    }
}
