package org.kindling.peer.core.membership;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.membership.Carrier;
import org.kindling.protocol.message.Message;

/**
 * Which peer carries which validator key, in a network with members.
 *
 * <p>Each peer tells its links its own key, and whether it is ready to vote with it. Statements of validators are
 * passed on, so that every member knows where they run. They are not stored: the running peers repeat them.
 */
public final class CarrierHandler {
    private static final long CHECK_MILLIS = 1_000;
    private static final int VALIDATORS_MAX = 256;
    /** Shortest time between two statements of one validator that are passed on. */
    private static final long RELAY_MILLIS = 60_000;

    private final MemberLedger ledger;
    private final Sessions sessions;
    private final Outbox out;
    private final PublicKey self;
    private final NetworkId network;
    private final Optional<Carrier> own;
    private final SignatureRule signatures = SignatureRule.best();
    /** What the remote end of each link has said about itself. */
    private final Map<LinkId, Message.Carries> linked = new LinkedHashMap<>();

    private final Set<LinkId> listeners = new LinkedHashSet<>();
    private final Map<PublicKey, Known> validators = new BoundedMap<>(VALIDATORS_MAX);
    private boolean isSynced;
    private long nextCheckMillis;

    private record Known(Carrier carrier, long receivedMillis) {}

    public CarrierHandler(PeerSetup setup, MemberLedger ledger, Sessions sessions, Outbox out, long nowMillis) {
        this.ledger = ledger;
        this.sessions = sessions;
        this.out = out;
        this.self = setup.key().publicKey();
        this.network = setup.spec().id();
        this.own = setup.spec().membership().isOn()
                ? Optional.of(Carrier.of(network, self, setup.validator(), nowMillis))
                : Optional.empty();
    }

    /** The statement of this peer, if it runs with another key than its node key. */
    Optional<Carrier> own() {
        return own.filter(CarrierHandler::isOfTwoKeys);
    }

    private static boolean isOfTwoKeys(Carrier carrier) {
        return !carrier.node().equals(carrier.validator());
    }

    public void established(LinkId link) {
        own.ifPresent(carrier -> {
            listeners.add(link);
            out.send(link, new Message.Carries(carrier, isSynced));
            validators.values().forEach(known -> out.send(link, new Message.Carries(known.carrier(), false)));
        });
    }

    public void lost(LinkId link) {
        listeners.remove(link);
        linked.remove(link);
    }

    /** @return the fault of the link, if any */
    public Optional<Fault> received(LinkId from, Message.Carries message, long nowMillis) {
        Carrier carrier = message.carrier();
        boolean isOfSender = sessions.find(from)
                .filter(session -> session.key().equals(carrier.node()))
                .isPresent();
        if (own.isEmpty() || !isOfSender && !isNews(carrier, nowMillis)) {
            return Optional.empty();
        }
        if (!carrier.isTrulySigned(network, signatures)) {
            return Optional.of(Fault.RECORD_FORGED);
        }
        if (isOfSender) {
            linked.put(from, message);
        }
        learn(carrier, nowMillis);
        return Optional.empty();
    }

    private boolean isNews(Carrier carrier, long nowMillis) {
        Known known = validators.get(carrier.validator());
        boolean isLater = known == null
                || carrier.sinceMillis() > known.carrier().sinceMillis()
                        && nowMillis >= known.receivedMillis() + RELAY_MILLIS;
        return isLater
                && isOfTwoKeys(carrier)
                && !carrier.node().equals(self)
                && ledger.isValidator(carrier.validator());
    }

    private void learn(Carrier carrier, long nowMillis) {
        if (isNews(carrier, nowMillis)) {
            validators.put(carrier.validator(), new Known(carrier, nowMillis));
            tellAll(new Message.Carries(carrier, false));
        }
    }

    private void tellAll(Message message) {
        listeners.forEach(link -> out.send(link, message));
    }

    /** Needs no deadline of its own: {@link MemberHandler} wakes the peer as often. */
    public void wake(long nowMillis) {
        if (own.isEmpty() || nowMillis < nextCheckMillis) {
            return;
        }
        nextCheckMillis = nowMillis + CHECK_MILLIS;
        if (isSynced != ledger.isSynced()) {
            isSynced = !isSynced;
            tellAll(new Message.Carries(own.get(), isSynced));
        }
        linked.values().forEach(message -> learn(message.carrier(), nowMillis));
        if (isSynced && ledger.mayPropose(own.get().validator())) {
            linked.forEach((link, message) -> sessions.find(link)
                    .filter(session -> !message.isSynced()
                            && ledger.isValidator(message.carrier().validator()))
                    .ifPresent(session -> ledger.wakeFor(session.sinceMillis(), nowMillis)));
        }
    }

    /** What the remote end has said about itself; empty if it is of a version that says nothing. */
    Optional<Message.Carries> of(LinkId link) {
        return Optional.ofNullable(linked.get(link));
    }

    /** The key with which the remote end would vote; its node key unless it has named another. */
    public PublicKey keyAt(Session link) {
        return of(link.link()).map(message -> message.carrier().validator()).orElse(link.key());
    }

    /** The first of the known statements with two keys that matches: the own one, those of links, the others. */
    Optional<Carrier> find(Predicate<Carrier> matches) {
        Stream<Carrier> direct =
                Stream.concat(own.stream(), linked.values().stream().map(Message.Carries::carrier));
        Stream<Carrier> relayed =
                validators.values().stream().map(Known::carrier).filter(this::isUncontradicted);
        return Stream.concat(direct, relayed)
                .filter(CarrierHandler::isOfTwoKeys)
                .filter(matches)
                .findFirst();
    }

    /** The keys with which this peer and its links would vote. */
    Stream<PublicKey> linkedValidators() {
        return Stream.concat(own.stream(), linked.values().stream().map(Message.Carries::carrier))
                .map(Carrier::validator);
    }

    /** A link says itself with which key it runs now, and a validator that a link carries runs nowhere else. */
    private boolean isUncontradicted(Carrier relayed) {
        return Stream.concat(own.stream(), linked.values().stream().map(Message.Carries::carrier))
                .noneMatch(direct -> direct.node().equals(relayed.node())
                        || direct.validator().equals(relayed.validator()));
    }
}
