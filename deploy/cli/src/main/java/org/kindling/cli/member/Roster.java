package org.kindling.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.kindling.cli.member.KnownInvitation.State;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.files.FileFailure;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.membership.MemberRole;

/** The members, invitations and waiting decisions of a network, as one peer and its data directory know them. */
final class Roster {
    /** The digits of a key that are shown, and the fewest that name a member. */
    static final int SHORT_DIGITS = 8;

    private final JsonNode network;
    private final JsonNode answer;
    private final long height;
    private final Map<PublicKey, JsonNode> entries = new LinkedHashMap<>();
    private final Map<PublicKey, KnownInvitation> invitations = new LinkedHashMap<>();

    /**
     * @param network the answer of {@code /v1/network}
     * @param answer the answer of {@code /v1/members}
     */
    Roster(JsonNode network, JsonNode answer, long height, List<KnownInvitation> recorded) {
        this.network = network;
        this.answer = answer;
        this.height = height;
        answer.path("members").forEach(entry -> entries.put(key(entry.path("key")), entry));
        recorded.forEach(invitation -> invitations.put(invitation.key(), invitation));
        answer.path("invitations").forEach(used -> KnownInvitation.of(used).ifPresent(this::learn));
    }

    /** Fails in an open network. */
    static Roster of(PeerOption peer, Printer printer) {
        AdminOption.requireMembers(peer);
        List<KnownInvitation> recorded = peer.folder()
                .map(InvitationRecords::in)
                .map(records -> read(records, printer))
                .orElse(List.of());
        return peer.ask(client -> new Roster(
                client.read("/v1/network"),
                client.read("/v1/members"),
                client.read("/v1/head").path("height").asLong(),
                recorded));
    }

    private static List<KnownInvitation> read(InvitationRecords records, Printer printer) {
        try {
            return records.read();
        } catch (IOException e) {
            printer.message("warning: unused invitations are not known, because '" + records.file()
                    + "' cannot be read: " + FileFailure.reason(e));
            return List.of();
        }
    }

    static PublicKey key(JsonNode hex) {
        return PublicKey.fromHex(hex.asText());
    }

    /** Adds an invitation, unless it is known with more approvals. */
    void learn(KnownInvitation invitation) {
        invitations.merge(
                invitation.key(), invitation, (known, other) -> approvals(known) > approvals(other) ? known : other);
    }

    /** Whether the peer tells used invitations, waiting decisions and contacts; an earlier release does not. */
    boolean isComplete() {
        return answer.has("invitations");
    }

    JsonNode answer() {
        return answer;
    }

    NetworkId network() {
        return new NetworkId(Hash.fromHex(network.path("id").asText()));
    }

