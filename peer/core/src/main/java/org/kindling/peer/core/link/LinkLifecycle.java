package org.kindling.peer.core.link;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkEnd;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.peer.core.membership.Admission;
import org.kindling.peer.core.membership.MemberHandler;
import org.kindling.peer.core.rules.RuleHandler;
import org.kindling.peer.core.session.ExpiredLink;
import org.kindling.peer.core.session.Penalty;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.message.Message;

/** Keeps the links that may stay, and closes the others: on faults, bans, time-outs and lost membership. */
public final class LinkLifecycle {
    private final Limits.Links limits;
    private final Sessions sessions;
    private final Discovery discovery;
    private final Admission admission;
    private final MemberHandler members;
    private final RuleHandler rules;
    private final LinkProtocols protocols;
    private final Outbox out;
    private final DelayedHellos delayedHellos = new DelayedHellos();
    private boolean isLeaving;

    public LinkLifecycle(
            Limits.Links limits,
            Sessions sessions,
            Discovery discovery,
            Admission admission,
            MemberHandler members,
            RuleHandler rules,
            LinkProtocols protocols,
            Outbox out) {
        this.limits = limits;
        this.sessions = sessions;
        this.discovery = discovery;
        this.admission = admission;
        this.members = members;
        this.rules = rules;
        this.protocols = protocols;
        this.out = out;
    }

    DelayedHellos delayedHellos() {
        return delayedHellos;
    }

    /** Starts the protocols on a link whose handshake is complete. */
    void start(Session session, long nowMillis) {
        if (rules.turnsAway(session)) {
            turnAway(session, nowMillis);
        } else {
            protocols.start(session, admission.isProven(session.link()), nowMillis);
        }
    }

    /** Closes the links that do not know the rules of this block, before it is relayed or named. */
    public void applied(Block block, long nowMillis) {
        members.applied(block, nowMillis);
        if (rules.applied(block)) {
            sessions.established().stream()
                    .filter(rules::turnsAway)
                    .toList()
                    .forEach(session -> turnAway(session, nowMillis));
        }
    }

    /** The remote end will dial by itself when it starts with a newer release. */
    private void turnAway(Session session, long nowMillis) {
        close(session.link(), Fault.WRONG_VERSION, nowMillis);
        discovery.postpone(session, nowMillis);
    }

    /**
     * Closes a link of a private network on which anything but a valid proof of membership arrives first. The remote
     * end gets no answer, whatever it sent.
     *
     * @return whether the message must be ignored
     */
    public boolean closeStranger(LinkId link, Message message, long nowMillis) {
        boolean isStranger = !admission.isAnswered(link) && !(message instanceof Message.Knock);
        if (isStranger) {
            closeStranger(link, Fault.NOT_A_MEMBER, nowMillis);
        }
        return isStranger;
    }

    private void closeStranger(LinkId link, Fault fault, long nowMillis) {
        if (sessions.isKnown(link)) {
            close(link, fault, nowMillis);
        }
    }

    /** The message as far as this link may send it. */
    public Optional<Message> taken(LinkId link, Message message, long nowMillis) {
        members.received(link, message);
        return admission.taken(link, message, nowMillis);
    }

    /** Follows the members of the present ledger, before its newest block is relayed. */
    public void tipMoved(long nowMillis) {
        members.tipMoved();
        closeUnadmitted(nowMillis);
    }

    private void closeUnadmitted(long nowMillis) {
        for (ExpiredLink expired : admission.expired(nowMillis)) {
            close(expired.link(), expired.reason(), nowMillis);
        }
    }

    public void disconnected(LinkId link, String reason, long nowMillis) {
        release(link, LinkEnd.of(LinkEnd.Kind.CONNECTION_LOST, reason), nowMillis);
    }

    /** Handles a Goodbye; its reason is not scored as a fault of either end. */
    public void onGoodbye(LinkId link, Fault reason, long nowMillis) {
        out.close(link, reason);
        members.onGoodbye(link, reason, nowMillis);
        rules.onGoodbye(reason);
        Optional<Session> refused = sessions.find(link)
                .filter(session ->
                        session.isOutbound() && nowMillis - session.sinceMillis() <= limits.handshakeMillis());
        release(link, LinkEnd.of(LinkEnd.Kind.CLOSED_BY_REMOTE, reason), nowMillis);
        refused.ifPresent(session -> discovery.turnedAway(session, reason, nowMillis));
        if (reason == Fault.WRONG_VERSION && rules.isOutdated()) {
            refused.ifPresent(session -> discovery.postpone(session, nowMillis));
        }
    }

    public void dialFailed(LinkId link, String reason, long nowMillis) {
        discovery.dialFailed(link, LinkEnd.of(LinkEnd.Kind.NOT_CONNECTED, reason), nowMillis);
    }

    /** Scores a fault, and closes the link if the penalty requires it. */
    public void penalise(LinkId link, Fault fault, long nowMillis) {
        if (!admission.isAnswered(link)) {
            closeStranger(link, fault, nowMillis);
            return;
        }
        Optional<Session> session = sessions.find(link);
        Penalty penalty = sessions.penalise(link, fault, nowMillis);
        if (penalty == Penalty.IGNORE) {
            return;
        }
        if (penalty == Penalty.CLOSE_AND_DISCOURAGE) {
            session.ifPresent(known -> out.report(new Fact.PeerPenalised(known.node(), fault)));
        }
        close(link, fault, nowMillis);
    }

    /** Bans a node or host and closes its links. */
    public void ban(Ban ban, long nowMillis) {
        sessions.bans().add(ban);
        discovery.bansChanged(List.of(ban), nowMillis);
        sessions.matching(ban).forEach(link -> close(link, Fault.BANNED, nowMillis));
    }

    /** Sends a Goodbye with the reason, then closes the link. */
    public void close(LinkId link, Fault reason, long nowMillis) {
        close(link, reason, List.of(), nowMillis);
    }

    void close(LinkId link, Fault reason, List<PeerRecord> alternatives, long nowMillis) {
        sendGoodbye(link, reason, alternatives);
        release(link, LinkEnd.of(LinkEnd.Kind.CLOSED_HERE, reason), nowMillis);
    }

    void sendGoodbye(LinkId link, Fault reason, List<PeerRecord> alternatives) {
        if (admission.isAnswered(link)) {
            out.send(link, new Message.Goodbye(reason, alternatives));
        }
        out.close(link, reason);
    }

    private void release(LinkId link, LinkEnd end, long nowMillis) {
        delayedHellos.remove(link);
        admission.lost(link);
        protocols.stop(link, nowMillis);
        Optional<Session> session = sessions.closed(link);
        session.ifPresent(closed -> {
            discovery.lost(closed, nowMillis);
            protocols.closed(closed);
            out.report(new Fact.LinkClosed(
                    closed.node(), end, sessions.established().size()));
        });
        if (session.isEmpty()) {
            discovery.dialFailed(link, end, nowMillis);
        }
    }

    public void wake(long nowMillis) {
        if (admission.hasUnproven()) {
            closeUnadmitted(nowMillis);
        }
        for (ExpiredLink expiredLink : sessions.wake(nowMillis, out)) {
            close(expiredLink.link(), expiredLink.reason(), nowMillis);
        }
    }

    /** Closes all links with a Goodbye, the last action of a peer. */
    public void leave(long nowMillis) {
        isLeaving = true;
        for (Session session : sessions.established()) {
            close(session.link(), Fault.LEAVING, nowMillis);
        }
    }

    /** Whether the operator has stopped this peer. */
    public boolean isLeaving() {
        return isLeaving;
    }
}
