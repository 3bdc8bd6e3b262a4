package org.kindling.peer.core.gossip;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.ShortIds;

/**
 * Relays transactions, blocks and votes over one mesh, after libp2p gossipsub v1.1 and v1.2.
 *
 * <p>Own messages go to every link. Rationale: flood publishing works even if mesh members drop messages.
 *
 * <p>Foreign messages go to the mesh in full, and their ids to a few other links once per heartbeat. Rationale: peers
 * that the mesh misses can then request them. A mesh member that has them earlier from others gets only {@link
 * ShortForms}.
 *
 * <p>Only checked content is relayed: {@link #filterNew} selects what needs a check, {@link #relay} takes what has
 * passed it.
 *
 * <p>Transactions and requested full blocks wait for the {@link SendWindow} of a link; new blocks and votes never do.
 */
public final class Gossip {
    /** Least time between two headers that only tell a link the height of this peer. */
    private static final long CONFIRMATION_MILLIS = 2_000;

    /** Upper bound of waiting transactions announced to one link at once, in several messages. */
    public static final int ANNOUNCED_MAX = 4 * Message.IDS_MAX;

    private static final int RECENT_PER_HEARTBEAT_MAX = 4_096;

    private final Limits.Gossip limits;
    private final Mesh mesh;
    private final SeenTransactions seen;
    private final ShortForms shortForms;
    private final TransactionRequests transactionRequests;
    private final Deque<List<Hash>> history = new ArrayDeque<>();
    private final List<Block> recentBlocks = new ArrayList<>();
    private final List<Block> newlyIncluded = new ArrayList<>();
    private final VoteBatch votes = new VoteBatch();
    private long nextConfirmationMillis;
    private long nextHeartbeatMillis;

    public Gossip(Limits.Gossip limits, RandomGenerator random, long nowMillis) {
        this.limits = limits;
        this.mesh = new Mesh(limits, random);
        this.seen = new SeenTransactions(limits.seenMax());
        this.shortForms = new ShortForms(mesh, seen);
        this.transactionRequests = new TransactionRequests(limits.wantedPerLink(), limits.wantTimeoutMillis());
        this.history.addFirst(new ArrayList<>());
        this.nextHeartbeatMillis = nowMillis + random.nextLong(limits.heartbeatMillis());
    }

    /**
     * Adds a link and announces the waiting transactions, so that two reconnected partitions exchange what each has
     * missed.
     */
    public void established(LinkId link, List<Transaction> waiting, long nowMillis, Outbox out) {
        mesh.established(link, nowMillis, out);
        announce(link, waiting.stream().map(Transaction::id).toList(), out);
    }

    public void lost(LinkId link) {
        mesh.lost(link);
        transactionRequests.lost(link);
    }

    public ShortForms shortForms() {
        return shortForms;
    }

    /** In a private network, only links of members take part in gossip. */
    public boolean hasLink(LinkId link) {
        return mesh.find(link).isPresent();
    }

    public boolean isInMesh(LinkId link) {
        return mesh.find(link).map(GossipLink::isInMesh).orElse(false);
    }

    // ------------------------------------------------------------------ transactions

    /**
     * Returns the transactions that need a check. Each of them must later be relayed, forgotten or reported as forged.
     */
    public List<Transaction> filterNew(LinkId from, List<Transaction> received) {
        List<Transaction> unchecked = new ArrayList<>();
        for (Transaction transaction : received) {
            transactionRequests.arrived(transaction.id());
            if (seen.startCheck(transaction)) {
                unchecked.add(transaction);
            }
            seen.addHolder(transaction.id(), from);
        }
        shortForms.noteDuplicates(from, received.size() - unchecked.size());
        return unchecked;
    }

    /** Declines large transactions that are being checked from all other mesh members (IDONTWANT, gossipsub 1.2). */
    public void declineLarge(LinkId from, List<Transaction> unchecked, Outbox out) {
        List<Hash> large =
                unchecked.stream().filter(this::isLarge).map(Transaction::id).toList();
        if (!large.isEmpty()) {
            sendToOtherMembers(from, new Message.IDontWant(large), out);
        }
    }

    /** Handles a forged copy: a valid copy that was declined because of it is requested after all. */
    public void forged(LinkId from, Transaction copy, Outbox out) {
        seen.forget(copy);
        if (isLarge(copy) && !seen.contains(copy.id())) {
            sendToOtherMembers(from, new Message.IWant(List.of(copy.id())), out);
        }
    }

