package org.kindling.peer.core.gossip;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.Message;

/**
 * Assembles blocks from their compact form, the mempool and recent blocks (after BIP 152). Rationale for the recent
 * blocks: competing blocks have mostly the same transactions, and the first one has taken them out of the mempool.
 *
 * <p>Missing transactions are requested from the link that sent the compact form. After a time-out or a collision of
 * short ids the caller fetches the full block. Rationale: a collision is no fault and must not be penalised.
 *
 * <p>An outbound link may be asked in addition to another link. Rationale: an inbound peer must not be able to delay a
 * block by sending its compact form first (Bitcoin Core asks up to three links, one of them outbound).
 */
public final class CompactBlocks {
    private static final int RECENT_MAX = 6;
    private static final int SET_ASIDE_MAX = 16;

    /** State of a block after a compact form or missing transactions have arrived. */
    public sealed interface Assembly {
        /**
         * All transactions are available.
         *
         * @param requested those that were not waiting here, so that their signatures may be unknown
         */
        record Complete(Block block, List<Transaction> requested) implements Assembly {}

        /** Missing transactions were requested. */
        record Asked() implements Assembly {}

        /** The short ids do not lead to the block; the full block is needed. */
        record NeedsFullBlock() implements Assembly {}
    }

    private static final class Request {
        private final Message.CompactBlock compact;
        private final LinkId link;
        private final @Nullable Transaction[] transactions;
        private final List<Integer> missing;
        /** Those that are not from the mempool. */
        private final List<Transaction> added = new ArrayList<>();

        private final long deadlineMillis;

        Request(
                Message.CompactBlock compact,
                LinkId link,
                @Nullable Transaction[] transactions,
                List<Integer> missing,
                long deadlineMillis) {
            this.compact = compact;
            this.link = link;
            this.transactions = transactions;
            this.missing = missing;
            this.deadlineMillis = deadlineMillis;
        }

        void add(int position, Transaction transaction) {
            transactions[position] = transaction;
            added.add(transaction);
        }

        Assembly finish() {
            List<Transaction> all = new ArrayList<>(transactions.length);
            for (Transaction transaction : transactions) {
                if (transaction != null) {
                    all.add(transaction);
                }
            }
            Block block = new Block(compact.header(), all, compact.votes());
            return block.hasTransactionRoot() ? new Assembly.Complete(block, added) : new Assembly.NeedsFullBlock();
        }
    }

    /** A compact form and the link that sent it. */
    public record Offer(LinkId link, Message.CompactBlock compact) {}

    private final Limits.Gossip limits;
    private final Map<Hash, List<Request>> requests = new LinkedHashMap<>();
    /** The newest first. */
    private final Deque<Block> recent = new ArrayDeque<>();

    private final Map<Hash, Offer> setAside = new BoundedMap<>(SET_ASIDE_MAX);

    public CompactBlocks(Limits.Gossip limits) {
        this.limits = limits;
    }

    /** Keeps a new block with a valid body for the assembly of its competitors. */
    public void remember(Block block) {
        recent.addFirst(block);
        if (recent.size() > RECENT_MAX) {
            recent.removeLast();
        }
    }

    /**
     * Keeps the compact form of a block that is not needed now. Rationale: if its branch becomes the best one, the full
     * block would be fetched although most of its transactions are here.
     */
    public void setAside(Offer offer) {
        BlockHeader header = offer.compact().header();
        if (offer.compact().shortIds().size() == header.transactionCount() && header.transactionCount() > 0) {
            setAside.putIfAbsent(header.id(), offer);
        }
    }

    /** Whether the block is being assembled, or a compact form of it was set aside. */
    public boolean hasCompactForm(Hash block) {
        return isAssembling(block) || setAside.containsKey(block);
    }

    /** Removes and returns the form that was set aside, so that each is tried once; not during an assembly. */
    public Optional<Offer> takeSetAside(Hash block) {
        return isAssembling(block) ? Optional.empty() : Optional.ofNullable(setAside.remove(block));
    }

    /** Whether missing transactions of this block are requested from any link. */
    public boolean isAssembling(Hash block) {
        return requests.containsKey(block);
    }

    /** Whether this link need not be asked for missing transactions, because enough other links are. */
    public boolean isCovered(Hash block, LinkId link) {
        List<Request> asked = requests.getOrDefault(block, List.of());
        return link.direction() == Direction.INBOUND
                ? !asked.isEmpty()
                : asked.stream().anyMatch(request -> request.link.direction() == Direction.OUTBOUND);
    }

