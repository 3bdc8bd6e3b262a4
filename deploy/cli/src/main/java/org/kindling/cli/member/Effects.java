package org.kindling.cli.member;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.cli.member.invitation.KnownInvitation;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.peer.boundary.Forecast;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.membership.MemberRole;

/** What a decision or an invitation does, in sentences for an administrator. */
record Effects(Roster roster, Prediction prediction) {
    static final String UNPREDICTED = "warning: the peer is of an older version and cannot predict whether blocks still"
            + " become final; check yourself that more than two thirds of the validators run afterwards";

    static String noun(MemberRole role) {
        return switch (role) {
            case MEMBER -> "an ordinary member";
            case VALIDATOR -> "a validator";
            case ADMIN -> "an administrator";
            case VALIDATOR_ADMIN -> "a validator and administrator";
        };
    }

    /** @param isOwnPeer whether the decision concerns the peer that the command talks to */
    List<String> ofDecision(boolean isOwnPeer) {
        List<String> lines = new ArrayList<>(List.of(deed()));
        if (!prediction.isOfPeer()) {
            lines.add(UNPREDICTED);
        }
        if (prediction.changesValidators()) {
            lines.addAll(validators());
        }
        if (prediction.changesValidators() && prediction.isFinalityStalled()) {
            lines.add("warning: too few validators vote now, so no block becomes final, and this change takes effect"
                    + " only when enough of them are back");
        }
        if (prediction.isAwaited()) {
            lines.add(
                    "its peer is not linked to this one, lacks blocks or cannot vote; it counts as a validator from the moment at which that peer runs, has all blocks and can vote");
        }
        if (prediction.member().noticeDue().isPresent() && isAdmin(prediction.role())) {
            lines.add("this ends the notice that it has had");
        }
        if (isAdmin(prediction.before()) && !isAdmin(prediction.role())) {
            lines.add(endingInvitations());
        }
        if (prediction.role().isEmpty()) {
            openInvitation().ifPresent(lines::add);
            remainingCredit().ifPresent(lines::add);
            boolean isCarried = prediction
                    .presence()
                    .flatMap(MemberAnswer.Presence::carrier)
                    .isPresent();
            if (roster.isPrivate() && prediction.before().isPresent() && !isCarried) {
                lines.add(
                        "it can still find the addresses of members at trackers, until: kindling member renew-secret");
            }
            if (isOwnPeer && roster.isPrivate() && !prediction.keepsLinks()) {
                lines.add("this is the peer that the command talks to: once removed, it receives no more blocks");
            }
        }
        return lines;
    }

    private static boolean isAdmin(Optional<MemberRole> role) {
        return role.filter(known -> known.includes(MemberRole.ADMIN)).isPresent();
    }

    /** For an invitation of so many validators. */
    String ofInvitation(int uses) {
        int count = prediction.validators().size() - (prediction.isAwaited() ? 0 : 1) + uses;
        List<MemberAnswer> absent = prediction.absent().stream()
                .filter(entry -> !entry.key().equals(prediction.key()))
                .toList();
        return (uses == 1 ? "then " : "once all have joined, ") + quorum(count) + absences(absent);
    }

    private String deed() {
        PublicKey key = prediction.key();
        String label = roster.label(key);
        Optional<MemberRole> before = prediction.before();
        if (prediction.role().isPresent()) {
            String was = before.map(
                            role -> before.equals(prediction.role()) ? ", as before" : " instead of " + noun(role))
                    .orElse(prediction.sequence() > 0 ? " again" : "; the network does not know this key yet");
            return "this makes " + label + " " + noun(prediction.role().get()) + was;
        }
        if (before.isPresent()) {
            boolean isInLabel = roster.origin(key)
                    .filter(origin ->
                            Slug.of(origin).equals("founding-" + before.get().word()))
                    .isPresent();
            return "this removes " + label + (isInLabel ? "" : ", " + noun(before.get()));
        }
        int admitted = roster.admittedBy(key).size();
        return "this withdraws " + (roster.invitation(key).isPresent() ? "" : "any invitation with ") + label
                + (admitted == 0
                        ? "; it removes no member"
                        : "; it has admitted " + Count.of(admitted, "member") + ", and removes none");
    }

    private List<String> validators() {
        List<PublicKey> after = prediction.validators();
        if (after.isEmpty()) {
            return List.of("then no validator remains");
        }
        String quorum = "then " + quorum(after.size()) + absences(prediction.absent());
        boolean isAbsent =
                prediction.absent().stream().anyMatch(entry -> entry.key().equals(prediction.key()));
        if (after.contains(prediction.key()) || isAbsent) {
            return List.of(quorum);
        }
        PublicKey machine =
                prediction.presence().flatMap(MemberAnswer.Presence::carrier).orElse(prediction.key());
        return List.of(
                quorum,
                "the peer of " + roster.label(machine) + " must keep running until the change is final; until then"
                        + " 'kindling member list' shows that " + roster.shortKey(prediction.key()) + " still votes");
    }

    private static String quorum(int validators) {
        return Forecast.needed(validators) + " of " + Count.of(validators, "validator") + " must run";
    }

    private String absences(List<MemberAnswer> absent) {
        return absent.stream().map(entry -> "; " + absence(entry)).collect(Collectors.joining());
    }

    private String absence(MemberAnswer entry) {
        String label = roster.label(entry.key());
        if (!Roster.hasContact(entry, MemberAnswer.Contact.NOT_LINKED)) {
            return label + " is linked but does not vote";
        }
        return label
                + Roster.unseenFor(entry)
                        .map(age -> " has not been seen for " + Durations.approximate(age))
                        .orElse(" has never been seen by this peer");
    }

    private String endingInvitations() {
        String known = roster.dependingOn(prediction.key()).stream()
                .map(invitation -> roster.label(invitation.key()))
                .collect(Collectors.joining(", "));
        return "the invitations that need its approval admit no more members"
                + (known.isEmpty() ? "" : ", among them " + known) + "; members that have joined stay";
    }

    /** What the members of a withdrawn invitation have borrowed, and still can. */
    private Optional<String> remainingCredit() {
        long owed = 0;
        long unused = 0;
        for (PublicKey key : roster.admittedBy(prediction.key())) {
            MemberAnswer member = roster.entry(key).orElseThrow();
            long debt = Math.max(0, -People.net(member));
            owed += debt;
            unused = Math.min(
                    Amount.MAX_UNITS, unused + Math.max(0, member.creditLimit().orElse(0L) - debt));
        }
        return owed + unused == 0
                ? Optional.empty()
                : Optional.of("its members owe " + roster.unit().text(owed) + " and can borrow "
                        + roster.unit().text(unused) + " more"
                        + (unused == 0 ? "" : "; 'kindling credit set 0' ends the default credit"));
    }

    /** A warning if the invitation with which the member joined would admit it again under a new key. */
    Optional<String> openInvitation() {
        return roster.provenance(prediction.key())
                .invitation()
                .flatMap(roster::invitation)
                .filter(invitation -> roster.state(invitation) == KnownInvitation.State.OPEN)
                .map(invitation -> "its invitation still admits " + Count.of(roster.usesLeft(invitation), "more member")
                        + ", also this one with a new data directory; to withdraw it: kindling member revoke "
                        + roster.shortKey(invitation.key()) + " --admin-key FILE --data DIR");
    }
}
