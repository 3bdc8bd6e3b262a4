package org.kindling.peer.core.block;

import java.util.List;
import java.util.random.RandomGenerator;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.Archive;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.message.Message;

/** Fetches blocks again that are damaged on disk. */
public final class DamagedBlocks {
    /** Time between two requests for blocks that are damaged on disk. */
    private static final long RETRY_MILLIS = 1_000;

    private final Chain chain;
    private final Sessions sessions;
    private final Outbox out;
    private final Archive archive;
    private final RandomGenerator random;
    private long requestedMillis;

    public DamagedBlocks(PeerSetup setup, Chain chain, Sessions sessions, Outbox out) {
        this.chain = chain;
        this.sessions = sessions;
        this.out = out;
        this.archive = setup.archive();
        this.random = setup.random();
    }

    /** Requests a block that is damaged on disk from any link. */
    public void request(long nowMillis) {
        List<Hash> damaged = archive.damaged();
        if (damaged.isEmpty() || nowMillis < requestedMillis + RETRY_MILLIS) {
            return;
        }
        requestedMillis = nowMillis;
        List<Session> links = sessions.established();

        Hash block = damaged.get(random.nextInt(damaged.size()));
        if (!links.isEmpty() && chain.acceptAgain(block)) {
            LinkId any = links.get(random.nextInt(links.size())).link();
            out.send(any, new Message.GetBlocks(List.of(block)));
        }
    }
}
