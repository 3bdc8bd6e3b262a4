package org.kindling.api.member;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.PublicKey;

/**
 * What a decision about a member would do, after the decisions that wait at the peer.
 *
 * @param before its role after the waiting decisions
 * @param sequence that the decision must name
 * @param validators afterwards
 * @param needed how many of them must run, so that blocks become final
 * @param absent present and future validators that do not run
 * @param finalityStalled whether too few validators run for a change of validators to take effect
 * @param objection why it should not be signed, such as {@code last-validator}
 * @param canBeForced with an objection: whether the ledger would accept it nevertheless
 * @param awaited true if it appoints a validator that counts only once its peer runs; otherwise absent
 * @param needsNotice true if other administrators can only give this one notice at present; otherwise absent
 */
public record ForecastAnswer(
        MemberAnswer member,
        RoleName role,
        RoleName before,
        long sequence,
        boolean changesValidators,
        List<PublicKey> validators,
        int needed,
        List<MemberAnswer> absent,
        boolean finalityStalled,
        Optional<String> objection,
        Optional<Boolean> canBeForced,
        Optional<Boolean> awaited,
        Optional<Boolean> needsNotice) {
    /** Without what this peer has observed of the members' machines. */
    public ForecastAnswer withoutPresence() {
        return new ForecastAnswer(
                member.withoutPresence(),
                role,
                before,
                sequence,
                changesValidators,
                validators,
                needed,
                absent.stream().map(MemberAnswer::withoutPresence).toList(),
                finalityStalled,
                objection,
                canBeForced,
                awaited,
                needsNotice);
    }
}
