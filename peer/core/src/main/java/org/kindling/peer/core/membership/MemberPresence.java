package org.kindling.peer.core.membership;

import java.util.Optional;
import org.kindling.peer.boundary.Presence;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.peer.core.discovery.addressbook.Contact;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.voting.Finality;
import org.kindling.peer.core.voting.VoteParticipation;
import org.kindling.peer.core.voting.VotingClock;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.membership.Carrier;
import org.kindling.protocol.message.Message;

/** Whether the peer of a key runs, as far as links, votes and the address book show it. */
public final class MemberPresence {
    /** A link that says nothing about its state has had time to sync after so long. */
    private static final long SILENT_LINK_MILLIS = 60_000;

    private final PeerSetup setup;
    private final MemberLedger ledger;
    private final CarrierHandler carriers;
    private final VoteParticipation participation;
    private final Sessions sessions;
    private final Discovery discovery;
    private final Finality finality;
    private final NetworkSpec spec;
    private final NodeId self;

    public MemberPresence(
            PeerSetup setup,
            MemberLedger ledger,
            CarrierHandler carriers,
            VoteParticipation participation,
            Sessions sessions,
            Discovery discovery,
            Finality finality) {
        this.setup = setup;
        this.ledger = ledger;
        this.carriers = carriers;
        this.participation = participation;
        this.sessions = sessions;
        this.discovery = discovery;
        this.finality = finality;
        this.spec = setup.spec();
        this.self = NodeId.of(setup.key().publicKey());
    }

    public Presence of(PublicKey key, long nowMillis) {
        Optional<PublicKey> carrier =
                carriers.find(known -> known.validator().equals(key)).map(Carrier::node);
        Optional<PublicKey> carries =
                carriers.find(known -> known.node().equals(key)).map(Carrier::validator);
        NodeId node = NodeId.of(carrier.orElse(key));
        Presence.Contact contact = overlooksItsClock(key) ? Presence.Contact.SYNCING : contact(node, nowMillis);
        Optional<Contact> known = discovery.book().find(node);
        boolean isVoting = spec.voting().isOn()
                && participation.hasVotedLately(key, spec.slotAt(nowMillis))
                && !(ledger.isAllFinal() && hasLeft(key, contact, known));
        long seenMillis = contact == Presence.Contact.NOT_LINKED
                ? Math.max(known.map(this::lastSeenMillis).orElse(0L), lastVoteMillis(key))
                : nowMillis;
        return new Presence(
                key,
                ledger.isValidator(key),
                carrier,
                carries,
                contact,
                isVoting,
                Math.min(seenMillis, nowMillis),
                known.flatMap(entry -> entry.dialOrder().stream().findFirst()));
    }

    /** Whether a candidate calls itself ready although it has another time, as the peers of earlier releases do. */
    boolean overlooksItsClock(PublicKey key) {
        PublicKey node = carriers.find(known -> known.validator().equals(key))
                .map(Carrier::node)
                .orElse(key);
        return spec.voting().isOn()
                && sessions.find(NodeId.of(node))
                        .filter(link -> Math.abs(link.clockOffsetMillis()) > VotingClock.toleranceMillis(spec))
                        .flatMap(link -> carriers.of(link.link()))
                        .filter(Message.Carries::isSynced)
                        .isPresent()
                && !ledger.isValidator(key);
    }

    /** During a rest the latest votes may be old, so the end of a link counts against them. */
    private boolean hasLeft(PublicKey key, Presence.Contact contact, Optional<Contact> known) {
        return contact == Presence.Contact.NOT_LINKED
                && known.filter(entry -> entry.lastMetMillis() > lastVoteMillis(key))
                        .isPresent();
    }

    private Presence.Contact contact(NodeId node, long nowMillis) {
        Optional<Boolean> isSynced = node.equals(self)
                ? Optional.of(ledger.isSynced())
                : sessions.find(node).map(session -> isSynced(session, nowMillis));
        return isSynced.map(synced -> synced ? Presence.Contact.SYNCED : Presence.Contact.SYNCING)
                .orElse(Presence.Contact.NOT_LINKED);
    }

    private boolean isSynced(Session session, long nowMillis) {
        return carriers.of(session.link())
                .map(Message.Carries::isSynced)
                .orElse(nowMillis >= session.sinceMillis() + SILENT_LINK_MILLIS);
    }

    private long lastSeenMillis(Contact contact) {
        long lifetimeMillis = setup.limits().discovery().recordLifetimeMillis();
        long issuedMillis = contact.record()
                .map(record -> record.expiryMillis() - lifetimeMillis)
                .orElse(0L);
        return Math.max(contact.lastMetMillis(), issuedMillis);
    }

    private long lastVoteMillis(PublicKey key) {
        return finality.book()
                .latestOf(key)
                .map(vote -> spec.beginOf(vote.target().slot()))
                .orElse(0L);
    }
}