    private boolean isLarge(Transaction transaction) {
        return transaction.sizeBytes() >= limits.dontWantBytes();
    }

    private void sendToOtherMembers(LinkId from, Message message, Outbox out) {
        for (GossipLink member : mesh.members()) {
            if (!member.link().equals(from)) {
                out.send(member.link(), message);
            }
        }
    }

    /**
     * Marks the transactions of a block as known, so that no link needs to send them; at the next heartbeat, because
     * nothing that a new block is waiting for depends on it.
     */
    public void markIncluded(Block block) {
        newlyIncluded.add(block);
    }

    private void markNewlyIncluded() {
        for (Block block : newlyIncluded) {
            for (Transaction transaction : block.transactions()) {
                transactionRequests.arrived(transaction.id());
                seen.markIncluded(transaction.id());
            }
        }
        newlyIncluded.clear();
    }

    /** Marks a transaction as known and correctly signed; further copies are ignored. */
    public void markKnown(Hash transaction) {
        transactionRequests.arrived(transaction);
        seen.markValid(transaction);
    }

    /**
     * Removes a copy that was refused, so that it is checked again when it arrives again: the refusal may be temporary.
     */
    public void forget(Transaction copy) {
        seen.forget(copy);
    }

    /** Forgets a transaction that neither waits here nor is in a block any more, so that links can send it again. */
    public void forgetRemoved(Hash transaction) {
        markNewlyIncluded();
        seen.remove(transaction);
    }

    /** After a reorganisation, forgets all that have left the mempool: a nonce that another had taken may be free. */
    public void forgetAllBut(Predicate<Hash> isWaiting) {
        markNewlyIncluded();
        seen.retain(isWaiting);
    }

    /** Relays checked foreign transactions to the mesh, in one message per link. */
    public void relay(List<Transaction> accepted, long nowMillis, Outbox out) {
        accepted.forEach(transaction -> {
            markKnown(transaction.id());
            remember(transaction.id());
        });
        for (GossipLink member : mesh.members()) {
            if (member.shortLink().isLazy()) {
                announceShort(accepted, member, nowMillis);
            } else {
                member.shortLink().relayed(push(accepted, member, nowMillis, out));
            }
        }
    }

    private void announceShort(List<Transaction> transactions, GossipLink to, long nowMillis) {
        for (Transaction transaction : transactions) {
            if (lacks(to, transaction.id())) {
                to.shortLink().announce(transaction.shortId());
                shortForms.announceBy(nowMillis + ShortForms.BATCH_MILLIS);
            }
        }
    }

    /** Sends transactions that a link has requested by their short ids, unless they are on their way. */
    public void answerShort(LinkId to, List<Transaction> found, long nowMillis, Outbox out) {
        mesh.find(to).filter(any -> !found.isEmpty()).ifPresent(gossipLink -> {
            gossipLink.shortLink().hadToRequest(found.size());
            found.forEach(transaction -> gossipLink.requests(transaction.id()));
            push(found, gossipLink, nowMillis, out);
        });
    }

    /** Sends own transactions, which are on disk, to every link; of a large claim only the id. */
    public void publish(List<Transaction> own, long nowMillis, Outbox out) {
        own.forEach(transaction -> {
            markKnown(transaction.id());
            remember(transaction.id());
        });
        List<Transaction> pushed =
                own.stream().filter(any -> !isLargeClaim(any)).toList();
        mesh.all().forEach(gossipLink -> push(pushed, gossipLink, nowMillis, out));
        announceAgain(
                own.stream().filter(this::isLargeClaim).map(Transaction::id).toList(), out);
    }

    /** Rationale: several peers make the same claim at the same moment, so a link often has it already. */
    private boolean isLargeClaim(Transaction transaction) {
        return transaction.body().payload().isFree() && isLarge(transaction);
    }

    /** Announces waiting transactions to every link again, at most {@link #ANNOUNCED_MAX}. */
    public void announceAgain(List<Hash> waiting, Outbox out) {
        mesh.all().forEach(gossipLink -> announce(gossipLink.link(), waiting, out));
    }

    private static void announce(LinkId to, List<Hash> ids, Outbox out) {
        int end = Math.min(ids.size(), ANNOUNCED_MAX);
        for (int from = 0; from < end; from += Message.IDS_MAX) {
            out.send(to, new Message.IHave(ids.subList(from, Math.min(end, from + Message.IDS_MAX))));
        }
    }