    /** @param what such as {@code invitation} */
    void requireSameNetwork(NetworkId other, String what) {
        if (!other.equals(network())) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "this " + what
                                    + " is for another network; nothing was changed; name a peer of that network")
                    .because("other-network");
        }
    }

    // ------------------------------------------------------------------ members

    /** Present and former members, then keys that a waiting decision makes members. */
    List<PublicKey> members() {
        Stream<PublicKey> listed =
                entries.keySet().stream().filter(key -> role(key).isPresent() || !isWithdrawn(key));
        Stream<PublicKey> coming = waiting().stream()
                .filter(decision -> decision.role().isPresent())
                .map(Waiting::member);
        return Stream.concat(listed, coming).distinct().toList();
    }

    /** The element of {@code members}; a missing node if there is none. */
    JsonNode entry(PublicKey key) {
        return entries.getOrDefault(key, MissingNode.getInstance());
    }

    /** The role in the ledger. */
    Optional<MemberRole> role(PublicKey key) {
        return RoleConverter.of(entry(key).path("role").asText());
    }

    /** The name on the invitation with which it joined; may be empty. */
    String name(PublicKey key) {
        return MemberName.shown(entry(key).path("name").asText());
    }

    /** The time since a key was last seen; empty if it never was. */
    static Optional<Duration> unseenFor(JsonNode entry) {
        return Optional.ofNullable(entry.path("lastSeen").textValue())
                .map(time -> Duration.between(Instant.parse(time), Instant.now()))
                .map(age -> age.isNegative() ? Duration.ZERO : age);
    }

    boolean isPrivate() {
        return network.path("membership").path("access").asText().equals("private");
    }

    String address(PublicKey key) {
        return Address.of(key).text(network.path("addressPrefix").asText());
    }

    /** The first digits of a key, enough to tell it from all others; all digits of a key that is not known. */
    String shortKey(PublicKey key) {
        String hex = key.hex();
        if (!entries.containsKey(key) && !invitations.containsKey(key)) {
            return hex;
        }
        int digits = Stream.concat(entries.keySet().stream(), invitations.keySet().stream())
                .filter(other -> !other.equals(key))
                .mapToInt(other -> 2 + 2 * Arrays.mismatch(other.toArray(), key.toArray()))
                .reduce(SHORT_DIGITS, Math::max);
        return hex.substring(0, digits);
    }

    /** A member or an invitation in a sentence: {@code Anna (1f0c22ab)}. */
    String label(PublicKey key) {
        if (invitations.containsKey(key) || isWithdrawn(key) && role(key).isEmpty()) {
            String name = invitation(key).map(KnownInvitation::name).orElse("");
            return "the invitation " + (name.isEmpty() ? shortKey(key) : "for " + name + " (" + shortKey(key) + ")");
        }
        if (!name(key).isEmpty()) {
            return name(key) + " (" + shortKey(key) + ")";
        }
        return switch (entry(key).path("origin").asText()) {
            case "founding-admin" -> "the founding administrator " + shortKey(key);
            case "founding-validator" -> "the founding validator " + shortKey(key);
            default ->
                "the key "
                        + (entries.containsKey(key) ? shortKey(key) : key.hex().substring(0, SHORT_DIGITS));
        };
    }

    /**
     * A decision that is in no block yet.
     *
     * @param id of its transaction
     * @param encoded the decision in Base64
     */
    record Waiting(String id, PublicKey member, Optional<MemberRole> role, String encoded) {}

    /** Those about one key are in the order in which they take effect. */
    List<Waiting> waiting() {
        return StreamSupport.stream(answer.path("waiting").spliterator(), false)
                .sorted(Comparator.comparingLong(
                        decision -> decision.path("sequence").asLong()))
                .map(decision -> new Waiting(
                        decision.path("id").asText(),
                        key(decision.path("member")),
                        RoleConverter.of(decision.path("role").asText()),
                        decision.path("decision").asText()))
                .toList();
    }

    // ------------------------------------------------------------------ invitations

    Collection<KnownInvitation> invitations() {
        return invitations.values();
    }

    Optional<KnownInvitation> invitation(PublicKey key) {
        return Optional.ofNullable(invitations.get(key));
    }

    /** The present and former members that an invitation has admitted. */
    List<PublicKey> admittedBy(PublicKey invitation) {
        return entries.keySet().stream()
                .filter(key -> entry(key).path("invitation").asText().equals(invitation.hex()))
                .toList();
    }

    int usesLeft(KnownInvitation invitation) {
        return invitation.uses() - admittedBy(invitation.key()).size();
    }

    /** The time until it expires, if a block is made in every interval. */
    Duration timeLeft(KnownInvitation invitation) {
        long blocks = Math.max(0, invitation.lastHeight() - height);
        return Duration.ofMillis(network.path("blockIntervalMillis").asLong()).multipliedBy(blocks);
    }

    State state(KnownInvitation invitation) {
        if (isWithdrawn(invitation.key())) {
            return State.WITHDRAWN;
        }
        if (usesLeft(invitation) <= 0) {
            return State.USED_UP;
        }
        if (height >= invitation.lastHeight()) {
            return State.EXPIRED;
        }
        return approvals(invitation) < needed(invitation) ? State.APPROVALS_MISSING : State.OPEN;
    }

    /** The open invitations that lack an approval once this key is no administrator. */
    List<KnownInvitation> dependingOn(PublicKey admin) {
        return invitations.values().stream()
                .filter(invitation -> state(invitation) == State.OPEN
                        && invitation.approvedBy().contains(admin)
                        && approvals(invitation) == needed(invitation))
                .toList();
    }

    private long approvals(KnownInvitation invitation) {
        return invitation.approvedBy().stream()
                .filter(key -> role(key).equals(Optional.of(MemberRole.ADMIN)))
                .count();
    }

    private int needed(KnownInvitation invitation) {
        return needed(invitation.role() != MemberRole.MEMBER);
    }

    /** @param isCritical whether an administrator or a validator is concerned */
    int needed(boolean isCritical) {
        return isCritical ? network.path("membership").path("adminsNeeded").asInt() : 1;
    }

    boolean isWithdrawn(PublicKey key) {
        return entry(key).path("withdrawn").asBoolean();
    }
}
