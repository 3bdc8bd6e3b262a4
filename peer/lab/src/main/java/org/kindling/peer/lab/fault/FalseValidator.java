package org.kindling.peer.lab.fault;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Actor;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.lab.model.FaultCounts;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

/**
 * A Byzantine validator. From the first link on it claims a longer chain than it has; from slot 15 on it sends half of
 * its neighbours a conflicting block and withholds some blocks; from slot 60 on it commits its {@link Vice}, which gets
 * it penalised. Peers that still request headers then get headers of blocks that do not exist.
 *
 * <p>It wraps a production peer and changes only the messages that this peer sends.
 */
public final class FalseValidator implements Actor {
    private static final long HONEST_SLOTS = 15;
    private static final long VICE_FROM = 60;
    private static final int HEIGHT_LIE = 1_000;

    /** What it does from slot 60 on. */
    public enum Vice {
        /** Signs two votes for one slot, which together are proof. */
        TWO_VOTES,
        /** Makes blocks with a wrong state root, which every peer that checks them refuses. */
        INVENTED_STATES
    }

    private final Actor inner;
    private final PeerSetup setup;
    private final Vice vice;
    private final KeyPair key;
    private final SplittableRandom random;
    private final FaultCounts faultCounts;
    private final Map<Hash, BlockHeader> conflictingHeaders = new LinkedHashMap<>();
    /** Whether a link gets false messages; every second one does. */
    private final Map<LinkId, Boolean> deceivedLinks = new LinkedHashMap<>();

    private boolean hasCommittedVice;
    private Instant now;

    public FalseValidator(
            Actor inner, PeerSetup setup, Vice vice, SplittableRandom random, FaultCounts faultCounts, Instant now) {
        this.inner = inner;
        this.vice = vice;
        this.setup = setup;
        // It signs the same hollow headers for each request.
        this.key = setup.validator().remembering(2 * Message.HEADERS_MAX);
        this.random = random;
        this.faultCounts = faultCounts;
        this.now = now;
    }

    @Override
    public PeerView view() {
        return inner.view();
    }

    @Override
    public Step step(Instant at, Event event) {
        now = at;
        Step honest = inner.step(at, event);
        List<Action> actions = new ArrayList<>();
        honest.actions().forEach(action -> tampered(action).ifPresent(actions::add));
        return new Step(actions, honest.wakeAt());
    }

    private long slot() {
        return setup.spec().slotAt(now.toEpochMilli()).value();
    }

    private boolean isCommitting(Vice which) {
        return vice == which && slot() >= VICE_FROM;
    }

    private Optional<Action> tampered(Action action) {
        if (!(action instanceof Action.Send send)) {
            return Optional.of(action);
        }
        if (send.message() instanceof Message.Hello hello) {
            return Optional.of(new Action.Send(send.link(), tampered(hello)));
        }
        if (slot() < HONEST_SLOTS) {
            return Optional.of(action);
        }
        boolean isDeceived = deceivedLinks.computeIfAbsent(send.link(), any -> deceivedLinks.size() % 2 == 0);
        if (send.message() instanceof Message.Votes votes && isDeceived) {
            List<Vote> sent = votes.votes().stream().map(this::tampered).toList();
            return Optional.of(new Action.Send(send.link(), new Message.Votes(sent)));
        }
        if (send.message() instanceof Message.Headers && hasCommittedVice) {
            faultCounts.count("lie-hollow");
            return Optional.of(
                    new Action.Send(send.link(), new HeaderOnlyChain(inner.view(), key).upTo(now.toEpochMilli())));
        }
        if (send.message() instanceof Message.NotFound && hasCommittedVice) {
            return Optional.empty();
        }
        if (send.message() instanceof Message.CompactBlock compact && isOwn(compact.header())) {
            return tampered(compact, isDeceived).map(block -> new Action.Send(send.link(), block));
        }
        return Optional.of(action);
    }

    /** Claims a chain that is 1,000 blocks longer and has twice the work. */
    private Message tampered(Message.Hello hello) {
        faultCounts.count("lie-height");
        ChainTip tip = hello.tip();
        ChainTip invented = new ChainTip(
                tip.height().plus(HEIGHT_LIE),
                Hash.sha256(tip.block().toArray()),
                tip.work().shiftLeft(1).add(BigInteger.ONE));
        return new Message.Hello(
                hello.version(),
                hello.network(),
                hello.self(),
                invented,
                hello.agent(),
                hello.timeMillis(),
                hello.seenHost());
    }

    private boolean isOwn(BlockHeader header) {
        return header.seal() instanceof Seal.Signed seal && seal.validator().equals(key.publicKey());
    }

    /** A second vote for the same slot, for the parent of the target block, as if the block had not arrived. */
    private Vote tampered(Vote vote) {
        Optional<BlockHeader> target = inner.view().header(vote.target().block());
        boolean canLie = isCommitting(Vice.TWO_VOTES)
                && vote.validator().equals(key.publicKey())
                && target.isPresent()
                && !target.get().height().isGenesis()
                && !target.get().id().equals(vote.source().block());
        if (!canLie) {
            return vote;
        }
        hasCommittedVice = true;
        faultCounts.count("lie-vote");
        Checkpoint other = new Checkpoint(vote.target().slot(), target.get().parent());
        Vote.Content content = vote.content();
        return new Vote.Content(content.network(), content.rulesId(), content.source(), other).sign(key);
    }

    private Optional<Message> tampered(Message.CompactBlock honest, boolean isDeceived) {
        if (random.nextInt(4) == 0) {
            faultCounts.count("lie-withheld");
            return Optional.empty();
        }
        if (!isDeceived) {
            return Optional.of(honest);
        }
        boolean isInvented = isCommitting(Vice.INVENTED_STATES);
        hasCommittedVice |= isInvented;
        faultCounts.count(isInvented ? "lie-state" : "lie-twin");
        BlockHeader conflicting = conflictingHeaders.computeIfAbsent(
                honest.header().id(), id -> conflicting(honest.header(), isInvented));
        return Optional.of(new Message.CompactBlock(conflicting, honest.shortIds(), honest.votes(), honest.voteIds()));
    }

    /** A second block for the same slot: equally valid with a time 1 ms later, or invalid with a wrong state root. */
    private BlockHeader conflicting(BlockHeader header, boolean isInvented) {
        BlockHeader.Fields other = header.fields().with(to -> {
            to.timeMillis++;
            to.stateRoot = isInvented ? Hash.sha256(header.id().toArray()) : to.stateRoot;
        });
        return new BlockHeader(other.with(new Seal.Signed(key.publicKey(), key.sign(BlockHeader.proposal(other)))));
    }
}
