package org.kindling.peer.core.chain.payload;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberRole;

/** What the rules about members share: who may join, whose approvals count, and what a new role sets in motion. */
public record MemberRules(NetworkSpec spec) {
    /** How long an administrator can object to its removal, two days. */
    public static final long NOTICE_MILLIS = 2 * 86_400_000L;

    /** Why a credential does not admit this key in the block at this height; empty if it does. */
    public Optional<Fault> joinFault(StateView state, PublicKey joining, Credential credential, Height height) {
        Grant.Content content = credential.grant().content();
        if (!content.network().equals(spec.id())
                || joining.equals(content.invitation()) && !state.has(Feature.KEPT_ACCOUNTS)) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        if (state.member(joining).isKnown()) {
            return Optional.of(Fault.ALREADY_A_MEMBER);
        }
        if (state.isWithdrawn(content.invitation())) {
            return Optional.of(Fault.INVITATION_WITHDRAWN);
        }
        if (state.isPast(content.validUntil(), height)) {
            return Optional.of(Fault.INVITATION_EXPIRED);
        }
        if (state.uses(content.invitation()) >= content.uses()) {
            return Optional.of(Fault.INVITATION_USED_UP);
        }
        List<Recovery.Approval> approvals = credential.grant().approvals();
        return content.role().includes(MemberRole.VALIDATOR)
                ? appointmentFault(state, approvals)
                : approvalFault(state, approvals, content.role() != MemberRole.MEMBER);
    }

    /** Empty if these approvals are enough for a new validator. */
    public Optional<Fault> appointmentFault(StateView state, List<Recovery.Approval> approvals) {
        List<PublicKey> keys =
                approvals.stream().map(Recovery.Approval::operator).toList();
        return TreasuryGuard.missingForValidator(state, spec.membership().adminsNeeded(), keys) > 0
                ? Optional.of(Fault.APPROVALS_MISSING)
                : approvalFault(state, approvals, /* isCritical= */ true);
    }

    /** Empty if enough of the signers are administrators. */
    public Optional<Fault> approvalFault(StateView state, List<Recovery.Approval> approvals, boolean isCritical) {
        long valid = approvals.stream()
                .filter(approval -> state.isAdmin(approval.operator()))
                .count();
        return valid >= spec.membership().needed(isCritical) ? Optional.empty() : Optional.of(Fault.APPROVALS_MISSING);
    }

    /**
     * Whether other keys cannot end the role of this administrator yet. Rationale: where one key decides, a stolen one
     * would otherwise take the network over at once. A new administrator is not protected, because the thief may have
     * appointed it.
     */
    public boolean needsNotice(StateView state, PublicKey admin) {
        long clock = state.clockMillis();
        long due = state.noticeDueMillis(admin);
        return state.has(Feature.NOTICE)
                && !state.isReplaced(admin)
                && spec.membership().adminsNeeded() == 1
                && clock >= state.adminSinceMillis(admin) + NOTICE_MILLIS
                && (due == 0 || clock < due);
    }

    /** Gives a key its role, and appoints or removes it as a validator accordingly. */
    public void assign(StateEditor state, StakeChanges stakes, PublicKey key, MemberEntry entry) {
        boolean wasValidator = state.member(key).is(MemberRole.VALIDATOR);
        boolean wasAwaited = state.isAwaited(key);
        state.setMember(key, entry);
        if (wasValidator == entry.is(MemberRole.VALIDATOR) || wasAwaited) {
            return;
        }
        if (!wasValidator && state.has(Feature.AWAITED_VALIDATORS)) {
            state.setAwaited(key, true);
        } else {
            stakes.appoint(key, wasValidator ? 0 : appointedStake());
        }
    }

    /** Weight of an appointed validator. Rationale: it equals that of a founding one, so that all have one vote. */
    public long appointedStake() {
        return spec.voting().isOn() ? spec.voting().founders().get(0).stake().units() : 0;
    }

    /** Whether enough administrators have signed that validators are lost; by the roles alone, as clients judge it. */
    public boolean isApproved(StateView state, Recovery exclusion) {
        return spec.membership().isOn()
                && exclusion.approvals().stream()
                                .filter(approval ->
                                        state.member(approval.operator()).is(MemberRole.ADMIN))
                                .count()
                        >= spec.membership().adminsNeeded();
    }

    /** Takes the role from a validator that administrators have excluded, so that they can appoint it again. */
    public static void exclude(StateEditor state, PublicKey key) {
        MemberEntry entry = state.member(key);
        if (entry.is(MemberRole.VALIDATOR)) {
            MemberRole left = entry.is(MemberRole.ADMIN) ? MemberRole.ADMIN : MemberRole.MEMBER;
            state.setMember(key, new MemberEntry(Optional.of(left), entry.sequence() + 1));
        }
    }

    /** Makes the founding validators and administrators members, and names the treasury. */
    public void found(StateEditor state) {
        if (!spec.membership().isOn()) {
            return;
        }
        for (Voting.Founder founder : spec.voting().founders()) {
            state.setMember(founder.validator(), new MemberEntry(Optional.of(MemberRole.VALIDATOR), 0));
        }
        for (PublicKey admin : spec.membership().admins()) {
            boolean isBoth = Feature.DUAL_ROLE.isIn(spec.firstRules())
                    && state.member(admin).is(MemberRole.VALIDATOR);
            state.setMember(
                    admin, new MemberEntry(Optional.of(isBoth ? MemberRole.VALIDATOR_ADMIN : MemberRole.ADMIN), 0));
        }
        foundingTreasury().ifPresent(key -> state.choose(Setting.TREASURY, Optional.of(key), OptionalLong.of(1)));
    }

    /** The administrator that owns all units. Rationale: released wallets refuse a spec with a further field. */
    private Optional<PublicKey> foundingTreasury() {
        List<Address> owners =
                spec.allocations().stream().map(NetworkSpec.Allocation::owner).toList();
        return spec.membership().admins().stream()
                .filter(admin -> Feature.BOOKS.isIn(spec.firstRules()) && owners.equals(List.of(Address.of(admin))))
                .findFirst();
    }
}
