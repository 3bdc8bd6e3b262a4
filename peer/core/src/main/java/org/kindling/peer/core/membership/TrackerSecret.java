package org.kindling.peer.core.membership;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.peer.core.discovery.addressbook.Contact;
import org.kindling.peer.core.traversal.OfferGuard;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.membership.RenewedSecret;
import org.kindling.protocol.traversal.Offer;

/**
 * The secret by which trackers know a private network. After a renewal the peers are listed under another id, and give
 * their addresses to no removed member.
 *
 * <p>Links, records and signalling keep the first id. Rationale: a member that was offline then still meets the others,
 * and reads the new secret in their blocks; a removed one is refused there anyway. Such a member is listed under an
 * earlier id, where the others look for it without showing their addresses.
 */
public final class TrackerSecret implements OfferGuard {
    private static final int BEHIND_MAX = 64;
    /** How long a member counts as behind after a tracker has named it under an earlier id. */
    private static final long BEHIND_MILLIS = 90_000;

    private final PeerSetup setup;
    private final Chain chain;
    private final NetworkId network;
    private final NetworkId announced;
    private final EarlierSecrets earlier;
    private final Map<NetworkId, RenewedSecret> secrets = new LinkedHashMap<>();
    private final BoundedMap<NodeId, Sighting> behind = new BoundedMap<>(BEHIND_MAX);
    private Optional<RenewedSecret> readFrom = Optional.empty();
    private Hash head = Hash.ZERO;
    private Optional<RenewedSecret> inLedger = Optional.empty();
    private Optional<RenewedSecret> followed = Optional.empty();

    private record Sighting(NetworkId under, long millis) {}

    public TrackerSecret(PeerSetup setup, Chain chain) {
        this.setup = setup;
        this.chain = chain;
        this.earlier = new EarlierSecrets(chain);
        this.network = setup.spec().id();
        this.announced = setup.spec().announcedId();
    }

    private Optional<RenewedSecret> inLedger() {
        if (setup.spec().membership().isPrivate()
                && !head.equals(chain.headHeader().id())) {
            head = chain.headHeader().id();
            inLedger = chain.state().renewedSecret();
        }
        return inLedger;
    }

    /** That of the ledger, or of the invitation while the ledger is older. */
    public Optional<RenewedSecret> latest() {
        long known = inLedger().map(RenewedSecret::number).orElse(0L);
        return setup.renewed().filter(invited -> invited.number() > known).or(this::inLedger);
    }

    /** The id under which trackers list the peers. */
    public NetworkId listedId() {
        return latest().map(renewed -> renewed.secret().alias(network)).orElse(announced);
    }

    /** Lets discovery follow a renewal. */
    public void follow(Discovery discovery, long nowMillis) {
        if (!latest().equals(followed)) {
            followed = latest();
            discovery.listUnder(listedId(), nowMillis);
            remember(followed.stream().toList(), discovery);
        }
        if (!inLedger().equals(readFrom)) {
            readFrom = inLedger();
            discovery.book().forgetAll(this::mayBeRemoved);
            earlier.restart(readFrom.map(RenewedSecret::number).orElse(0L), nowMillis);
        }
        List<RenewedSecret> read = earlier.read(nowMillis);
        if (!read.isEmpty()) {
            remember(read, discovery);
        }
        discovery.expectIdsAt(earlier.nextDeadlineMillis());
        behind.values().removeIf(sighting -> nowMillis - sighting.millis() >= BEHIND_MILLIS);
    }

    /** Without a record the key is unknown; a member among those is named by a tracker again. */
    private boolean mayBeRemoved(Contact contact) {
        return contact.record()
                .map(record -> shuns(record.content().key()))
                .orElse(!contact.isManual() && contact.lastMetMillis() == 0);
    }

    private void remember(List<RenewedSecret> more, Discovery discovery) {
        more.forEach(renewed -> secrets.put(renewed.secret().alias(network), renewed));
        NetworkId listed = listedId();
        discovery.lookUnder(Stream.concat(Stream.of(announced), secrets.keySet().stream())
                .filter(id -> !id.equals(listed))
                .toList());
    }

    /**
     * Notes the members among the peers that a tracker names under an earlier id, and returns them.
     *
     * <p>Unknown keys are left out, because a removed member can make any number of them; so are all keys while the
     * ledger is older than the invitation, and may lack a removal. The tracker has checked the signatures; by a false
     * record it would only learn the address that it sees anyway.
     */
    public List<PeerRecord> foundBehind(List<PeerRecord> named, long nowMillis) {
        List<PeerRecord> members = named.stream()
                .filter(record ->
                        latest().equals(inLedger()) && counts(record.content().key()))
                .filter(record -> !record.content().key().equals(setup.key().publicKey()))
                .toList();
        members.forEach(record -> behind.renew(record.nodeId(), new Sighting(record.network(), nowMillis)));
        return members;
    }

    /** The votes of a removed validator are needed until its removal is complete. */
    private boolean counts(PublicKey key) {
        return chain.state().member(key).role().isPresent()
                || chain.votesInBlocks().mayVote(key);
    }

    @Override
    public List<NodeId> behind() {
        return List.copyOf(behind.keySet());
    }

    @Override
    public boolean shuns(PublicKey node) {
        return isClosed()
                && chain.state().member(node).isRemoved()
                && !chain.votesInBlocks().mayVote(node);
    }

    @Override
    public boolean isClosed() {
        return inLedger().isPresent();
    }

    @Override
    public long nonce(long random, NodeId to) {
        return Optional.ofNullable(behind.get(to))
                .map(sighting -> secrets.get(sighting.under()))
                .or(this::latest)
                .map(renewed -> renewed.offerNonce(random, setup.key().publicKey(), to))
                .orElse(random);
    }

    @Override
    public boolean admits(Offer offer) {
        Offer.Content content = offer.content();
        return inLedger()
                .map(renewed -> counts(content.key())
                        || renewed.offerNonce(content.nonce(), content.key(), content.to()) == content.nonce())
                .orElse(true);
    }
}