    /** @return how many were sent or queued */
    private int push(List<Transaction> transactions, GossipLink to, long nowMillis, Outbox out) {
        MessagePacker messagePacker = new MessagePacker(to, out);
        int sent = 0;
        for (Transaction transaction : transactions) {
            if (!lacks(to, transaction.id())) {
                continue;
            }
            if (to.isBusy()) {
                to.queue(transaction);
            } else {
                messagePacker.add(transaction);
            }
            sent++;
        }
        messagePacker.finish(nowMillis);
        return sent;
    }

    private boolean lacks(GossipLink gossipLink, Hash transaction) {
        return gossipLink.wants(transaction) && !seen.isHeldBy(transaction, gossipLink.link());
    }

    /**
     * Handles a pong, which may open the window of the link.
     *
     * @param shortestMillis the shortest round trip of other pings on this link
     */
    public void onPong(LinkId from, Message.Pong pong, long shortestMillis, long nowMillis) {
        mesh.find(from).ifPresent(gossipLink -> gossipLink.window().pong(pong.nonce(), shortestMillis, nowMillis));
    }

    /**
     * Sends queued transactions while the window is open, except those that the link has by now.
     *
     * @param waiting finds a transaction that still waits for a block
     */
    public void sendQueued(LinkId to, Function<Hash, Optional<Transaction>> waiting, long nowMillis, Outbox out) {
        mesh.find(to).ifPresent(gossipLink -> {
            MessagePacker messagePacker = new MessagePacker(gossipLink, out);
            for (Optional<Hash> next = gossipLink.nextQueued(); next.isPresent(); next = gossipLink.nextQueued()) {
                if (lacks(gossipLink, next.get())) {
                    waiting.apply(next.get()).ifPresent(messagePacker::add);
                }
            }
            messagePacker.finish(nowMillis);
        });
    }

    /** Size of the transactions that are queued for most links, see {@link Mesh#ofMostLinks}. */
    public long unsentBytes() {
        return mesh.hasQueued() ? mesh.ofMostLinks(GossipLink::queuedBytes) : 0;
    }

    /** The estimated time until most links have sent their queued transactions. */
    public long unsentMillis(long nowMillis) {
        return mesh.hasQueued() ? mesh.ofMostLinks(link -> link.window().millisFor(link.queuedBytes(), nowMillis)) : 0;
    }

    /** Whether transactions for this link have to wait. */
    public boolean isBusy(LinkId link) {
        return mesh.find(link).map(GossipLink::isBusy).orElse(false);
    }

    private void remember(Hash transaction) {
        List<Hash> current = history.getFirst();
        if (current.size() < RECENT_PER_HEARTBEAT_MAX) {
            current.add(transaction);
        }
    }

    public void onIHave(LinkId from, Message.IHave iHave, long nowMillis, Outbox out) {
        List<Hash> missing = new ArrayList<>();
        for (Hash id : iHave.ids()) {
            if (seen.contains(id)) {
                seen.addHolder(id, from);
            } else if (transactionRequests.announced(id, from, nowMillis)) {
                missing.add(id);
            }
        }
        if (!missing.isEmpty()) {
            out.send(from, new Message.IWant(missing));
        }
    }

    public void answer(LinkId to, Message.IWant request, List<Transaction> found, long nowMillis, Outbox out) {
        mesh.find(to).ifPresent(gossipLink -> {
            request.ids().forEach(gossipLink::requests);
            MessagePacker messagePacker = new MessagePacker(gossipLink, out);
            found.forEach(messagePacker::add);
            messagePacker.finish(nowMillis);
        });
    }

    /** Handles the response that announced transactions are not available. */
    public void onNotFound(LinkId from, Message.NotFound notFound) {
        notFound.ids().forEach(id -> transactionRequests.withdraw(id, from));
    }

    public void onIDontWant(LinkId from, Message.IDontWant iDontWant) {
        mesh.find(from).ifPresent(gossipLink -> iDontWant.ids().forEach(gossipLink::declines));
    }

    public void onGraft(LinkId from, long nowMillis, Outbox out) {
        mesh.onGraft(from, nowMillis, out);
    }

