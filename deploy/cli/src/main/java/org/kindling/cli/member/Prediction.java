package org.kindling.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.TokenOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.peer.boundary.Forecast.Objection;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.membership.MemberRole;

/**
 * What a peer expects of one decision.
 *
 * @param role empty for a removal
 * @param json the answer of {@code /v1/members/KEY/forecast}
 * @param isOfPeer false if the peer is too old for that route, so that only the status of the key is known
 */
record Prediction(PublicKey key, Optional<MemberRole> role, ObjectNode json, boolean isOfPeer) {
    /** Enough to dial the peer of a new validator and to hear its state. */
    private static final Duration CONTACT_TIMEOUT = Duration.ofSeconds(10);

    /** Empty if the peer is too old to predict. */
    static Optional<Prediction> ask(PeerOption peer, PublicKey key, Optional<MemberRole> role) {
        String path = "/v1/members/" + key.hex() + "/forecast?role="
                + role.map(MemberRole::word).orElse("none");
        return peer.ask(client -> client.find(path)).map(json -> new Prediction(key, role, (ObjectNode) json, true));
    }

    /** Gives the peer of a new validator the chance to show that it runs: members are not linked to all others. */
    static Prediction afterContact(PeerOption peer, TokenOption token, PublicKey key, Optional<MemberRole> role) {
        Prediction first = ask(peer, key, role).orElseGet(() -> ofStatus(peer, key, role));
        if (first.is(Objection.NOT_LINKED) && first.member().has("endpoint")) {
            return first.afterDial(peer, token, first.member().path("endpoint").asText());
        }
        return first.is(Objection.NOT_SYNCED) ? first.onceReady(peer, () -> false) : first;
    }

    private static Prediction ofStatus(PeerOption peer, PublicKey key, Optional<MemberRole> role) {
        JsonNode status = peer.ask(client -> client.read("/v1/members/" + key.hex()));
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("before", status.path("role").asText())
                .put("sequence", status.path("changes").asLong())
                .set("member", status);
        Prediction prediction = new Prediction(key, role, json, false);
        if (prediction.before().equals(role) && (role.isPresent() || prediction.sequence() > 0)) {
            json.put("objection", (role.isEmpty() ? Objection.ALREADY_REMOVED : Objection.SAME_ROLE).slug());
        }
        return prediction;
    }

    private Prediction afterDial(PeerOption peer, TokenOption token, String endpoint) {
        JsonNode before = known(peer, endpoint);
        Map<String, String> body = Map.of("endpoint", endpoint);
        try {
            peer.change(token, client -> client.instruct("befriend", body));
        } catch (CommandFailed bannedOrWithoutToken) {
            return this;
        }
        try {
            return onceReady(
                    peer,
                    () -> known(peer, endpoint).path("failures").asInt()
                            > before.path("failures").asInt());
        } finally {
            if (!before.path("manual").asBoolean()) {
                peer.change(token, client -> client.instruct("unfriend", body));
            }
        }
    }

    /** Peers that are always dialled come first in the list, so it has them all. */
    private static JsonNode known(PeerOption peer, String endpoint) {
        for (JsonNode known :
                peer.ask(client -> client.read("/v1/peers/known?count=100")).path("peers")) {
            if (known.path("endpoint").asText().equals(endpoint)) {
                return known;
            }
        }
        return MissingNode.getInstance();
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

    JsonNode member() {
        return json.path("member");
    }

    /** The role after the waiting decisions. */
    Optional<MemberRole> before() {
        return RoleConverter.of(json.path("before").asText());
    }

    long sequence() {
        return json.path("sequence").asLong();
    }

    /** Whether the ledger has never heard of the key. */
    boolean isNewKey() {
        return before().isEmpty()
                && sequence() == 0
                && member().path("admitted").asLong() == 0;
    }

    /** Whether it concerns an administrator or a validator, so that several administrators may have to approve. */
    boolean isCritical() {
        return Stream.of(role, before(), RoleConverter.of(member().path("role").asText()))
                .flatMap(Optional::stream)
                .anyMatch(concerned -> concerned != MemberRole.MEMBER);
    }

    /** Whether the key keeps its links beyond the block with its removal, because a validator needs them. */
    boolean keepsLinks() {
        return member().path("countsAsValidator").asBoolean() || is(Objection.CARRIES_VALIDATOR);
    }

    /** The name of the objection in the API; a later peer may have more than {@link Objection}. */
    Optional<String> objection() {
        return Optional.ofNullable(json.path("objection").textValue());
    }

    boolean is(Objection objection) {
        return objection().equals(Optional.of(objection.slug()));
    }

    boolean canBeForced() {
        return json.path("canBeForced").asBoolean();
    }

    boolean changesValidators() {
        return json.path("changesValidators").asBoolean();
    }

    boolean isFinalityStalled() {
        return json.path("finalityStalled").asBoolean();
    }

    /** The validators afterwards. */
    List<PublicKey> validators() {
        List<PublicKey> keys = new ArrayList<>();
        json.path("validators").forEach(validator -> keys.add(Roster.key(validator)));
        return keys;
    }

    /** The present and future validators that do not run, as elements of {@code /v1/members}. */
    List<JsonNode> absent() {
        List<JsonNode> absent = new ArrayList<>();
        json.path("absent").forEach(absent::add);
        return absent;
    }
}
