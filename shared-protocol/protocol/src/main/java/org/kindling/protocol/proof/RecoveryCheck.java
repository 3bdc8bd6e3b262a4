package org.kindling.protocol.proof;

import static org.kindling.protocol.proof.ProofRefused.require;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.membership.MembershipRules;
import org.kindling.protocol.proof.ProofRefused.Reason;

/** Decides whether the keys that excluded validators had the right to do so. */
record RecoveryCheck(Charter charter, KnownRoles roles, ValidatorStep.Recovered step) {
    void requireSigned(SignatureRule rule) throws ProofRefused {
        require(step.recovery().isTrulySigned(rule), Reason.FORGED);
        for (RoleDecision appointment : step.appointments()) {
            require(appoints(appointment) && appointment.isTrulySigned(rule), Reason.FORGED);
        }
    }

    /** @param anchor the latest certificate that trusted validators have signed */
    void requireEvidenceOf(ValidatorStep.@Nullable Certified anchor) throws ProofRefused {
        Bytes image = step.finalityImage();
        if (step.joins().isEmpty() && image.isEmpty()) {
            return;
        }
        if (anchor == null || !anchor.slot().equals(step.slot())) {
            throw new ProofRefused(Reason.UNTRUSTED);
        }
        require(
                image.isEmpty()
                        || Hash.tagged(Domain.FINALITY, image.toArray())
                                .equals(anchor.target().ballot().finality()),
                Reason.FORGED);
        for (Inclusion join : step.joins()) {
            // The ancestors of the target are final up to the slot of the source.
            require(
                    join.isBelow(anchor.target())
                            && join.header().timeMillis()
                                    < charter.rules().beginOf(step.slot().plus(1))
                            && Payloads.credential(join.body().payload()).isPresent()
                            && RoleDecision.in(join.body())
                                    .filter(this::appoints)
                                    .isPresent(),
                    Reason.FORGED);
        }
    }

    /**
     * Counts an invited key only with its join. Rationale: an invitation names no key, so its holder can sign for any
     * number of them, also after it is spent, withdrawn or expired.
     */
    boolean isProven() {
        return isApproved(RoleDecision.Promoted.class::isInstance);
    }

    /** Whether nothing is missing but joins. */
    boolean isClaimed() {
        return isApproved(any -> true);
    }

    private boolean isApproved(Predicate<RoleDecision> counts) {
        Set<PublicKey> admins = roles.administratorsWith(Stream.concat(
                charter.rules().membership().admins().stream(),
                step.joins().stream().map(join -> join.body().sender())));
        for (RoleDecision appointment : step.appointments()) {
            if (counts.test(appointment) && roles.precede(appointment) && suffice(appointment.approvals(), admins)) {
                admins.add(appointment.member());
            }
        }
        return step.recovery().isEnoughFor(charter.rules().voting().operators())
                || suffice(step.recovery().approvals(), admins);
    }

    private boolean suffice(List<Recovery.Approval> approvals, Set<PublicKey> admins) {
        MembershipRules rules = charter.rules().membership();
        long known = approvals.stream()
                .map(Recovery.Approval::operator)
                .filter(admins::contains)
                .count();
        return rules.isOn() && known >= rules.adminsNeeded();
    }

    private boolean appoints(RoleDecision decision) {
        return decision.network().equals(charter.network()) && decision.makesAdministrator();
    }
}
