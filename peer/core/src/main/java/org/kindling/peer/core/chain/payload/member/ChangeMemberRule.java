package org.kindling.peer.core.chain.payload.member;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.PresentKeys;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredHolders;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.peer.core.chain.payload.MemberRules;
import org.kindling.peer.core.chain.payload.Offices;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;

/** Administrators change or end a role, give notice, or withdraw an invitation. */
public record ChangeMemberRule(Payload.ChangeMember payload) implements PayloadRule {
    @Override
    public Feature feature() {
        if (content().isNotice()) {
            return Feature.NOTICE;
        }
        return content().role().equals(Optional.of(MemberRole.VALIDATOR_ADMIN)) ? Feature.DUAL_ROLE : Feature.BASICS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        MembershipRules rules = context.spec().membership();
        if (!rules.isOn()) {
            return Optional.of(Fault.MEMBERSHIP_UNKNOWN);
        }
        if (!content().network().equals(context.spec().id())) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        PublicKey member = content().member();
        MemberEntry before = state.member(member);
        MemberEntry after = after(before);
        if (before.sequence() != content().sequence() || !changesAnything(state, before)) {
            return Optional.of(Fault.MEMBER_CHANGED_SINCE);
        }
        boolean appoints = after.is(MemberRole.VALIDATOR) && !before.is(MemberRole.VALIDATOR);
        if (appoints && state.isGuilty(member)) {
            return Optional.of(Fault.VALIDATOR_GUILTY);
        }
        boolean losesAdmin = before.is(MemberRole.ADMIN) && !after.is(MemberRole.ADMIN);
        if (losesAdmin && state.admins() <= rules.adminsNeeded()) {
            return Optional.of(Fault.ADMINS_TOO_FEW);
        }
        List<Recovery.Approval> approvals = payload.change().approvals();
        boolean isOwn =
                approvals.stream().anyMatch(approval -> approval.operator().equals(member));
        if (losesAdmin && !isOwn && context.members().needsNotice(state, member)) {
            return Optional.of(Fault.NOTICE_NEEDED);
        }
        return context.members()
                .approvalFault(state, approvals, isCritical(before) || isCritical(after))
                .or(() -> appoints ? context.members().appointmentFault(state, approvals) : Optional.empty())
                .or(() -> keysFault(state, context.spec(), before));
    }

    private Optional<Fault> keysFault(StateView state, NetworkSpec spec, MemberEntry before) {
        if (!state.hasKeyChanges() || !state.has(Feature.PRESENT_KEYS)) {
            return Optional.empty();
        }
        PublicKey member = content().member();
        boolean gains = Stream.of(MemberRole.ADMIN, MemberRole.VALIDATOR)
                .anyMatch(role -> after(before).is(role) && !before.is(role));
        if (gains && !PresentKeys.lasts(state, member)) {
            return Optional.of(Fault.KEY_REPLACED);
        }
        Preview changed = new Preview(state);
        changed.setMember(member, after(before));
        return TreasuryGuard.against(state, spec, payload.change().approvals())
                .filter(guard -> content().role().isEmpty() && guard.needs(member))
                .map(guard -> Fault.SIGNER_NEEDED)
                .or(() -> Offices.fault(state, changed, spec, List.of(member)));
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        PublicKey member = content().member();
        MemberEntry before = state.member(member);
        if (!before.isKnown() && content().role().isEmpty()) {
            state.withdraw(member);
        }
        if (content().role().isPresent()) {
            StoredNames.add(state, member, "");
        }
        StoredHolders.keepPromoted(state, member);
        context.members().assign(state, stakes, member, after(before));
        if (before.role().isEmpty() && content().role().isPresent()) {
            TreasuryGuard.admit(state, context.spec(), member, payload.change().approvals());
        }
        if (!before.isKnown() && after(before).is(MemberRole.ADMIN) && state.has(Feature.PRESENT_KEYS)) {
            // It is usually the later key of a member, who has credit already.
            state.choose(Setting.CREDIT_LIMIT, Optional.of(member), OptionalLong.of(0));
        }
        if (content().isNotice()) {
            state.giveNotice(member, state.clockMillis() + MemberRules.NOTICE_MILLIS);
        }
    }

    private MemberChange.Content content() {
        return payload.change().content();
    }

    private MemberEntry after(MemberEntry before) {
        return new MemberEntry(content().role(), before.sequence() + 1);
    }

    /** A notice names the present role, and so does the objection to it. */
    private boolean changesAnything(StateView state, MemberEntry before) {
        boolean isSameRole = before.isKnown() && before.role().equals(content().role());
        boolean hasNotice = state.noticeDueMillis(content().member()) > 0;
        return content().isNotice()
                ? isSameRole && before.is(MemberRole.ADMIN) && !hasNotice
                : !isSameRole || hasNotice;
    }

    private static boolean isCritical(MemberEntry entry) {
        return entry.role().filter(role -> role != MemberRole.MEMBER).isPresent();
    }
}
