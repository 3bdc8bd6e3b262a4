package org.kindling.peer.core.membership;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.MemberFact;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.session.ExpiredLink;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.voting.ConflictEvidence;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.membership.Carrier;
import org.kindling.protocol.membership.Claim;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.NetworkSecret;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.MessageKind;
import org.kindling.protocol.message.SnapshotStep;

/**
 * Decides who may use a link of a private network, and for what. In other networks every link is proven.
 *
 * <p>A link is <em>proven</em> while the ledger lists the remote end, counts a validator key that it runs with, or
 * would admit it with its credential.
 *
 * <p>A peer whose ledger is old cannot know all members. It accepts an <em>unproven</em> link in order to ask for
 * blocks, and gives it nothing. The link ends as soon as it has served: if the blocks prove the remote end, the next
 * dial succeeds.
 *
 * <p>A former member is told why it is refused, and gets any {@link ConflictEvidence}. A stranger gets no answer.
 */
public final class Admission {
    /** An unproven link that delivers no block for so long is closed. */
    private static final long UNPROVEN_IDLE_MILLIS = 30_000;

    /**
     * The same for a removed member, which must learn of that before a leak lets it go on alone. With the wait for the
     * next heartbeat and the way of the Goodbye, it knows within five seconds.
     */
    private static final long REMOVED_IDLE_MILLIS = 3_000;

    private static final Set<MessageKind> SENT_TO_UNPROVEN = EnumSet.of(
            MessageKind.KNOCK,
            MessageKind.HELLO,
            MessageKind.GOODBYE,
            MessageKind.PING,
            MessageKind.PONG,
            MessageKind.GET_PEERS,
            MessageKind.GET_HEADERS,
            MessageKind.GET_BLOCKS,
            MessageKind.SNAPSHOT);

    private static final Set<MessageKind> TAKEN_FROM_UNPROVEN = EnumSet.of(
            MessageKind.HELLO,
            MessageKind.GOODBYE,
            MessageKind.PING,
            MessageKind.PONG,
            MessageKind.PEERS,
            MessageKind.HEADERS,
            MessageKind.FULL_BLOCK,
            MessageKind.NOT_FOUND,
            MessageKind.FINAL);

    private final PeerSetup setup;
    private final MemberLedger ledger;
    private final CarrierHandler carriers;
    private final ConflictEvidence evidence;
    private final Chain chain;
    private final Sessions sessions;
    private final Outbox out;
    private final PublicKey self;
    private final NetworkId network;
    private final Optional<NetworkSecret> secret;
    private final SignatureRule signatures = SignatureRule.best();
    /** Links whose remote end knows the secret and is answered. */
    private final Map<LinkId, Remote> answered = new LinkedHashMap<>();

    private final Set<LinkId> unproven = new LinkedHashSet<>();

    /** @param claim only what is truly signed */
    private record Remote(PublicKey key, Claim claim) {}

    /** The result of a Knock. */
    public sealed interface Outcome {
        /** The handshake continues. */
        record Accepted() implements Outcome {}

        /** The link is closed with a Goodbye. */
        record Told(Fault reason) implements Outcome {}

        /** The link is closed without a message. */
        record Ignored() implements Outcome {}
    }

    public Admission(
            PeerSetup setup,
            MemberLedger ledger,
            CarrierHandler carriers,
            ConflictEvidence evidence,
            Chain chain,
            Sessions sessions,
            Outbox out) {
        this.setup = setup;
        this.ledger = ledger;
        this.carriers = carriers;
        this.evidence = evidence;
        this.chain = chain;
        this.sessions = sessions;
        this.out = out;
        this.self = setup.key().publicKey();
        this.network = setup.spec().id();
        this.secret = setup.spec().secret();
        if (secret.isPresent()) {
            out.sendOnly(this::maySend);
        }
    }

    // ------------------------------------------------------------------ what a link may carry

    /** Whether the remote end may receive anything but the proof of this peer. */
    public boolean isAnswered(LinkId link) {
        return secret.isEmpty() || answered.containsKey(link);
    }

