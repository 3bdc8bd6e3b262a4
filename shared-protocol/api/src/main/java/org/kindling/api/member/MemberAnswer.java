package org.kindling.api.member;

import java.time.Instant;
import java.util.Optional;
import org.kindling.api.json.JsonInline;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NodeId;

/**
 * What the ledger and the peer know about the key of a member or of an invitation.
 *
 * @param address of its account; absent from earlier peers
 * @param changes how often administrators have changed its role
 * @param admitted of an invitation: how many members it has admitted
 * @param withdrawn whether it is a withdrawn invitation
 * @param presence absent in an open network, and from earlier peers
 * @param provenance only in the list of members
 * @param awaited true for a validator that does not count before its first sign of life; otherwise absent
 * @param noticeDue of an administrator that has had notice: from when on others can remove it
 * @param freeBytes what it may still write today without a fee; absent if there is no quota
 * @param machine only in the list of members: true for a key that is {@linkplain People#isMachine no payee}; otherwise
 *     absent
 * @param debt what it owes, while its balance is 0; otherwise absent
 * @param creditLimit what it may owe; absent if that is nothing
 * @param treasury true for the first key of the club's account; otherwise absent
 */
public record MemberAnswer(
        PublicKey key,
        NodeId node,
        Optional<String> address,
        RoleName role,
        long changes,
        long admitted,
        boolean withdrawn,
        @JsonInline Optional<Presence> presence,
        @JsonInline Provenance provenance,
        Optional<Boolean> awaited,
        Optional<Instant> noticeDue,
        Optional<Long> freeBytes,
        Optional<Long> balance,
        Optional<Boolean> machine,
        Optional<Long> debt,
        Optional<Long> creditLimit,
        Optional<Boolean> treasury) {
    /** Without the mark of a machine, and without books. */
    public MemberAnswer(
            PublicKey key,
            NodeId node,
            Optional<String> address,
            RoleName role,
            long changes,
            long admitted,
            boolean withdrawn,
            Optional<Presence> presence,
            Provenance provenance,
            Optional<Boolean> awaited,
            Optional<Instant> noticeDue,
            Optional<Long> freeBytes,
            Optional<Long> balance) {
        this(
                key,
                node,
                address,
                role,
                changes,
                admitted,
                withdrawn,
                presence,
                provenance,
                awaited,
                noticeDue,
                freeBytes,
                balance,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * Whether the peer of a key runs, as far as the answering peer can tell.
     *
     * @param countsAsValidator whether the ledger counts its turns or votes, or soon will
     * @param voting whether it has voted for one of the latest checkpoints
     * @param carrier node key of the peer that runs with this key as {@code --validator}
     * @param carries the key with which the peer of this node key runs as {@code --validator}
     * @param endpoint where its peer may be dialled
     * @param lastSeen the latest link, vote or peer record
     */
    public record Presence(
            boolean countsAsValidator,
            Contact contact,
            boolean voting,
            Optional<PublicKey> carrier,
            Optional<PublicKey> carries,
            Optional<String> endpoint,
            Optional<Instant> lastSeen) {}

    /** How a peer is linked to the answering one, which counts as linked to itself. */
    public enum Contact {
        NOT_LINKED,
        SYNCING,
        SYNCED,
        /** A value of a later release. */
        UNKNOWN
    }

    /**
     * How and when a key first became a member.
     *
     * @param name on its invitation
     */
    public record Provenance(
            Optional<Origin> origin,
            Optional<String> name,
            Optional<PublicKey> invitation,
            Optional<Instant> joined,
            Optional<Hash> namedIn) {
        public static final Provenance NONE = new Provenance(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        /** With a name whose transaction is not known. */
        public Provenance named(String other) {
            return new Provenance(origin, Optional.of(other), invitation, joined, Optional.empty());
        }

        /** With the name that a transaction gave. */
        public Provenance named(String other, Hash transaction) {
            return new Provenance(origin, Optional.of(other), invitation, joined, Optional.of(transaction));
        }
    }

    /** How a key first became a member. */
    public enum Origin {
        FOUNDING_ADMIN,
        FOUNDING_VALIDATOR,
        INVITATION,
        PROMOTION,
        /** It was a member of the network from which this one was forked. */
        FORK,
        /** A value of a later release. */
        UNKNOWN
    }

    /** Without what this peer has observed of the member's machine. */
    public MemberAnswer withoutPresence() {
        return with(Optional.empty(), machine);
    }

    /** Marked as the key of a computer or a spare key. */
    public MemberAnswer asMachine() {
        return with(presence, Optional.of(true));
    }

    /** Without what it owns, owes, may owe and has written. */
    public MemberAnswer withoutAmounts() {
        Optional<Long> none = Optional.empty();
        return new MemberAnswer(
                key,
                node,
                address,
                role,
                changes,
                admitted,
                withdrawn,
                presence,
                provenance,
                awaited,
                noticeDue,
                none,
                none,
                machine,
                none,
                none,
                treasury);
    }

    private MemberAnswer with(Optional<Presence> otherPresence, Optional<Boolean> isMachine) {
        return new MemberAnswer(
                key,
                node,
                address,
                role,
                changes,
                admitted,
                withdrawn,
                otherPresence,
                provenance,
                awaited,
                noticeDue,
                freeBytes,
                balance,
                isMachine,
                debt,
                creditLimit,
                treasury);
    }
}
