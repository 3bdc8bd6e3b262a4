package org.kindling.peer.core.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.peer.core.discovery.selfaddress.OwnRecord;
import org.kindling.peer.core.membership.AbsentPeers;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.message.Message;

/**
 * Answers requests for peer records and for the network spec, each link within its byte allowance.
 *
 * <p>Peer lists include this peer. Rationale: its record may have changed since its Hello.
 */
public final class DiscoveryRequestHandler {
    private final NetworkSpec spec;
    private final Sessions sessions;
    private final Discovery discovery;
    private final AbsentPeers absent;
    private final OwnRecord ownRecord;
    private final Outbox out;

    public DiscoveryRequestHandler(
            NetworkSpec spec,
            Sessions sessions,
            Discovery discovery,
            AbsentPeers absent,
            OwnRecord ownRecord,
            Outbox out) {
        this.spec = spec;
        this.sessions = sessions;
        this.discovery = discovery;
        this.absent = absent;
        this.ownRecord = ownRecord;
        this.out = out;
    }

    public Optional<Fault> peers(LinkId to, Message.GetPeers request, long nowMillis) {
        if (!sessions.allowsResponse(to, (long) request.most() * PeerRecord.BYTES_MAX, nowMillis)) {
            return Optional.of(Fault.TOO_FAST);
        }
        sessions.find(to).ifPresent(session -> {
            List<PeerRecord> records = new ArrayList<>(List.of(ownRecord.current()));
            records.addAll(discovery.sample(request.most() - 1, session.node(), nowMillis));
            records.addAll(absent.mentionsFor(session, request.most() - records.size()));
            out.send(to, new Message.Peers(records, discovery.reachReport().reach()));
        });
        return Optional.empty();
    }

    /** Sends the own record to all links, unrequested. Rationale: its address is new, and the links know an old one. */
    public void announceOwnRecord() {
        Message record = new Message.Peers(
                List.of(ownRecord.current()), discovery.reachReport().reach());
        sessions.established().forEach(session -> out.send(session.link(), record));
    }

    public Optional<Fault> spec(LinkId to, long nowMillis) {
        if (!sessions.allowsResponse(to, LedgerReader.SPEC_BYTES_MAX, nowMillis)) {
            return Optional.of(Fault.TOO_FAST);
        }
        out.send(to, new Message.Spec(spec));
        return Optional.empty();
    }
}
