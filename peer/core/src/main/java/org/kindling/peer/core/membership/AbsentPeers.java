package org.kindling.peer.core.membership;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.storage.SavedPeer;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * The peers that have run and are not linked now, so that acknowledged transactions may wait there.
 *
 * <p>Members tell each other of them by <em>mentions</em>: records with only a key, which have always expired.
 * Rationale: the ledger does not say which members run a peer, and a new or restored validator has not met them all.
 */
public final class AbsentPeers {
    private static final Signature UNSIGNED = Signature.of(new byte[Signature.SIZE]);

    private final NetworkSpec spec;
    private final Chain chain;
    private final Sessions sessions;
    private final AddressBook book;

    public AbsentPeers(NetworkSpec spec, Chain chain, Sessions sessions, AddressBook book) {
        this.spec = spec;
        this.chain = chain;
        this.sessions = sessions;
        this.book = book;
    }

    /** See {@link PeerView#absentPeersMillis}. */
    public List<Long> lastLinksMillis(long nowMillis) {
        return absent().filter(peer -> !sessions.bans().isBanned(Optional.of(peer.node()), "", nowMillis))
                .filter(peer -> peer.record().map(this::counts).orElse(true))
                .map(peer -> book.isTimeOfEarlierRun(peer.node()) ? 0 : peer.lastMetMillis())
                .toList();
    }

    private boolean counts(PeerRecord record) {
        PublicKey key = record.content().key();
        return isMention(record) ? isMember(key) : !isRemoved(key);
    }

    /** The mentions for a peer that asks for others; none unless it is a member. */
    public List<PeerRecord> mentionsFor(Session asker, int most) {
        if (!isMember(asker.key())) {
            return List.of();
        }
        return absent().flatMap(peer -> peer.record().stream())
                .map(record -> record.content().key())
                .filter(this::isMember)
                .limit(most)
                .map(key -> new PeerRecord.Content(spec.announcedId(), key, 0, List.of(), List.of(), 0, 0))
                .map(content -> new PeerRecord(content, UNSIGNED))
                .toList();
    }

    /** Also remembers keys that are no members yet, because the own ledger may be behind. */
    public void received(Session sender, List<PeerRecord> records) {
        if (spec.membership().isPrivate() || isMember(sender.key())) {
            records.stream().filter(AbsentPeers::isMention).forEach(record -> book.mentioned(record, sender.remote()));
        }
    }

    private Stream<SavedPeer> absent() {
        return book.haveRun().filter(peer -> sessions.find(peer.node()).isEmpty());
    }

    private boolean isMember(PublicKey key) {
        return spec.membership().isOn() && chain.state().member(key).role().isPresent();
    }

    private boolean isRemoved(PublicKey key) {
        return spec.membership().isOn() && chain.state().member(key).isRemoved();
    }

    private static boolean isMention(PeerRecord record) {
        return record.expiryMillis() == 0;
    }
}
