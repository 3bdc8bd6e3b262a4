package org.kindling.peer.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.Message;

/**
 * Answers requests of other peers with checked data only: each item once per request, and each link within its byte
 * allowance.
 *
 * <p>Peer lists include this peer. Rationale: its record may have changed since its Hello.
 *
 * <p>Blocks and transactions beyond the allowance are answered with "not found". Rationale: an honest peer then asks
 * another link at once.
 */
record RequestHandler(PeerComponents components) {
    /** Upper bound of an encoded header, for the allowance. */
    private static final int HEADER_BYTES_MAX = 320;

    /** Upper bound of transaction bytes in response to one IWANT: two messages. */
    private static final int WANTED_BYTES_MAX = 1 << 20;

    Optional<Fault> peers(LinkId to, Message.GetPeers request, long nowMillis) {
        if (!components.sessions.allowsResponse(to, (long) request.most() * PeerRecord.BYTES_MAX, nowMillis)) {
            return Optional.of(Fault.TOO_FAST);
        }
        components.sessions.find(to).ifPresent(session -> {
            List<PeerRecord> records = new ArrayList<>(List.of(components.ownRecord.current()));
            records.addAll(components.discovery.sample(request.most() - 1, session.node(), nowMillis));
            components.out.send(
                    to,
                    new Message.Peers(
                            records, components.discovery.reachReport().reach()));
        });
        return Optional.empty();
    }

    /** Sends the own record to all links, unrequested. Rationale: its address is new, and the links know an old one. */
    void announceOwnRecord() {
        Message record = new Message.Peers(
                List.of(components.ownRecord.current()),
                components.discovery.reachReport().reach());
        components.sessions.settled().forEach(session -> components.out.send(session.link(), record));
    }

    Optional<Fault> spec(LinkId to, long nowMillis) {
        if (!components.sessions.allowsResponse(to, LedgerReader.SPEC_BYTES_MAX, nowMillis)) {
            return Optional.of(Fault.TOO_FAST);
        }
        components.out.send(to, new Message.Spec(components.setup.spec()));
        return Optional.empty();
    }

    Optional<Fault> headers(LinkId to, Message.GetHeaders request, long nowMillis) {
        List<BlockHeader> headers = components.chain.headersAfter(request.locator(), Message.HEADERS_MAX);
        if (!components.sessions.allowsResponse(to, (long) headers.size() * HEADER_BYTES_MAX, nowMillis)) {
            return Optional.of(Fault.TOO_FAST);
        }
        components.out.send(to, new Message.Headers(headers));
        if (!headers.isEmpty()) {
            components.gossip.noteBlock(to, headers.get(headers.size() - 1).id());
        }
        if (leavesBeforeFinal(request.locator(), headers)) {
            sendFinality(to, nowMillis);
        }
        return Optional.empty();
    }

    /**
     * Sends the latest certificate to a link that follows a branch without the final checkpoint. Rationale: links that
     * existed before, or that survived a partition, exchange no new Hello.
     */
    void checkBranch(LinkId to, BlockHeader header, long nowMillis) {
        if (components.finality.isOffFinalBranch(header)) {
            sendFinality(to, nowMillis);
        }
    }

    private void sendFinality(LinkId to, long nowMillis) {
        if (components.sessions.allowsResponse(to, components.finality.certificateBytesMax(), nowMillis)) {
            components.finality.sendCertificate(to, components.out);
        }
    }

    /**
     * Whether the remote chain forks off before the local final checkpoint, so that a different one may be final there.
     */
    private boolean leavesBeforeFinal(List<Hash> locator, List<BlockHeader> headers) {
        if (locator.isEmpty() || headers.isEmpty() || headers.get(0).parent().equals(locator.get(0))) {
            return false;
        }
        Hash last = components.finality.lastFinal().block();
        return components
                .chain
                .header(last)
                .filter(header -> header.height().compareTo(headers.get(0).height()) >= 0)
                .isPresent();
    }

    void blocks(LinkId to, Message.GetBlocks request, long nowMillis) {
        List<Hash> missing = new ArrayList<>();
        int remaining = components.setup.limits().sync().blocksPerLink();
        for (Hash id : request.ids().stream().distinct().toList()) {
            remaining--;
            if (remaining < 0 || !components.gossip.queueRequestedBlock(to, id)) {
                missing.add(id);
            }
        }
        missing.addAll(0, sendWhileOpen(to, nowMillis));
        notFound(to, missing);
    }

    /** Sends requested blocks that have waited for the window of this link. */
    void sendQueuedBlocks(LinkId to, long nowMillis) {
        notFound(to, sendWhileOpen(to, nowMillis));
    }

    /** @return blocks whose turn it was, and that cannot be served */
    private List<Hash> sendWhileOpen(LinkId to, long nowMillis) {
        List<Hash> missing = new ArrayList<>();
        Gossip gossip = components.gossip;
        for (Optional<Hash> id = gossip.nextRequestedBlock(to); id.isPresent(); id = gossip.nextRequestedBlock(to)) {
            Optional<Block> block = served(to, id.get(), nowMillis);
            if (block.isPresent()) {
                gossip.respond(
                        to, new Message.FullBlock(block.get()), block.get().sizeBytes(), nowMillis, components.out);
                gossip.noteBlock(to, id.get());
            } else {
                missing.add(id.get());
            }
        }
        return missing;
    }

    private Optional<Block> served(LinkId to, Hash id, long nowMillis) {
        return components
                .chain
                .blockToSend(id)
                .filter(block ->
                        components.sessions.allowsResponse(to, HEADER_BYTES_MAX + block.sizeBytes(), nowMillis));
    }

    void blockTransactions(LinkId to, Message.GetBlockTransactions request, long nowMillis) {
        Optional<Block> block = served(to, request.block(), nowMillis);
        if (block.isEmpty()) {
            notFound(to, List.of(request.block()));
            return;
        }
        List<Transaction> all = block.get().transactions();
        List<Transaction> requested = new ArrayList<>();
        for (int position : request.positions()) {
            if (position < all.size()) {
                requested.add(all.get(position));
            }
        }
        int bytes = requested.stream().mapToInt(Transaction::sizeBytes).sum();
        components.gossip.respond(
                to, new Message.BlockTransactions(request.block(), requested), bytes, nowMillis, components.out);
    }

    /** A busy link gets NotFound, so that it asks another peer at once. */
    void transactions(LinkId to, Message.IWant request, long nowMillis) {
        boolean isBusy = components.gossip.isBusy(to);
        List<Transaction> found = new ArrayList<>();
        List<Hash> missing = new ArrayList<>();
        int bytes = 0;
        for (Hash id : request.ids().stream().distinct().toList()) {
            Optional<Transaction> transaction = components.mempool.find(id);
            int more = transaction.map(Transaction::sizeBytes).orElse(0);
            if (transaction.isPresent()
                    && !isBusy
                    && bytes + more <= WANTED_BYTES_MAX
                    && components.sessions.allowsResponse(to, more, nowMillis)) {
                bytes += more;
                found.add(transaction.get());
            } else {
                missing.add(id);
            }
        }
        components.gossip.answer(to, request, found, nowMillis, components.out);
        notFound(to, missing);
    }

    private void notFound(LinkId to, List<Hash> missing) {
        if (!missing.isEmpty()) {
            components.out.send(to, new Message.NotFound(missing));
        }
    }
}
