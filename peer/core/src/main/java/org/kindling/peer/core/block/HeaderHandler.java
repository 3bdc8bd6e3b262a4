package org.kindling.peer.core.block;

import java.util.Optional;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.sync.Sync;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

/** Adds the headers of links to the chain, and notes the tip of each link. */
public final class HeaderHandler {
    private final Chain chain;
    private final Sync sync;
    private final Gossip gossip;
    private final Sessions sessions;
    private final Outbox out;

    public HeaderHandler(Chain chain, Sync sync, Gossip gossip, Sessions sessions, Outbox out) {
        this.chain = chain;
        this.sync = sync;
        this.gossip = gossip;
        this.sessions = sessions;
        this.out = out;
    }

    /** @return the fault of the link, if any */
    public Optional<Fault> received(LinkId from, Message.Headers message, long nowMillis) {
        Optional<Hash> last = Optional.empty();
        boolean isParentUnknown = false;
        for (BlockHeader header : message.headers()) {
            if (last.isPresent() && !header.parent().equals(last.get())) {
                return Optional.of(Fault.HEADERS_DISCONNECTED);
            }
            Verdict verdict = chain.offerHeader(header, nowMillis);
            if (verdict.refusal().isPresent()) {
                return verdict.refusal();
            }
            if (verdict instanceof Verdict.Waiting) {
                isParentUnknown = !chain.hasHeader(header.parent());
                break;
            }
            last = Optional.of(header.id());
            gossip.noteBlock(from, header.id());
        }
        last.ifPresent(id -> noteTip(from, id));
        sync.onHeaders(from, message.headers().size(), last, nowMillis, out);
        if (isParentUnknown) {
            sync.unknownParent(from, nowMillis, out);
        }
        return Optional.empty();
    }

    /** @return the fault of the link, if any */
    Optional<Fault> offer(LinkId from, BlockHeader header, long nowMillis) {
        Verdict verdict = chain.offerHeader(header, nowMillis);
        if (verdict instanceof Verdict.Waiting && !chain.hasHeader(header.parent())) {
            sync.unknownParent(from, nowMillis, out);
        }
        if (chain.hasHeader(header.id())) {
            noteTip(from, header.id());
        }
        return verdict.refusal();
    }

    private void noteTip(LinkId from, Hash block) {
        chain.tipAt(block).ifPresent(tip -> noteTip(from, tip));
    }

    private void noteTip(LinkId from, ChainTip tip) {
        sync.claimed(from, tip);
        sessions.find(from).ifPresent(session -> session.onTip(tip));
    }
}
