package org.kindling.cli.member;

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
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.json.Answer;
import org.kindling.api.member.AccessRules;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.MembersAnswer;
import org.kindling.api.member.People;
import org.kindling.cli.member.invitation.InvitationRecords;
import org.kindling.cli.member.invitation.KnownInvitation;
import org.kindling.cli.member.invitation.KnownInvitation.State;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.SoFar;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.client.PeerClient;
import org.kindling.files.FileFailure;
import org.kindling.peer.core.chain.entry.PresentKeys;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.membership.MemberRole;

/** The members, invitations and waiting decisions of a network, as one peer and its data directory know them. */
public final class Roster {
    /** The digits of a key that are shown, and the fewest that name a member. */
    static final int SHORT_DIGITS = 8;

    private final NetworkAnswer network;
    private final Answer<MembersAnswer> answer;
    private final long height;
    private final StateView ledger;
    private final Map<PublicKey, MemberAnswer> entries = new LinkedHashMap<>();
    private final Map<PublicKey, KnownInvitation> invitations = new LinkedHashMap<>();

    Roster(
            NetworkAnswer network,
            Answer<MembersAnswer> answer,
            long height,
            List<KnownInvitation> recorded,
            StateView ledger) {
        this.network = network;
        this.answer = answer;
        this.height = height;
        this.ledger = new Preview(ledger);
        answer.value().members().forEach(entry -> entries.put(entry.key(), entry));
        recorded.forEach(invitation -> invitations.put(invitation.key(), invitation));
        answer.value()
                .invitations()
                .orElse(List.of())
                .forEach(used -> KnownInvitation.of(used).ifPresent(this::learn));
    }

    /** Fails in an open network. */
    public static Roster of(PeerOption peer, Printer printer) {
        return of(peer, printer, /* needsHistory= */ true);
    }

    /** As {@link #of}, or without invitations from below a snapshot, if the peer knows all names. */
    static Roster ofNames(PeerOption peer, Printer printer) {
        return of(peer, printer, /* needsHistory= */ false);
    }

    private static Roster of(PeerOption peer, Printer printer, boolean needsHistory) {
        NetworkAnswer network = AdminOption.requireMembers(peer);
        List<KnownInvitation> recorded = peer.directory()
                .map(InvitationRecords::in)
                .map(records -> read(records, printer))
                .orElse(List.of());
        return peer.query(client -> new Roster(
                network, members(client, needsHistory), client.head().height(), recorded, Club.stateOf(peer)));
    }

