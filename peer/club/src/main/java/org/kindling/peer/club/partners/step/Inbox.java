package org.kindling.peer.club.partners.step;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.pledge.ChildExit;
import org.kindling.peer.core.pledge.Courier;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Letter;

/** Keeps the best letters of one other ledger, and decides which claim of them comes next, and when. */
final class Inbox {
    /** A claim with so many payments does not wait, because the evidence is its smaller part. */
    private static final int LARGE_PAYMENTS = 128;

    /** A letter is dropped once its claims were refused so often. One refusal may be a race with another peer. */
    private static final int REFUSALS_MAX = 3;

    /** The balances of a child are tried again so often, because their keys may become members. */
    private static final long EXIT_RETRY_MILLIS = 5_000;

    private static final long RETRY_MILLIS = 400;

    /** Together they are shorter than an interval of the pace, so the rate of claims stays. */
    private static final int TURNS = 8;

    private final Map<Place, Kept> letters = new EnumMap<>(Place.class);
    private final Pace pace = new Pace();
    private long nonce = -1;
    private boolean isWorking;

    /** Rationale for two exits: a letter that is posted cannot displace the one that this peer has fetched. */
    private enum Place {
        SIGNED,
        /** From a child that may still run. It starts no notice, because the units would then exist twice. */
        RUNNING,
        FETCHED_EXIT,
        POSTED_EXIT
    }

    /** A letter in its place. */
    static final class Kept {
        final Arrival arrival;
        private final Place place;
        private int refusals;
        private long restsUntilMillis;

        private Kept(Arrival arrival, Place place) {
            this.arrival = arrival;
            this.place = place;
        }

        /** Verifies signatures, so it belongs on a worker thread. */
        Optional<PledgeAct> claim(StateView state, PledgeRegister.Partner partner) {
            StoredPartner stored = state.partner(partner.pledge());
            boolean mayReport = place != Place.RUNNING || stored.isChecked() || !Standing.awaitsLastState(stored);
            return Courier.next(state, partner, completed(state, stored.root()), SignatureRule.best())
                    .filter(claim -> mayReport || !(claim instanceof PledgeAct.Report));
        }

        /** A child does not know the key of an account that has only received units, but a member here may have it. */
        private Letter completed(StateView own, Hash root) {
            Letter letter = arrival.letter();
            if (arrival.kind() != Arrival.Kind.EXIT
                    || ChildExit.unnamed(letter, root).isEmpty()) {
                return letter;
            }
            Stream<PublicKey> members = StoredNames.all(own).stream().map(Inheritance.Member::key);
            return ChildExit.named(
                    letter,
                    root,
                    Stream.concat(members, own.treasury().stream()).toList());
        }
    }

    void add(Arrival arrival, boolean isFetched, boolean mayStartNotice) {
        if (arrival.kind() == Arrival.Kind.EXIT) {
            Place place = isFetched ? Place.FETCHED_EXIT : Place.POSTED_EXIT;
            letters.put(place, new Kept(arrival, place));
        } else if (arrival.kind() == Arrival.Kind.SIGNED) {
            Place place = mayStartNotice ? Place.SIGNED : Place.RUNNING;
            letters.merge(
                    place, new Kept(arrival, place), (old, fresh) -> arrival.isBetterThan(old.arrival) ? fresh : old);
        }
    }

    /** The letter whose claim is due. There is no further one until this one is {@link #finished}. */
    Optional<Kept> next(long now, Standing standing, int partnerships) {
        pace.share(partnerships);
        // The claims of all peers count, by the nonce of their common sender.
        if (nonce >= 0 && standing.collectorNonce() > nonce) {
            pace.count(standing.collectorNonce() - nonce, now);
        }
        nonce = standing.collectorNonce();
        if (standing.stage() == Partnership.Stage.ENDED) {
            letters.clear();
        }
        if (isWorking || standing.isClaimWaiting() || !standing.isCaughtUp()) {
            return Optional.empty();
        }
        Optional<Kept> due = letters.values().stream()
                .filter(kept -> kept.restsUntilMillis <= now)
                .findFirst();
        isWorking = due.isPresent();
        return due;
    }

    /** Whether a letter has payments that wait for later rules. */
    boolean holdsBack(StoredPartner stored) {
        return letters.values().stream().anyMatch(kept -> Courier.holdsBack(stored, kept.arrival.letter()));
    }

    /** The letter gives no claim now, but may later. */
    void postpone(long now, Kept kept) {
        kept.restsUntilMillis = now + EXIT_RETRY_MILLIS;
    }

    /** The letter gives no claim. */
    void exhausted(long now, Kept kept) {
        postpone(now, kept);
        letters.remove(Place.SIGNED, kept);
        letters.remove(Place.RUNNING, kept);
    }

    /**
     * How long a peer waits after the pace allows the next claim. Rationale: otherwise all validators send it at
     * the same moment, and each receives it from all others.
     */
    long delayMillis(NodeId node) {
        Hash lot = Hash.sha256(node.bytes().toArray(), new byte[] {(byte) nonce});
        return Math.floorMod(lot.toArray()[0], TURNS) * Post.TICK_MILLIS;
    }

    /** Whether this claim has to wait. */
    boolean isPaced(long now, PledgeAct claim, long delayMillis) {
        return claim instanceof PledgeAct.Report report
                && claim.payouts().size() < LARGE_PAYMENTS
                && report.evidence().size() < Transaction.BYTES_MAX / 2
                && !pace.allows(now, delayMillis);
    }

    void accepted(Kept kept) {
        kept.refusals = 0;
    }

    /** @return whether the letter is dropped, although it has news */
    boolean refused(long now, Kept kept) {
        kept.restsUntilMillis = now + RETRY_MILLIS;
        kept.refusals++;
        return kept.refusals >= REFUSALS_MAX && letters.remove(kept.place, kept);
    }

    /** @return whether it is gone, and another letter waits */
    boolean finished(Kept kept) {
        isWorking = false;
        return !letters.isEmpty() && !letters.containsValue(kept);
    }
}