    /** @return whether the link was in the mesh */
    public boolean onPrune(LinkId from, Message.Prune prune, long nowMillis) {
        boolean wasInMesh = isInMesh(from);
        mesh.onPrune(from, prune.backoffMillis(), nowMillis);
        return wasInMesh;
    }

    // ------------------------------------------------------------------ blocks

    /** Notes that a link has this block, because it announced, sent or received it. */
    public void noteBlock(LinkId link, Hash block) {
        mesh.find(link).ifPresent(gossipLink -> gossipLink.noteBlock(block));
    }

    /**
     * Lets a block that a link has requested wait for its window.
     *
     * @return false if too many wait
     */
    public boolean queueRequestedBlock(LinkId link, Hash block) {
        return mesh.find(link)
                .map(gossipLink -> gossipLink.queueRequestedBlock(block))
                .orElse(false);
    }

    /** Removes the block that this link has requested first, if its window is open. */
    public Optional<Hash> nextRequestedBlock(LinkId link) {
        return mesh.find(link).flatMap(GossipLink::nextRequestedBlock);
    }

    /** Sends a response with transactions of this size at once, and counts them in the window of the link. */
    public void respond(LinkId to, Message response, int transactionBytes, long nowMillis, Outbox out) {
        out.send(to, response);
        mesh.find(to).ifPresent(gossipLink -> {
            gossipLink.window().sent(transactionBytes);
            ping(gossipLink, nowMillis, out);
        });
    }

    /** Sends an own block, which is on disk, to every link. */
    public void publish(Block own, Outbox out) {
        push(own, new ArrayList<>(mesh.all()), out);
    }

    /**
     * Declines a large block, whose body is valid, from the mesh members that may still send it (IDONTWANT). Most
     * of them would otherwise do so while this peer is still applying it, first those that have declined it themselves.
     */
    public void decline(Block block, Outbox out) {
        if (block.transactions().size() * Long.BYTES < limits.dontWantBytes()) {
            return;
        }
        Message message = new Message.IDontWant(List.of(block.id()));
        for (GossipLink member : mesh.members()) {
            if (member.maySendBlock(block.id())) {
                out.send(member.link(), message);
            }
        }
    }

    /**
     * Relays a checked foreign block to the mesh at once, and its header to a few other links at the next heartbeat.
     */
    public void relay(Block block, Outbox out) {
        push(block, mesh.members(), out);
        if (recentBlocks.size() < limits.historyHeartbeats()) {
            recentBlocks.add(block);
        }
    }

    /**
     * Sends the header of the tip to one link from which this peer has it, the one with the oldest news.
     *
     * <p>Rationale: blocks are not relayed to their source, which would report the height of this peer's Hello for
     * ever. The link learns of no new block, so this starts no request.
     */
    public void confirm(BlockHeader tip, long nowMillis, Outbox out) {
        if (nowMillis < nextConfirmationMillis) {
            return;
        }
        nextConfirmationMillis = nowMillis + CONFIRMATION_MILLIS;
        mesh.all().stream()
                .filter(link -> !link.maySendBlock(tip.id())
                        && link.toldHeight() < tip.height().value())
                .min(Comparator.comparingLong(GossipLink::toldHeight))
                .ifPresent(link -> {
                    link.tell(tip);
                    out.send(link.link(), new Message.Headers(List.of(tip)));
                });
    }

    private void push(Block block, List<GossipLink> to, Outbox out) {
        Message.CompactBlock compact = null;
        Message.CompactBlock shortened = null;
        block.votes().cast().forEach(shortForms::remember);
        for (GossipLink gossipLink : to) {
            if (gossipLink.lacksBlock(block.id())) {
                compact = compact == null ? compact(block) : compact;
                gossipLink.tell(block.header());
                if (gossipLink.shortLink().isUnderstood()
                        && !block.votes().cast().isEmpty()) {
                    shortened = shortened == null ? ShortForms.shortened(compact) : shortened;
                    gossipLink.shortLink().shortened(compact);
                    out.send(gossipLink.link(), shortened);
                } else {
                    out.send(gossipLink.link(), compact);
                }
            }
        }
    }

    private static Message.CompactBlock compact(Block block) {
        return new Message.CompactBlock(block.header(), new ShortIds(block.shortIds()), block.votes());
    }

    // ------------------------------------------------------------------ votes

    /** Sends an own vote, whose record is on disk, to every link. */
    public void publish(Vote own, Outbox out) {
        shortForms.remember(own);
        Message message = new Message.Votes(List.of(own));
        mesh.all().forEach(gossipLink -> out.send(gossipLink.link(), message));
    }