    public boolean isProven(LinkId link) {
        return isAnswered(link) && !unproven.contains(link);
    }

    /** Whether the ledger counts the remote end, in any network with members; an invitation is not enough. */
    public boolean isMember(Session session) {
        return !setup.spec().membership().isOn()
                || (isProven(session.link()) && ledger.counts(session.key(), carriers.keyAt(session)));
    }

    boolean hasMemberLink(Predicate<LinkId> matches) {
        return sessions.established().stream()
                .map(Session::link)
                .filter(matches)
                .anyMatch(this::isProven);
    }

    private boolean maySend(LinkId link, Message message) {
        return isProven(link) && !isOfBranchWithout(link, message)
                || message instanceof Message.Knock
                || evidence.isOwedTo(link) && evidence.covers(message)
                || isAnswered(link) && SENT_TO_UNPROVEN.contains(MessageKind.of(message));
    }

    /** Rationale: a branch that has removed the remote end may win only after many of its blocks were relayed. */
    private boolean isOfBranchWithout(LinkId link, Message message) {
        Remote remote = answered.get(link);
        return remote != null
                && message instanceof Message.CompactBlock block
                && !chain.isOnBestChain(block.header().id())
                && chain.stateAfter(block.header().id())
                        .filter(after -> MemberLedger.counts(after, remote.key(), validatorOf(remote))
                                || !after.accounts().member(remote.key()).isKnown()
                                        && remote.claim().credential().isPresent())
                        .isEmpty();
    }

    /** The message as far as it is handled. Of a new block, an unproven link contributes the header. */
    public Optional<Message> taken(LinkId link, Message message, long nowMillis) {
        if (unproven.contains(link) && evidence.isOwedTo(link)) {
            evidence.answer(link, message, nowMillis);
        }
        if (message instanceof Message.Snapshot snapshot
                && (snapshot.step() instanceof SnapshotStep.Offer || snapshot.step() instanceof SnapshotStep.Chunk)) {
            return Optional.of(message);
        }
        if (!unproven.contains(link) || TAKEN_FROM_UNPROVEN.contains(MessageKind.of(message))) {
            return Optional.of(message);
        }
        return message instanceof Message.CompactBlock compact
                ? Optional.of(new Message.Headers(List.of(compact.header())))
                : Optional.empty();
    }

    /** Whether the sender of this message takes this peer for a member. */
    static boolean isForMembers(Message message) {
        return !SENT_TO_UNPROVEN.contains(MessageKind.of(message));
    }

    // ------------------------------------------------------------------ the start of a link

    /** The proof for a peer with this key; empty in a network that is not private. */
    public Optional<Message.Knock> proofFor(PublicKey other) {
        return secret.map(known -> {
            boolean isMember = ledger.counts(self, setup.validator().publicKey());
            return new Message.Knock(known.proof(self, other, new Claim(setup.credential(), carriers.own(), isMember)));
        });
    }

    /** Judges the first message of a link that is not answered yet. */
    public Outcome received(LinkId link, PublicKey from, Message.Knock knock, long nowMillis) {
        Optional<Claim> claim = secret.flatMap(known -> known.open(from, self, knock.proof()));
        if (claim.isEmpty()) {
            return new Outcome.Ignored();
        }
        Remote remote = new Remote(from, verified(from, claim.get()));
        Optional<Fault> fault = fault(remote);
        boolean mayHaveBlocks =
                link.direction() == Direction.OUTBOUND || remote.claim().isMember();
        boolean isAccepted = fault.isEmpty() || mayHaveBlocks && ledger.mayBeOld(nowMillis);
        if (!isAccepted && !isFormerMember(remote)) {
            return new Outcome.Ignored();
        }
        answered.put(link, remote);
        if (fault.isPresent()) {
            unproven.add(link);
        }
        return isAccepted ? new Outcome.Accepted() : new Outcome.Told(fault.orElseThrow());
    }

    private Claim verified(PublicKey from, Claim claim) {
        return new Claim(
                claim.credential().filter(credential -> credential.isTrulySigned(from, signatures)),
                claim.carrier().filter(carrier -> carrier.isTrulySigned(network, signatures)),
                claim.isMember());
    }

