package org.kindling.cli.list;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.cli.list.MemberList.Person;
import org.kindling.cli.member.Roster;
import org.kindling.cli.member.invitation.KnownInvitation;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;

/**
 * The invitations that one administrator gives to the names of lists.
 *
 * <p>Rationale: the key of each follows from the administrator's secret and the name. So a sheet can be written again
 * on any machine, no secret is stored, and the ledger admits one member for all copies of a code.
 */
final class ListedInvitations {
    private static final byte[] TAG = "kindling-listed-invitation-1".getBytes(StandardCharsets.US_ASCII);

    private final Roster roster;
    private final NetworkId network;
    private final KeyPair admin;
    private final Map<String, List<MemberAnswer>> members;
    private final Map<String, List<KnownInvitation>> invitations;

    ListedInvitations(Roster roster, NetworkId network, KeyPair admin) {
        this.roster = roster;
        this.network = network;
        this.admin = admin;
        this.members = roster.people().members().stream()
                .collect(Collectors.groupingBy(member -> MemberList.identity(People.name(member))));
        this.invitations = roster.invitations().stream()
                .collect(Collectors.groupingBy(invitation -> MemberList.identity(invitation.name())));
    }

    KeyPair key(String name) {
        Hash person = Hash.sha256(MemberList.identity(name).getBytes(StandardCharsets.UTF_8));
        return KeyPair.fromSeed(
                Hash.sha256(TAG, admin.seed().toArray(), network.hash().toArray(), person.toArray())
                        .bytes());
    }

    static boolean isOnSheet(Person person) {
        return List.of(RowState.NEW, RowState.RENEWED, RowState.INVITED_BEFORE).contains(person.state());
    }

    /** The row with what the ledger and the data directory know of its name. */
    Person compared(Person person) {
        PublicKey own = key(person.name()).publicKey();
        String identity = MemberList.identity(person.name());
        List<PublicKey> joined = Stream.concat(
                        members.getOrDefault(identity, List.of()).stream().map(MemberAnswer::key),
                        roster.admittedBy(own).stream())
                .toList();
        Optional<PublicKey> present =
                joined.stream().filter(key -> roster.role(key).isPresent()).findFirst();
        if (present.isPresent()) {
            return person.as(RowState.MEMBER, roster.label(present.get()));
        }
        Optional<KnownInvitation> other = invitations.getOrDefault(identity, List.of()).stream()
                .filter(each -> !each.key().equals(own))
                .filter(each -> roster.state(each) == KnownInvitation.State.OPEN)
                .findFirst();
        if (other.isPresent()) {
            return person.as(
                    RowState.SKIPPED,
                    "has another open invitation; 'kindling member revoke "
                            + roster.shortKey(other.get().key()) + "' withdraws it");
        }
        if (!joined.isEmpty()) {
            return person.as(RowState.SKIPPED, "was removed; 'kindling member promote' admits it again");
        }
        if (roster.isWithdrawn(own)) {
            return person.as(RowState.SKIPPED, "its code was withdrawn; 'kindling invite create' makes a new one");
        }
        return roster.invitation(own)
                .map(known -> roster.state(known) == KnownInvitation.State.EXPIRED
                        ? person.as(RowState.RENEWED, "its code has expired")
                        : person.as(RowState.INVITED_BEFORE, ""))
                .orElse(person);
    }
}
