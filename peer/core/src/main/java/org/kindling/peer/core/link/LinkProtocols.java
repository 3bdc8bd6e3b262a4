package org.kindling.peer.core.link;

import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.selfaddress.LocalAddress;
import org.kindling.peer.core.file.FileHandler;
import org.kindling.peer.core.gossip.CompactBlocks;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.membership.CarrierHandler;
import org.kindling.peer.core.membership.ValidatorPaths;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.rules.RuleHandler;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.sync.Sync;
import org.kindling.peer.core.traversal.Traversal;
import org.kindling.peer.core.voting.Finality;

/** Starts and stops the protocols that run on an established link. */
public final class LinkProtocols {
    private final LocalAddress localAddress;
    private final Traversal traversal;
    private final CarrierHandler carriers;
    private final ValidatorPaths paths;
    private final WalletUrls walletUrls;
    private final FileHandler files;
    private final Gossip gossip;
    private final Mempool mempool;
    private final CompactBlocks compactBlocks;
    private final Finality finality;
    private final RuleHandler rules;
    private final Sync sync;
    private final Outbox out;

    public LinkProtocols(
            LocalAddress localAddress,
            Traversal traversal,
            CarrierHandler carriers,
            ValidatorPaths paths,
            WalletUrls walletUrls,
            FileHandler files,
            Gossip gossip,
            Mempool mempool,
            CompactBlocks compactBlocks,
            Finality finality,
            RuleHandler rules,
            Sync sync,
            Outbox out) {
        this.localAddress = localAddress;
        this.traversal = traversal;
        this.carriers = carriers;
        this.paths = paths;
        this.walletUrls = walletUrls;
        this.files = files;
        this.gossip = gossip;
        this.mempool = mempool;
        this.compactBlocks = compactBlocks;
        this.finality = finality;
        this.rules = rules;
        this.sync = sync;
        this.out = out;
    }

    /** @param isProven false for a link that may only be asked for blocks */
    void start(Session session, boolean isProven, long nowMillis) {
        LinkId link = session.link();
        if (isProven) {
            if (traversal.origin(session).isPunched()) {
                localAddress.punched(session);
            } else {
                localAddress.established(session);
            }
            traversal.established(session, nowMillis);
            carriers.established(link);
            paths.established(link, nowMillis);
            walletUrls.established(link);
            files.established();
            gossip.shortForms().offer(link, out);
            gossip.established(link, mempool.list(Gossip.ANNOUNCED_MAX), nowMillis, out);
            finality.sendState(session, nowMillis, out);
            rules.established(link);
        } else if (finality.view().hasConflict()) {
            finality.sendCertificate(link, out);
        }
        sync.established(link, session.tip(), nowMillis, out);
    }

    /** Forgets a link, established or not. */
    void stop(LinkId link, long nowMillis) {
        traversal.ended(link, nowMillis);
        carriers.lost(link);
        paths.lost(link);
        walletUrls.lost(link);
        files.lost(link);
        gossip.lost(link);
        compactBlocks.lost(link);
        sync.lost(link);
    }

    /** Forgets what the remote end of a closed session has observed. */
    void closed(Session session) {
        localAddress.lost(session);
    }
}
