package org.kindling.tracker.http;

import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.util.Optional;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.lease.VerifiedAnnounce;

/**
 * Checks whether a peer that announced is reachable: opens a connection to it and closes it at once.
 *
 * <p>Dials only the source address of the announce, and no port below 1024. Rationale: otherwise an attacker could make
 * the tracker connect to third parties.
 *
 * <p>Dials each endpoint at most once in ten minutes; until then the last result is used.
 */
final class DialBack {

    private final HttpContext httpContext;
    private final HttpLimits.Probes limits;
    private final NetClient client;

    /** Ordered by last dial, oldest first. */
    private final BoundedMap<Endpoint, Probe> probes;

    private int openDials;

    DialBack(HttpContext httpContext) {
        this.httpContext = httpContext;
        this.limits = httpContext.limits().probes();
        this.probes = new BoundedMap<>(limits.rememberedMax());
        this.client =
                httpContext.vertx().createNetClient(new NetClientOptions().setConnectTimeout(limits.patienceMillis()));
    }

    /** Checks a peer that was just listed, if its record contains only the source address of the announce. */
    void check(VerifiedAnnounce announce, SeenHost seen) {
        dialBackEndpoint(announce, seen).ifPresent(endpoint -> {
            Probe last = probes.get(endpoint);
            if (last != null && httpContext.now() - last.startedMillis() < limits.againMillis()) {
                report(last.outcome(), announce, endpoint);
            } else if (openDials < limits.atOnceMax()) {
                dial(announce, endpoint);
            }
        });
    }

    private void dial(VerifiedAnnounce announce, Endpoint endpoint) {
        long startedMillis = httpContext.now();
        probes.renew(endpoint, new Probe(startedMillis, Outcome.PENDING));
        openDials++;
        client.connect(endpoint.port(), endpoint.host()).onComplete(connected -> {
            openDials--;
            Outcome outcome = connected.succeeded() ? Outcome.REACHED : Outcome.MISSED;
            if (connected.succeeded()) {
                connected.result().close();
                httpContext.metrics().reached();
            } else {
                httpContext.metrics().missed();
            }
            probes.renew(endpoint, new Probe(startedMillis, outcome));
            report(outcome, announce, endpoint);
        });
    }

    private void report(Outcome outcome, VerifiedAnnounce announce, Endpoint endpoint) {
        if (outcome == Outcome.REACHED) {
            httpContext.directory().reached(announce.record().network(), announce.node(), endpoint);
        } else if (outcome == Outcome.MISSED) {
            httpContext.directory().missed(announce.record().network(), announce.node(), endpoint);
        }
    }

    void close() {
        client.close();
    }

    static Optional<Endpoint> dialBackEndpoint(VerifiedAnnounce announce, SeenHost seen) {
        if (!seen.isOnlyHomeOf(announce.record())) {
            return Optional.empty();
        }
        return announce.record().endpoints().stream()
                .filter(endpoint -> endpoint.port() > IpAddress.SYSTEM_PORT_MAX)
                .findFirst();
    }

    private record Probe(long startedMillis, Outcome outcome) {}

    private enum Outcome {
        PENDING,
        REACHED,
        MISSED
    }
}
