package org.kindling.peer.club.books;

import org.kindling.peer.club.claims.ClaimLoop;
import org.kindling.peer.club.claims.step.StandingOrders;
import org.kindling.peer.club.claims.step.Submitter;
import org.kindling.peer.shell.PeerService;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.RouteTable;

/** Serves the books, and collects standing orders. All that it knows follows from the ledger. */
public final class BooksService implements PeerService {
    @Override
    public Running start(ServiceHost host, Core core) {
        StandingOrders orders = new StandingOrders(() -> host.peer().vitals().isMining(), host.nowMillis());
        new ClaimLoop<>(
                        host,
                        orders,
                        query -> IndexAnswer.ofRegister(
                                host.peer(), host.registers().requests(), query, (view, read) -> read),
                        Submitter.TICK_MILLIS)
                .start();
        return new Running() {
            @Override
            public void routes(RouteTable table) {
                new BooksRoutes(host).addTo(table);
                new ChargeRoutes(host.peer()).addTo(table);
                new StatementRoutes(host.peer()).addTo(table);
            }
        };
    }
}