    private Optional<Fault> fault(Remote remote) {
        if (ledger.counts(remote.key(), validatorOf(remote))) {
            return Optional.empty();
        }
        Optional<Credential> credential = remote.claim().credential();
        return credential.isEmpty() || ledger.status(remote.key()).isKnown()
                ? Optional.of(Fault.NOT_A_MEMBER)
                : ledger.joinFault(remote.key(), credential.get());
    }

    private static PublicKey validatorOf(Remote remote) {
        return remote.claim().carrier().map(Carrier::validator).orElse(remote.key());
    }

    /** One that the ledger has listed, or one that says it was admitted: that may be true on a branch that lost. */
    private boolean isFormerMember(Remote remote) {
        return remote.claim().isMember()
                || ledger.status(remote.key()).isKnown()
                || ledger.status(validatorOf(remote)).isKnown();
    }

    /** Why a link with this tip is refused at its Hello: it is unproven and has no block that this peer lacks. */
    public Optional<Fault> refusal(LinkId link, ChainTip tip) {
        return Optional.ofNullable(answered.get(link))
                .filter(remote -> unproven.contains(link) && chain.isOnBestChain(tip.block()))
                .map(this::reasonToEnd);
    }

    private Fault reasonToEnd(Remote unprovenRemote) {
        return fault(unprovenRemote)
                .filter(fault -> isFormerMember(unprovenRemote) && !ledger.isBehind())
                .orElse(Fault.REPLACED);
    }

    // ------------------------------------------------------------------ the end of a link

    /** Links that the present ledger does not permit, and unproven ones that have served. */
    public List<ExpiredLink> expired(long nowMillis) {
        List<ExpiredLink> expired = new ArrayList<>();
        answered.forEach(
                (link, remote) -> (unproven.contains(link) ? served(link, remote, nowMillis) : expelled(remote))
                        .ifPresent(reason -> expired.add(new ExpiredLink(link, reason))));
        return expired;
    }

    /** Whether {@link #expired} can change without a new block. */
    public boolean hasUnproven() {
        return !unproven.isEmpty();
    }

    /** While this peer fetches blocks, it states no reason: a later block may admit the remote end again. */
    private Optional<Fault> expelled(Remote remote) {
        Optional<Fault> fault = fault(remote);
        fault.ifPresent(reason -> out.report(new MemberFact.Expelled(NodeId.of(remote.key()), reason)));
        return fault.map(reason -> ledger.isBehind() ? Fault.REPLACED : reason);
    }

    private Optional<Fault> served(LinkId link, Remote remote, long nowMillis) {
        boolean isRemoved = ledger.status(remote.key()).isRemoved() && !ledger.isBehind() && !evidence.isOwedTo(link);
        return sessions.find(link)
                .filter(session -> !ledger.mayBeOld(nowMillis)
                        || chain.isOnBestChain(session.tip().block())
                        || nowMillis >= deadlineMillis(session, isRemoved)
                        || fault(remote).isEmpty())
                .map(session -> reasonToEnd(remote));
    }

    /** Rationale: a removed validator makes new blocks until it is told, so only a backlog of them gives it time. */
    private long deadlineMillis(Session session, boolean isRemoved) {
        long activeMillis = Math.max(session.sinceMillis(), session.usefulAtMillis());
        if (!isRemoved) {
            return activeMillis + UNPROVEN_IDLE_MILLIS;
        }
        // Its latest block is nearly always still on its way, so that one does not count.
        boolean hasBacklog = chain.stateAfter(session.tip().block()).isEmpty()
                && !chain.hasBlock(session.firstTip().block());
        return (hasBacklog ? activeMillis : session.sinceMillis()) + REMOVED_IDLE_MILLIS;
    }

    /** The key of the remote end, if it is answered in a private network. */
    Optional<PublicKey> keyOf(LinkId link) {
        return Optional.ofNullable(answered.get(link)).map(Remote::key);
    }

    public void lost(LinkId link) {
        answered.remove(link);
        unproven.remove(link);
    }
}
