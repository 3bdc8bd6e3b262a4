package org.kindling.protocol.proof;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;

/** The signed decision that gave a key its role. */
public sealed interface RoleDecision {
    NetworkId network();

    PublicKey member();

    Optional<MemberRole> role();

    List<Recovery.Approval> approvals();

    boolean isTrulySigned(SignatureRule rule);

    default boolean makesAdministrator() {
        return role().filter(role -> role.includes(MemberRole.ADMIN)).isPresent();
    }

    /** The appointment in a transaction, if it has one. */
    static Optional<RoleDecision> in(TransactionBody body) {
        Payload payload = body.payload();
        return switch (PayloadKind.of(payload)) {
            case JOIN -> Optional.of(new Invited(body.sender(), ((Payload.Join) payload).credential()));
            case CHANGE_MEMBER -> Optional.of(new Promoted(((Payload.ChangeMember) payload).change()));
            case TRANSFER,
                    INSCRIPTION,
                    NOTARISATION,
                    STAKE,
                    UNSTAKE,
                    WITHDRAWAL,
                    EXCLUSION,
                    SET_KEYS,
                    RECOVER_KEYS,
                    READY,
                    RENEW_SECRET,
                    RENAME,
                    INHERIT,
                    BOOKING,
                    ASK,
                    ANSWER,
                    COLLECT,
                    CONFIGURE,
                    COSIGN,
                    PLEDGING -> Optional.empty();
        };
    }

    /** The role came with the invitation. */
    record Invited(PublicKey member, Credential credential) implements RoleDecision {
        @Override
        public NetworkId network() {
            return credential.grant().content().network();
        }

        @Override
        public Optional<MemberRole> role() {
            return Optional.of(credential.grant().content().role());
        }

        @Override
        public List<Recovery.Approval> approvals() {
            return credential.grant().approvals();
        }

        @Override
        public boolean isTrulySigned(SignatureRule rule) {
            return credential.isTrulySigned(member, rule);
        }
    }

    /** Administrators changed the role. */
    record Promoted(MemberChange change) implements RoleDecision {
        @Override
        public NetworkId network() {
            return change.content().network();
        }

        @Override
        public PublicKey member() {
            return change.content().member();
        }

        @Override
        public Optional<MemberRole> role() {
            return change.content().role();
        }

        @Override
        public List<Recovery.Approval> approvals() {
            return change.approvals();
        }

        @Override
        public boolean isTrulySigned(SignatureRule rule) {
            return change.isTrulySigned(rule);
        }
    }
}
