package org.kindling.peer.core.block;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.voting.Finality;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.Message;

/**
 * Answers requests for headers, blocks and transactions with checked data only: each item once per request, and each
 * link within its byte allowance.
 *
 * <p>Blocks and transactions beyond the allowance are answered with "not found". Rationale: an honest peer then asks
 * another link at once.
 */
public final class RequestHandler {
    /** Upper bound of an encoded header, for the allowance. */
    private static final int HEADER_BYTES_MAX = 320;

    /** Upper bound of transaction bytes in response to one IWANT: two messages. */
    private static final int WANTED_BYTES_MAX = 1 << 20;

    private final Limits.Sync limits;
    private final Chain chain;
    private final Mempool mempool;
    private final Finality finality;
    private final Gossip gossip;
    private final Sessions sessions;
    private final Outbox out;

    public RequestHandler(
            Limits.Sync limits,
            Chain chain,
            Mempool mempool,
            Finality finality,
            Gossip gossip,
            Sessions sessions,
            Outbox out) {
        this.limits = limits;
        this.chain = chain;
        this.mempool = mempool;
        this.finality = finality;
        this.gossip = gossip;
        this.sessions = sessions;
        this.out = out;
    }

    public Optional<Fault> headers(LinkId to, Message.GetHeaders request, long nowMillis) {
        List<BlockHeader> headers = chain.headersAfter(request.locator(), Message.HEADERS_MAX);
        if (!sessions.allowsResponse(to, (long) headers.size() * HEADER_BYTES_MAX, nowMillis)) {
            return Optional.of(Fault.TOO_FAST);
        }
        out.send(to, new Message.Headers(headers));
        if (!headers.isEmpty()) {
            gossip.noteBlock(to, headers.getLast().id());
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
    public void checkBranch(LinkId to, BlockHeader header, long nowMillis) {
        if (finality.isOffFinalBranch(header)) {
            sendFinality(to, nowMillis);
        }
    }

    private void sendFinality(LinkId to, long nowMillis) {
        if (sessions.allowsResponse(to, finality.certificateBytesMax(), nowMillis)) {
            finality.sendCertificate(to, out);
        }
    }

    /**
     * Whether the remote chain forks off before the local final checkpoint, so that a different one may be final there.
     */
    private boolean leavesBeforeFinal(List<Hash> locator, List<BlockHeader> headers) {
        if (locator.isEmpty() || headers.isEmpty() || headers.get(0).parent().equals(locator.get(0))) {
            return false;
        }
        Hash last = finality.lastFinal().block();
        return chain.header(last)
                .filter(header -> header.height().compareTo(headers.get(0).height()) >= 0)
                .isPresent();
    }

    public void blocks(LinkId to, Message.GetBlocks request, long nowMillis) {
        List<Hash> missing = new ArrayList<>();
        int remaining = limits.blocksPerLink();
        for (Hash id : request.ids().stream().distinct().toList()) {
            remaining--;
            if (remaining < 0 || !gossip.queueRequestedBlock(to, id)) {
                missing.add(id);
            }
        }
        missing.addAll(0, sendWhileOpen(to, nowMillis));
        notFound(to, missing);
    }

    /** Sends requested blocks that have waited for the window of this link. */
    public void sendQueuedBlocks(LinkId to, long nowMillis) {
        notFound(to, sendWhileOpen(to, nowMillis));
    }

    /** @return blocks whose turn it was, and that cannot be served */
    private List<Hash> sendWhileOpen(LinkId to, long nowMillis) {
        List<Hash> missing = new ArrayList<>();

        for (Optional<Hash> id = gossip.nextRequestedBlock(to); id.isPresent(); id = gossip.nextRequestedBlock(to)) {
            Optional<Block> block = served(to, id.get(), nowMillis);
            if (block.isPresent()) {
                gossip.respond(
                        to, new Message.FullBlock(block.get()), block.get().sizeBytes(), nowMillis, out);
                gossip.noteBlock(to, id.get());
            } else {
                missing.add(id.get());
            }
        }
        return missing;
    }

    private Optional<Block> served(LinkId to, Hash id, long nowMillis) {
        return chain.blockToSend(id)
                .filter(block -> sessions.allowsResponse(to, HEADER_BYTES_MAX + block.sizeBytes(), nowMillis));
    }

    public void blockTransactions(LinkId to, Message.GetBlockTransactions request, long nowMillis) {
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
        gossip.respond(to, new Message.BlockTransactions(request.block(), requested), bytes, nowMillis, out);
    }

    /** A busy link gets NotFound, so that it asks another peer at once. */
    public void transactions(LinkId to, Message.IWant request, long nowMillis) {
        boolean isBusy = gossip.isBusy(to);
        List<Transaction> found = new ArrayList<>();
        List<Hash> missing = new ArrayList<>();
        int bytes = 0;
        for (Hash id : request.ids().stream().distinct().toList()) {
            Optional<Transaction> transaction = mempool.find(id);
            int more = transaction.map(Transaction::sizeBytes).orElse(0);
            if (transaction.isPresent()
                    && !isBusy
                    && bytes + more <= WANTED_BYTES_MAX
                    && sessions.allowsResponse(to, more, nowMillis)) {
                bytes += more;
                found.add(transaction.get());
            } else {
                missing.add(id);
            }
        }
        gossip.answer(to, request, found, nowMillis, out);
        notFound(to, missing);
    }

    /** Answers a request by short ids. What no longer waits is left out: it is in a block, or is no transaction. */
    public void transactions(LinkId to, List<Long> shortIds, long nowMillis) {
        List<Transaction> found = shortIds.stream()
                .distinct()
                .flatMap(id -> mempool.findShort(id).stream())
                .filter(transaction -> sessions.allowsResponse(to, transaction.sizeBytes(), nowMillis))
                .toList();
        gossip.answerShort(to, found, nowMillis, out);
    }

    private void notFound(LinkId to, List<Hash> missing) {
        if (!missing.isEmpty()) {
            out.send(to, new Message.NotFound(missing));
        }
    }
}
