package org.kindling.club;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Signers;

/**
 * What the removal of a member does to money and keys; the forecast of a peer says what it does to blocks.
 *
 * <p>The payload is the write-off. Plan it again once the removal is in a block, because the debt can grow until then.
 */
public final class RemovalPlan {

    public record Wish(PublicKey member, boolean writesOff, boolean isForced) {}

    public enum Reason {
        /** See {@link WriteOffPlan}. */
        DEBT_UNCERTAIN,
        /** Its first key also signs for the account. */
        SIGNS_FOR_ANOTHER,
        /** Too few signers of the treasury remain. */
        LOCKS_TREASURY
    }

    public record Finding(Reason reason, PublicKey account, boolean refuses) implements Objection {}

    private RemovalPlan() {}

    public static Plan<Finding> of(ClubView club, Wish wish) {
        PublicKey member = wish.member();
        List<Finding> findings = new ArrayList<>();
        club.memberKeys().stream()
                .filter(other -> !other.equals(member) && !club.isTreasury(other) && club.signsFor(member, other))
                .forEach(other -> findings.add(new Finding(Reason.SIGNS_FOR_ANOTHER, other, /* refuses= */ false)));
        List<Payload> payloads = List.of();
        if (wish.writesOff()) {
            Plan<WriteOffPlan.Reason> debt = WriteOffPlan.of(
                    club,
                    new WriteOffPlan.Wish(Address.of(member), Optional.empty(), WriteOffPlan.PURPOSE, wish.isForced()));
            debt.objections().stream()
                    .filter(reason -> reason != WriteOffPlan.Reason.NO_SUCH_DEBT)
                    .forEach(reason -> findings.add(new Finding(Reason.DEBT_UNCERTAIN, member, reason.refuses())));
            payloads = debt.payloads();
        }
        club.treasuryKey()
                .filter(treasury -> locks(club, member, treasury))
                .ifPresent(
                        treasury -> findings.add(new Finding(Reason.LOCKS_TREASURY, treasury, /* refuses= */ false)));
        return new Plan<>(payloads, findings);
    }

    private static boolean locks(ClubView club, PublicKey member, PublicKey account) {
        Signers signers = club.signers(account);
        List<PublicKey> able = signers.keys().stream()
                .filter(key -> !club.isBarred(key, account))
                .toList();
        long remaining = able.stream()
                .filter(key -> !key.equals(member) && !club.holder(key).equals(Optional.of(member)))
                .count();
        return remaining < able.size() && remaining < signers.needed();
    }

    /**
     * The keys that a member has moved its account to, each with the other accounts for which it signs. The ledger bars
     * only those that have signed alone for the member, so an administrator decides about the others (decision 50).
     */
    public static Map<PublicKey, List<PublicKey>> sharedKeys(ClubView club, PublicKey member) {
        Map<PublicKey, List<PublicKey>> shared = new LinkedHashMap<>();
        List<PublicKey> members = club.memberKeys();
        if (members.contains(member) && !club.isTreasury(member)) {
            club.signers(member).keys().stream()
                    .filter(key -> !members.contains(key))
                    .forEach(key -> members.stream()
                            .filter(other -> club.role(other).isPresent() || club.isTreasury(other))
                            .filter(other -> !other.equals(member) && club.signsFor(key, other))
                            .forEach(other -> shared.computeIfAbsent(key, any -> new ArrayList<>())
                                    .add(other)));
        }
        return shared;
    }
}
