package org.kindling.cli.member;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.kindling.api.PeerRoutes;
import org.kindling.api.json.Answer;
import org.kindling.api.link.KnownPeersAnswer.KnownPeer;
import org.kindling.api.member.ForecastAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.RoleName;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.peer.boundary.Forecast.Objection;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.membership.MemberRole;

/**
 * What a peer expects of one decision.
 *
 * @param role empty for a removal
 * @param answer the answer of {@code /v1/members/KEY/forecast}
 * @param isOfPeer false if the peer is too old for that route, so that only the status of the key is known
 */
record Prediction(PublicKey key, Optional<MemberRole> role, Answer<ForecastAnswer> answer, boolean isOfPeer) {
    /** Enough to dial the peer of a new validator and to hear its state. */
    private static final Duration CONTACT_TIMEOUT = Duration.ofSeconds(10);

    /** Empty if the peer is too old to predict. */
    static Optional<Prediction> ask(PeerOption peer, PublicKey key, Optional<MemberRole> role) {
        return peer.query(client ->
                        client.findAnswer(PeerRoutes.FORECAST.at(key.hex()).with("role", Slug.of(RoleName.of(role)))))
                .map(answer -> new Prediction(key, role, answer, true));
    }

    /** Gives the peer of a new validator the chance to show that it runs: members are not linked to all others. */
    static Prediction afterContact(PeerOption peer, PublicKey key, Optional<MemberRole> role) {
        Prediction first = ask(peer, key, role).orElseGet(() -> ofStatus(peer, key, role));
        Optional<String> endpoint = first.presence().flatMap(MemberAnswer.Presence::endpoint);
        if (first.is(Objection.NOT_LINKED) && endpoint.isPresent()) {
            return first.afterDial(peer, endpoint.get());
        }
        return first.is(Objection.NOT_SYNCED) ? first.onceReady(peer, () -> false) : first;
    }

    private static Prediction ofStatus(PeerOption peer, PublicKey key, Optional<MemberRole> role) {
        MemberAnswer status = peer.answer(PeerRoutes.MEMBER.at(key.hex())).value();
        boolean isNoChange = status.role().role().equals(role) && (role.isPresent() || status.changes() > 0);
        Objection objection = role.isEmpty() ? Objection.ALREADY_REMOVED : Objection.SAME_ROLE;
        ForecastAnswer forecast = new ForecastAnswer(
                status,
                RoleName.of(role),
                status.role(),
                status.changes(),
                /* changesValidators= */ false,
                /* validators= */ List.of(),
                /* needed= */ 0,
                /* absent= */ List.of(),
                /* finalityStalled= */ false,
                isNoChange ? Optional.of(objection.slug()) : Optional.empty(),
                /* canBeForced= */ Optional.empty(),
                /* awaited= */ Optional.empty(),
                /* needsNotice= */ Optional.empty());
        return new Prediction(key, role, Answer.of(forecast), false);
    }

    private Prediction afterDial(PeerOption peer, String endpoint) {
        Optional<KnownPeer> before = known(peer, endpoint);
        try {
            peer.client().addPeer(endpoint);
        } catch (IOException | CommandFailed bannedOrWithoutToken) {
            return this;
        }
        try {
            return onceReady(peer, () -> failures(known(peer, endpoint)) > failures(before));
        } finally {
            if (before.filter(KnownPeer::manual).isEmpty()) {
                forget(peer, endpoint);
            }
        }
    }

    private static void forget(PeerOption peer, String endpoint) {
        try {
            peer.client().removePeer(endpoint);
        } catch (IOException e) {
            throw peer.failure(e);
        }
    }

    private static int failures(Optional<KnownPeer> known) {
        return known.map(KnownPeer::failures).orElse(0);
    }

    /** Peers that are always dialled come first in the list, so it has them all. */
    private static Optional<KnownPeer> known(PeerOption peer, String endpoint) {
        return peer.answer(PeerRoutes.KNOWN_PEERS.at().with("count", 100)).value().peers().stream()
                .filter(known -> known.endpoint().equals(endpoint))
                .findFirst();
    }

    private Prediction onceReady(PeerOption peer, BooleanSupplier hasDialFailed) {
        return WaitOption.within(
                        CONTACT_TIMEOUT,
                        () -> ask(peer, key, role)
                                .filter(now -> now.is(Objection.NOT_LINKED)
                                        ? hasDialFailed.getAsBoolean()
                                        : !now.is(Objection.NOT_SYNCED)))
                .or(() -> ask(peer, key, role))
                .orElse(this);
    }

    MemberAnswer member() {
        return answer.value().member();
    }

    Optional<MemberAnswer.Presence> presence() {
        return member().presence();
    }

    /** The role after the waiting decisions. */
    Optional<MemberRole> before() {
        return answer.value().before().role();
    }

    long sequence() {
        return answer.value().sequence();
    }

    /** Whether the ledger has never heard of the key. */
    boolean isNewKey() {
        return before().isEmpty() && sequence() == 0 && member().admitted() == 0;
    }

    /** Whether it concerns an administrator or a validator, so that several administrators may have to approve. */
    boolean isCritical() {
        return Stream.of(role, before(), member().role().role())
                .flatMap(Optional::stream)
                .anyMatch(concerned -> concerned != MemberRole.MEMBER);
    }

    /** Whether the key keeps its links beyond the block with its removal, because a validator needs them. */
    boolean keepsLinks() {
        return presence().filter(MemberAnswer.Presence::countsAsValidator).isPresent()
                || is(Objection.CARRIES_VALIDATOR);
    }

    /** Whether an earlier decision has ended its appointment in the same way, and its votes are still needed. */
    boolean isStillLeaving() {
        return (is(Objection.ALREADY_REMOVED) || is(Objection.SAME_ROLE))
                && role.filter(next -> next.includes(MemberRole.VALIDATOR)).isEmpty()
                && presence().filter(MemberAnswer.Presence::countsAsValidator).isPresent();
    }

    /** The name of the objection in the API; a later peer may have more than {@link Objection}. */
    Optional<String> objection() {
        return answer.value().objection();
    }

    boolean is(Objection objection) {
        return objection().equals(Optional.of(objection.slug()));
    }

    boolean canBeForced() {
        return answer.value().canBeForced().orElse(false);
    }

    /** Whether it appoints a validator that counts only once its peer runs. */
    boolean isAwaited() {
        return answer.value().awaited().isPresent();
    }

    /** Whether other administrators can only give this one notice at present. */
    boolean needsNotice() {
        return answer.value().needsNotice().isPresent();
    }

    boolean changesValidators() {
        return answer.value().changesValidators();
    }

    boolean isFinalityStalled() {
        return answer.value().finalityStalled();
    }

    /** The validators afterwards. */
    List<PublicKey> validators() {
        return answer.value().validators();
    }

    /** The present and future validators that do not run. */
    List<MemberAnswer> absent() {
        return answer.value().absent();
    }
}
