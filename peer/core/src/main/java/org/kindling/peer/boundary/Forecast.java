package org.kindling.peer.boundary;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.membership.MemberRole;

/**
 * What a decision about a member would do, after the decisions that already wait at this peer.
 *
 * @param before the role of the key after the waiting decisions
 * @param sequence the sequence that the decision must name
 * @param changesValidators whether it appoints a validator or ends an appointment
 * @param validators the validators afterwards
 * @param absent the present and future validators that do not run, as far as this peer can tell
 * @param isFinalityStalled whether too few of the present validators run, so that no change of validators takes effect
 *     before absent ones return
 * @param objection why it should not be signed
 * @param isAwaited whether it appoints a validator that counts only from its first sign of life, which is not in sight
 * @param needsNotice whether it ends the role of an administrator that others can only give notice to at present
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record Forecast(
        Optional<MemberRole> before,
        long sequence,
        boolean changesValidators,
        List<PublicKey> validators,
        List<PublicKey> absent,
        boolean isFinalityStalled,
        Optional<Objection> objection,
        boolean isAwaited,
        boolean needsNotice) {
    /** A forecast under version 1 of the rules. */
    public Forecast(
            Optional<MemberRole> before,
            long sequence,
            boolean changesValidators,
            List<PublicKey> validators,
            List<PublicKey> absent,
            boolean isFinalityStalled,
            Optional<Objection> objection) {
        this(
                before,
                sequence,
                changesValidators,
                validators,
                absent,
                isFinalityStalled,
                objection,
                /* isAwaited= */ false,
                /* needsNotice= */ false);
    }

    public Forecast {
        validators = List.copyOf(validators);
        absent = List.copyOf(absent);
    }

    /** How many of the validators must run afterwards, so that blocks become final: more than two thirds. */
    public int needed() {
        return needed(validators.size());
    }

    /** How many of so many appointed validators must run. */
    public static int needed(int validators) {
        return 2 * validators / 3 + 1;
    }

    /** Reasons against a decision. */
    public enum Objection {
        /** This peer still fetches blocks or was turned away, so it cannot know the members. */
        LEDGER_BEHIND(true),
        /** The key is neither a member nor a used invitation: mistyped, or an invitation that was never used. */
        UNKNOWN_KEY(true),
        /** The member is removed, or the invitation withdrawn. */
        ALREADY_REMOVED(false),
        /** The member has this role. */
        SAME_ROLE(false),
        /** The same decision waits for a block. */
        ALREADY_WAITING(false),
        /** Fewer administrators would remain than must approve a change; appoint another first. */
        ADMINS_TOO_FEW(false),
        /** The role needs version 2 of the rules. */
        RULES_TOO_OLD(false),
        /** The peer carries a validator and keeps its links as long as that counts; remove the validator first. */
        CARRIES_VALIDATOR(true),
        /** No validator would remain; appoint another first. */
        LAST_VALIDATOR(true),
        /** Too few of the remaining validators run; start or remove the absent ones first. */
        TOO_FEW_RUNNING(true),
        /** No peer with the key of the new validator is linked to this one. */
        NOT_LINKED(true),
        /** The peer of the new validator is not ready to vote. */
        NOT_SYNCED(true),
        /** The peer with this node key runs with another validator key, and would never vote with this one. */
        CARRIES_ANOTHER_KEY(true),
        /** The account of this key has other keys, or gets them by a recovery; appoint a present one. */
        KEY_REPLACED(false),
        /** The treasury needs this signer to pay, or to object to a recovery; change its signers first. */
        SIGNER_NEEDED(false);

        private final boolean canBeForced;

        Objection(boolean canBeForced) {
            this.canBeForced = canBeForced;
        }

        /** Whether the ledger would accept the decision nevertheless. */
        public boolean canBeForced() {
            return canBeForced;
        }

        /** The name in the API. */
        public String slug() {
            return Slug.of(this);
        }
    }
}
