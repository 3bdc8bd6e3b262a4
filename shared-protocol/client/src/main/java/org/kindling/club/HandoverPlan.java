package org.kindling.club;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;

/**
 * The steps that are left until a successor has the place of one signer of the treasury, in their order. Roles are no
 * payloads yet, because administrators must approve them.
 *
 * @param promotion the new role of the successor's present key
 * @param change of the treasury's signers, with all objections
 * @param demotion the new role of the leaving key
 */
public record HandoverPlan(Optional<MemberRole> promotion, Plan<Finding> change, Optional<MemberRole> demotion) {

    public enum Reason {
        /** The successor is no person among the present members. */
        NO_PERSON,
        /** The successor has several keys, or the leaving one. */
        NO_OWN_KEY,
        /** The leaving key does not sign for the treasury. */
        NO_SIGNER,
        /** The successor signs already, and fewer keys than needed would remain. */
        TOO_FEW_SIGNERS,
        /** A future signer is no member's present key, so the successor may hold two. */
        FOREIGN_SIGNER,
        /** The successor gets no role: its present key is that of another member. */
        KEY_REPLACED,
        /** The leaving key is still needed as an administrator. */
        STAYS_ADMIN,
        /** A further administrator can recover the treasury. */
        OTHER_ADMIN
    }

    public record Finding(Reason reason, PublicKey key, boolean refuses) implements Objection {}

    /** For a club that has a treasury. */
    public static HandoverPlan of(ClubView club, PublicKey leaving, PublicKey successor) {
        if (!club.personKeys().contains(successor)) {
            return refused(Reason.NO_PERSON, successor);
        }
        List<PublicKey> ofSuccessor = club.signers(successor).keys();
        PublicKey next = ofSuccessor.get(0);
        if (ofSuccessor.size() > 1 || next.equals(leaving)) {
            return refused(Reason.NO_OWN_KEY, successor);
        }
        Signers present = club.signers(club.treasuryKey().orElseThrow());
        if (!present.keys().contains(leaving)) {
            return present.keys().contains(next)
                    ? withRoles(club, leaving, successor, next, Optional.empty())
                    : refused(Reason.NO_SIGNER, leaving);
        }
        // The successor must not sign twice, with its first key and with the one that has replaced it.
        List<PublicKey> keys = present.keys().stream()
                .map(key -> key.equals(leaving) || key.equals(successor) ? next : key)
                .distinct()
                .sorted()
                .toList();
        return keys.size() < present.needed()
                ? refused(Reason.TOO_FEW_SIGNERS, successor)
                : withRoles(club, leaving, successor, next, Optional.of(new Signers(present.needed(), keys)));
    }

    /** Gives the treasury these signers, and keeps the delay of its recovery. */
    public static Payload changeTo(ClubView club, Signers signers) {
        long delay = club.keys(club.treasuryKey().orElseThrow()).recoveryMillis();
        return new PayloadV2.SetKeys(new AccountKeys(signers, delay));
    }

    /** Those of the treasury after the {@link #change}; empty if there is none. */
    public Optional<Signers> signers() {
        return change.payloads(PayloadV2.SetKeys.class).stream()
                .findFirst()
                .map(payload -> payload.keys().signers());
    }

    private static HandoverPlan refused(Reason reason, PublicKey key) {
        return new HandoverPlan(
                Optional.empty(), Plan.against(new Finding(reason, key, /* refuses= */ true)), Optional.empty());
    }

    private static HandoverPlan withRoles(
            ClubView club, PublicKey leaving, PublicKey successor, PublicKey next, Optional<Signers> signers) {
        List<Finding> warnings = new ArrayList<>();
        BiConsumer<Reason, PublicKey> warn =
                (reason, key) -> warnings.add(new Finding(reason, key, /* refuses= */ false));
        for (PublicKey key : signers.map(Signers::keys).orElse(List.of())) {
            if (!club.isTreasury(key) && club.personKeys().stream().noneMatch(person -> club.signsFor(key, person))) {
                warn.accept(Reason.FOREIGN_SIGNER, key);
            }
        }
        boolean isOwn = next.equals(successor)
                || !club.memberKeys().contains(next)
                || club.isPromoted(next) && club.holder(next).orElse(successor).equals(successor);
        boolean isPromoted = isOwn && !club.has(next, MemberRole.ADMIN);
        boolean takesOver = isPromoted || club.has(next, MemberRole.ADMIN);
        if (!takesOver) {
            warn.accept(Reason.KEY_REPLACED, next);
        }
        List<PublicKey> others = club.memberKeys().stream()
                .filter(key -> club.has(key, MemberRole.ADMIN) && !key.equals(leaving))
                .toList();
        boolean isAdmin = club.has(leaving, MemberRole.ADMIN);
        boolean isNeeded = !takesOver || others.size() + (isPromoted ? 1 : 0) < club.adminsNeeded();
        if (isAdmin && isNeeded) {
            warn.accept(Reason.STAYS_ADMIN, leaving);
        }
        others.stream().filter(key -> !key.equals(successor)).forEach(key -> warn.accept(Reason.OTHER_ADMIN, key));
        MemberRole higher = club.has(next, MemberRole.VALIDATOR) ? MemberRole.VALIDATOR_ADMIN : MemberRole.ADMIN;
        MemberRole lower = club.has(leaving, MemberRole.VALIDATOR) ? MemberRole.VALIDATOR : MemberRole.MEMBER;
        return new HandoverPlan(
                isPromoted ? Optional.of(higher) : Optional.empty(),
                new Plan<>(
                        signers.stream().map(chosen -> changeTo(club, chosen)).toList(), warnings),
                isAdmin && !isNeeded ? Optional.of(lower) : Optional.empty());
    }
}