    private static Answer<MembersAnswer> members(PeerClient client, boolean needsHistory) throws IOException {
        if (needsHistory) {
            return client.answer(PeerRoutes.MEMBERS.at());
        }
        SoFar<Answer<MembersAnswer>> known = SoFar.members(client);
        if (known.missing().isPresent()) {
            throw known.missing().get();
        }
        return known.value();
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

    /** Adds an invitation, unless it is known with more approvals. */
    void learn(KnownInvitation invitation) {
        if (provenance(invitation.key()).invitation().equals(Optional.of(invitation.key()))) {
            // A kept account has the key of its invitation.
            return;
        }
        invitations.merge(
                invitation.key(), invitation, (known, other) -> approvals(known) > approvals(other) ? known : other);
    }

    /** Whether the peer tells used invitations, waiting decisions and contacts; an earlier release does not. */
    boolean isComplete() {
        return answer.value().invitations().isPresent();
    }

    Answer<MembersAnswer> answer() {
        return answer;
    }

    NetworkId network() {
        return network.id();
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

    Optional<MemberAnswer> entry(PublicKey key) {
        return Optional.ofNullable(entries.get(key));
    }

    /** Whether a key is not replaced, so that it can be appointed. */
    boolean lasts(PublicKey key) {
        return PresentKeys.lasts(ledger, key);
    }

    MemberAnswer.Provenance provenance(PublicKey key) {
        return entry(key).map(MemberAnswer::provenance).orElse(MemberAnswer.Provenance.NONE);
    }

    Optional<MemberAnswer.Origin> origin(PublicKey key) {
        return provenance(key).origin();
    }

    /** False if the peer is too old to tell. */
    static boolean hasContact(MemberAnswer entry, MemberAnswer.Contact contact) {
        return entry.presence()
                .filter(presence -> presence.contact() == contact)
                .isPresent();
    }

    /** The role in the ledger. */
    public Optional<MemberRole> role(PublicKey key) {
        return entry(key).flatMap(entry -> entry.role().role());
    }

    /** The name on the invitation with which it joined; may be empty. */
    String name(PublicKey key) {
        return MemberName.shown(provenance(key).name().orElse(""));
    }

    public People people() {
        return new People(network.name(), answer.value().members());
    }

    /** The present members that this name would be taken for. */
    List<PublicKey> namesakes(String name) {
        return members().stream()
                .filter(key -> role(key).isPresent() && MemberName.isSimilar(name(key), name))
                .toList();
    }

    /** The time since a key was last seen; empty if it never was. */
    static Optional<Duration> unseenFor(MemberAnswer entry) {
        return entry.presence()
                .flatMap(MemberAnswer.Presence::lastSeen)
                .map(time -> Duration.between(time, Instant.now()))
                .map(age -> age.isNegative() ? Duration.ZERO : age);
    }

    Unit unit() {
        return network.amounts();
    }

    boolean isPrivate() {
        return answer.value().rules().access() == AccessRules.Access.PRIVATE;
    }

    String address(PublicKey key) {
        return Address.of(key).text(network.addressPrefix());
    }

    /** The first digits of a key, enough to tell it from all others; all digits of a key that is not known. */
    public String shortKey(PublicKey key) {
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
    public String label(PublicKey key) {
        if (invitations.containsKey(key) || isWithdrawn(key) && role(key).isEmpty()) {
            String name = invitation(key).map(KnownInvitation::name).orElse("");
            return "the invitation " + (name.isEmpty() ? shortKey(key) : "for " + name + " (" + shortKey(key) + ")");
        }
        if (!name(key).isEmpty()) {
            return name(key) + " (" + shortKey(key) + ")";
        }
        return switch (origin(key).orElse(MemberAnswer.Origin.UNKNOWN)) {
            case FOUNDING_ADMIN -> "the founding administrator " + shortKey(key);
            case FOUNDING_VALIDATOR -> "the founding validator " + shortKey(key);
            case INVITATION, PROMOTION, FORK, UNKNOWN ->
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
    record Waiting(Hash id, PublicKey member, Optional<MemberRole> role, String encoded) {}

    /** Those about one key are in the order in which they take effect. */
    List<Waiting> waiting() {
        return answer.value().waiting().orElse(List.of()).stream()
                .sorted(Comparator.comparingLong(MembersAnswer.Waiting::sequence))
                .map(decision -> new Waiting(
                        decision.id(),
                        decision.change().member(),
                        decision.change().role().role(),
                        decision.decision()))
                .toList();
    }

    // ------------------------------------------------------------------ invitations

    public Collection<KnownInvitation> invitations() {
        return invitations.values();
    }

    public Optional<KnownInvitation> invitation(PublicKey key) {
        return Optional.ofNullable(invitations.get(key));
    }

    /** The present and former members that an invitation has admitted. */
    public List<PublicKey> admittedBy(PublicKey invitation) {
        return entries.keySet().stream()
                .filter(key -> provenance(key).invitation().equals(Optional.of(invitation)))
                .toList();
    }

    int usesLeft(KnownInvitation invitation) {
        return invitation.uses() - admittedBy(invitation.key()).size();
    }

    /** The people who are invited by name and have not joined, also if their invitation has expired. */
    public List<String> invitedNames() {
        return invitations.values().stream()
                .filter(each -> each.uses() == 1 && (state(each).isPending() || state(each) == State.EXPIRED))
                .map(KnownInvitation::name)
                .filter(name -> People.isPersonal(name) && people().called(name).isEmpty())
                .distinct()
                .toList();
    }

    /** How many members the known invitations still admit. */
    public long openPlaces() {
        return invitations.values().stream()
                .filter(invitation -> state(invitation) == State.OPEN)
                .mapToLong(this::usesLeft)
                .sum();
    }

    /** Names the invitations that have most of the {@link #openPlaces}. */
    public String openInvitations() {
        List<String> open = invitations.values().stream()
                .filter(each -> state(each) == State.OPEN)
                .sorted(Comparator.comparingLong(this::usesLeft).reversed())
                .map(each -> usesLeft(each) + " by "
                        + (each.name().equals(People.FOUNDER)
                                ? "the invitation for the founders' computers (" + shortKey(each.key()) + ")"
                                : label(each.key())))
                .toList();
        return String.join(", ", open.stream().limit(3).toList()) + (open.size() > 3 ? ", and others" : "");
    }

    /** The time until it expires, if a block is made in every interval. */
    Duration timeLeft(KnownInvitation invitation) {
        if (invitation.expiry().isPresent()) {
            return Duration.ofMillis(Math.max(0, invitation.lastHeight() - System.currentTimeMillis()));
        }
        long blocks = Math.max(0, invitation.lastHeight() - height);
        return Duration.ofMillis(network.blockIntervalMillis().orElse(0L)).multipliedBy(blocks);
    }

    public State state(KnownInvitation invitation) {
        if (isWithdrawn(invitation.key())) {
            return State.WITHDRAWN;
        }
        if (usesLeft(invitation) <= 0) {
            return State.USED_UP;
        }
        if (invitation.expiry().map(Instant.now()::isAfter).orElse(height >= invitation.lastHeight())) {
            return State.EXPIRED;
        }
        return isApproved(invitation, ledger) ? State.OPEN : State.APPROVALS_MISSING;
    }

    private boolean isApproved(KnownInvitation invitation, StateView state) {
        return admins(invitation).filter(key -> !state.isReplaced(key)).count() >= needed(invitation)
                && (!invitation.role().includes(MemberRole.VALIDATOR)
                        || TreasuryGuard.missingForValidator(state, needed(invitation), invitation.approvedBy()) == 0);
    }

    /** Names the open invitations that lack approvals after a change of the rules or of the treasury's signers. */
    public static void warnOfInvitations(StateView after, PeerOption peer, Printer printer) {
        if (after.hasKeyChanges()) {
            Roster roster = ofNames(peer, printer);
            roster.invitations().stream()
                    .filter(each -> roster.state(each) == State.OPEN && !roster.isApproved(each, after))
                    .forEach(each -> printer.message("warning: " + roster.label(each.key())
                            + " then lacks approvals; let its holder join first, or afterwards send the result of:"
                            + " kindling invite approve CAPSULE --admin-key FILE"));
        }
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
        return admins(invitation).count();
    }

    private Stream<PublicKey> admins(KnownInvitation invitation) {
        return invitation.approvedBy().stream()
                .filter(key -> role(key)
                        .filter(role -> role.includes(MemberRole.ADMIN))
                        .isPresent());
    }

    private int needed(KnownInvitation invitation) {
        return needed(invitation.role() != MemberRole.MEMBER);
    }

    /** @param isCritical whether an administrator or a validator is concerned */
    int needed(boolean isCritical) {
        return isCritical ? answer.value().rules().adminsNeeded() : 1;
    }

    public boolean isWithdrawn(PublicKey key) {
        return entry(key).filter(MemberAnswer::withdrawn).isPresent();
    }
}