    /** Relays new votes to the mesh, batched with others that arrive at about the same time. */
    public void relay(LinkId from, List<Vote> newVotes) {
        newVotes.forEach(vote -> mesh.noteVoteSource(vote.validator(), from));
        newVotes.forEach(shortForms::remember);
        votes.add(from, newVotes);
    }

    /** Keeps a vote that waits to be relayed from all other links, also from new ones. */
    public void relayOnlyTo(List<LinkId> links, Vote waiting) {
        votes.restrict(waiting, links);
    }

    /** Notes that a link has these votes, so that they are not sent to it. */
    public void noteVotes(LinkId link, List<Vote> received) {
        votes.addHolder(link, received);
    }

    // ------------------------------------------------------------------ timers

    /** @return links that announced a transaction and did not send it on request */
    public List<LinkId> wake(long nowMillis, Outbox out) {
        if (votes.isDue(nowMillis)) {
            votes.send(mesh.members(), out);
            shortForms.announceBy(nowMillis);
        }
        shortForms.wake(nowMillis, out);
        if (nowMillis < nextHeartbeatMillis) {
            return List.of();
        }
        nextHeartbeatMillis = nowMillis + limits.heartbeatMillis();
        markNewlyIncluded();
        TransactionRequests.Expired expired = transactionRequests.takeExpired(nowMillis);
        expired.retries().forEach((link, missing) -> out.send(link, new Message.IWant(missing)));
        mesh.maintain(nowMillis, out);
        mesh.all().forEach(gossipLink -> ping(gossipLink, nowMillis, out));
        announceRecent(out);
        shortForms.reportDuplicates(out);
        history.addFirst(new ArrayList<>());
        while (history.size() > limits.historyHeartbeats()) {
            history.removeLast();
        }
        return List.copyOf(expired.late());
    }

    private static void ping(GossipLink gossipLink, long nowMillis, Outbox out) {
        gossipLink.window().ping(nowMillis).ifPresent(ping -> out.send(gossipLink.link(), ping));
    }

    private void announceRecent(Outbox out) {
        List<Hash> recent = new ArrayList<>();
        List<GossipLink> targets = mesh.announceTargets();
        if (!targets.isEmpty()) {
            history.forEach(
                    ids -> ids.stream().filter(id -> !seen.isIncluded(id)).forEach(recent::add));
        }
        for (GossipLink gossipLink : targets) {
            List<Hash> unseen = recent.stream()
                    .filter(id -> !seen.isHeldBy(id, gossipLink.link()))
                    .limit(ANNOUNCED_MAX)
                    .toList();
            announce(gossipLink.link(), unseen, out);
            unseen.forEach(id -> seen.addHolder(id, gossipLink.link()));
            for (Block block : recentBlocks) {
                if (gossipLink.lacksBlock(block.id())) {
                    gossipLink.tell(block.header());
                    out.send(gossipLink.link(), new Message.Headers(List.of(block.header())));
                }
            }
        }
        recentBlocks.clear();
    }

    public long nextDeadlineMillis() {
        return Math.min(nextHeartbeatMillis, Math.min(votes.nextDeadline(), shortForms.nextDeadlineMillis()));
    }

    /** Sends transactions to one link, in messages within the limits of message and frame. */
    private final class MessagePacker {
        /** Half a frame, which leaves room for the encoding of many small transactions. */
        private static final int BYTES_MAX = 512 * 1024;

        private final GossipLink to;
        private final Outbox out;
        private List<Transaction> pending = new ArrayList<>();
        private int bytes;

        MessagePacker(GossipLink to, Outbox out) {
            this.to = to;
            this.out = out;
        }

        void add(Transaction transaction) {
            if (pending.size() == Message.TRANSACTIONS_MAX || bytes + transaction.sizeBytes() > BYTES_MAX) {
                flush();
            }
            pending.add(transaction);
            bytes += transaction.sizeBytes();
            to.window().sent(transaction.sizeBytes());
            seen.addHolder(transaction.id(), to.link());
        }

        void finish(long nowMillis) {
            flush();
            ping(to, nowMillis, out);
        }

        private void flush() {
            if (!pending.isEmpty()) {
                out.send(to.link(), new Message.Transactions(pending));
                pending = new ArrayList<>();
                bytes = 0;
            }
        }
    }
}