    /** Starts the assembly of a block whose header is accepted and whose body is missing. */
    public Assembly received(
            LinkId from,
            Message.CompactBlock compact,
            LongFunction<Optional<Transaction>> byShortId,
            long nowMillis,
            Outbox out) {
        BlockHeader header = compact.header();
        if (compact.shortIds().size() != header.transactionCount() || requests.size() >= limits.compactWaitingMax()) {
            return new Assembly.NeedsFullBlock();
        }
        @Nullable
        Transaction[] transactions = new Transaction[compact.shortIds().size()];
        List<Integer> missing = new ArrayList<>();
        for (int i = 0; i < transactions.length; i++) {
            transactions[i] = byShortId
                    .apply(compact.shortIds().get(i))
                    .filter(CompactBlocks::fitsAnyBlock)
                    .orElse(null);
            if (transactions[i] == null) {
                missing.add(i);
            }
        }
        Request request = new Request(compact, from, transactions, missing, nowMillis + limits.compactTimeoutMillis());
        if (!missing.isEmpty() && isOnSideBranch(header)) {
            fillFromRecent(request);
        }
        if (missing.isEmpty()) {
            return request.finish();
        }
        requests.computeIfAbsent(header.id(), id -> new ArrayList<>(1)).add(request);
        out.send(from, new Message.GetBlockTransactions(header.id(), missing));
        return new Assembly.Asked();
    }

    /** The rules ask which keys have signed, and the copy in a block may have other ones. */
    private static boolean fitsAnyBlock(Transaction known) {
        return !known.body().hasSpareSigners();
    }

    /** Whether the block does not follow the newest one, so that it may repeat transactions of recent ones. */
    private boolean isOnSideBranch(BlockHeader header) {
        return !recent.isEmpty() && !recent.getFirst().id().equals(header.parent());
    }

    private void fillFromRecent(Request request) {
        Map<Long, Integer> positions = new LinkedHashMap<>();
        request.missing.forEach(
                position -> positions.put(request.compact.shortIds().get(position), position));
        for (Block block : recent) {
            for (Transaction transaction : block.transactions()) {
                Integer position = positions.remove(transaction.shortId());
                if (position != null && fitsAnyBlock(transaction)) {
                    request.add(position, transaction);
                }
            }
        }
        request.missing.removeIf(position -> request.transactions[position] != null);
    }

    /** Adds the requested transactions; empty if they were not requested from this link. */
    public Optional<Assembly> received(LinkId from, Message.BlockTransactions answer) {
        Optional<Request> asked = requests.getOrDefault(answer.block(), List.of()).stream()
                .filter(request -> request.link.equals(from))
                .findFirst();
        return asked.map(request -> {
            Assembly assembly = fill(request, answer);
            if (assembly instanceof Assembly.Complete) {
                forget(answer.block());
            } else {
                onNotFound(from, answer.block());
            }
            return assembly;
        });
    }

    private static Assembly fill(Request request, Message.BlockTransactions answer) {
        if (answer.transactions().size() != request.missing.size()) {
            return new Assembly.NeedsFullBlock();
        }
        for (int i = 0; i < request.missing.size(); i++) {
            request.add(request.missing.get(i), answer.transactions().get(i));
        }
        return request.finish();
    }

    /** Ends the assembly of a block that has arrived. */
    public void forget(Hash block) {
        requests.remove(block);
    }

    /** Removes the request to a link that lacks the transactions. */
    public void onNotFound(LinkId link, Hash block) {
        requests.computeIfPresent(block, (id, asked) -> {
            asked.removeIf(request -> request.link.equals(link));
            return asked.isEmpty() ? null : asked;
        });
    }

    /**
     * Removes requests that have timed out.
     *
     * @return links that sent the compact form and not the transactions
     */
    public List<LinkId> takeExpired(long nowMillis) {
        List<LinkId> expired = new ArrayList<>();
        removeIf(request -> {
            boolean isLate = request.deadlineMillis <= nowMillis;
            if (isLate) {
                expired.add(request.link);
            }
            return isLate;
        });
        return expired;
    }

    public void lost(LinkId link) {
        setAside.values().removeIf(offer -> offer.link().equals(link));
        removeIf(request -> request.link.equals(link));
    }

    private void removeIf(Predicate<Request> which) {
        for (Iterator<List<Request>> all = requests.values().iterator(); all.hasNext(); ) {
            List<Request> asked = all.next();
            asked.removeIf(which);
            if (asked.isEmpty()) {
                all.remove();
            }
        }
    }

    public long nextDeadlineMillis() {
        long next = Long.MAX_VALUE;
        for (List<Request> asked : requests.values()) {
            for (Request request : asked) {
                next = Math.min(next, request.deadlineMillis);
            }
        }
        return next;
    }
}
