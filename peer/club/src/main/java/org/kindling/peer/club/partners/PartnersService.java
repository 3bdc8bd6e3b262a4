package org.kindling.peer.club.partners;

import org.kindling.peer.club.claims.ClaimLoop;
import org.kindling.peer.club.claims.step.EndingPledges;
import org.kindling.peer.shell.PeerService;
import org.kindling.peer.shell.ServiceHost;

/** Carries the letters between this ledger and others, and submits the claims of their partnerships. */
public final class PartnersService implements PeerService {
    @Override
    public Running start(ServiceHost host, Core core) {
        PostDriver post = new PostDriver(host);
        post.start();
        new ClaimLoop<>(host, EndingPledges.PARTNERS, host.registers().pledges()).start();
        return post;
    }
}
