package org.kindling.peer.club.tabs;

import io.vertx.core.Future;
import org.kindling.peer.club.claims.ClaimLoop;
import org.kindling.peer.club.claims.step.EndingPledges;
import org.kindling.peer.shell.PeerService;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.api.request.RouteTable;

/** Lists tabs, returns what is left of them after their notice, and takes the rent for files. */
public final class TabsService implements PeerService {
    @Override
    public Running start(ServiceHost host, Core core) {
        RentTill rent = new RentTill(host);
        rent.start();
        new ClaimLoop<>(host, EndingPledges.TABS, host.registers().pledges()).start();
        return new Running() {
            @Override
            public void routes(RouteTable table) {
                new TabRoutes(host).addTo(table);
            }

            @Override
            public Future<?> stop() {
                return rent.stop();
            }
        };
    }
}
