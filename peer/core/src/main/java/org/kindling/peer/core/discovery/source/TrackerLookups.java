package org.kindling.peer.core.discovery.source;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.PeerRecord;

/**
 * Asks trackers for the peers under the earlier ids of a private network, where members that missed a new secret are.
 *
 * <p>A lookup is an announce without endpoints, so a Kindling tracker names its sender to no one. It has a temporary
 * key. Rationale: the node key may still have a lease with the same sequence there, and removed members can ask for it.
 */
final class TrackerLookups {
    /** Further ids take turns. */
    private static final int PER_ANNOUNCE_MAX = 2;

    private final RandomChoices choices;
    private List<NetworkId> ids = List.of();
    private int firstTurn;
    private @Nullable KeyPair key;
    private long sequence;

    TrackerLookups(RandomChoices choices) {
        this.choices = choices;
    }

    /** Each peer begins with another id, so that together they cover many at once. */
    void use(List<NetworkId> earlier) {
        ids = List.copyOf(earlier);
        firstTurn = ids.isEmpty() ? 0 : choices.below(ids.size());
    }

    /** Whether the tracker has answered all queries, and has not had its share of lookups. */
    boolean isDue(KnownTracker tracker) {
        return tracker.isFreeForLookup(Math.min(ids.size(), PER_ANNOUNCE_MAX));
    }

    void ask(KnownTracker tracker, long expiryMillis, long nowMillis, Outbox out) {
        if (key == null) {
            key = KeyPair.fromSeed(choices.bytes(KeyPair.SEED_SIZE));
        }
        NetworkId id = ids.get(Math.floorMod(firstTurn + tracker.lookups(), ids.size()));
        PeerRecord record = new PeerRecord.Content(
                        id, key.publicKey(), sequence++, List.of(), List.of(), 0, expiryMillis)
                .sign(key);
        if (tracker.isBitTorrent()) {
            tracker.lookupSent(null, nowMillis);
            out.askSwarm(tracker.name(), TrackerHints.announce(record, 0, Occasion.STARTED, Announce.WANT_MAX));
        } else {
            Announce lookup = new Announce(
                    id, record, Occasion.STARTED, Announce.WANT_MAX, choices.bytes(TrackerHead.NONCE_SIZE), List.of());
            tracker.lookupSent(lookup, nowMillis);
            out.askTracker(tracker.name(), lookup);
        }
    }
}
