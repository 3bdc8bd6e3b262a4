package org.kindling.peer.shell.api.answer;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.kindling.api.internal.PayloadSummaries;
import org.kindling.api.member.AccessRules;
import org.kindling.api.member.ForecastAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.MembersAnswer;
import org.kindling.api.member.RoleName;
import org.kindling.api.status.OwnMembership;
import org.kindling.peer.boundary.Forecast;
import org.kindling.peer.boundary.MemberFact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Presence;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.shell.diagnosis.NoMember;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipCodec;
import org.kindling.protocol.membership.MembershipRules;

/** Members, invitations and decisions about them. */
public final class MemberAnswers {
    private MemberAnswers() {}

    /** Of the peer itself, in a network with members. */
    static OwnMembership own(PeerView view) {
        PeerView.Membership membership = view.membership();
        Optional<Fault> refusal = membership.refusal();
        Optional<NoMember> explained = NoMember.of(view);
        Optional<Boolean> postponed = ifTrue(membership.isJoinPostponed());
        return new OwnMembership(
                RoleName.of(membership.role()),
                membership.isInvited(),
                refusal.map(Fault::slug),
                explained.map(NoMember::words).or(() -> refusal.map(Fault::text)),
                explained
                        .map(NoMember::remedy)
                        .or(() -> postponed.map(present -> MemberFact.JoinPostponed.REMEDY))
                        .or(() -> refusal.map(Fault::remedy)),
                Optional.of(rules(view.spec().membership()).access()),
                Optional.of(view.self().content().key()),
                /* countsAsValidator= */ Optional.of(refusal.isEmpty()
                        && view.presence(view.ownValidator().key()).isValidator()),
                postponed);
    }

    public static AccessRules rules(MembershipRules rules) {
        AccessRules.Access access = switch (rules.access()) {
            case OPEN -> AccessRules.Access.OPEN;
            case COMMUNITY -> AccessRules.Access.COMMUNITY;
            case PRIVATE -> AccessRules.Access.PRIVATE;
        };
        return new AccessRules(access, rules.adminsNeeded());
    }

    public static MemberAnswer member(PeerView view, PublicKey key) {
        return member(view, key, MemberAnswer.Provenance.NONE);
    }

    public static MemberAnswer member(PeerView view, PublicKey key, MemberAnswer.Provenance provenance) {
        PeerView.MemberKey known = view.memberKey(key);
        StateView state = view::account;
        return new MemberAnswer(
                key,
                NodeId.of(key),
                Optional.of(Address.of(key).text(view.spec().addressPrefix())),
                RoleName.of(known.role()),
                known.changes(),
                known.admitted(),
                known.isWithdrawn(),
                view.spec().membership().isOn() ? Optional.of(presence(view.presence(key))) : Optional.empty(),
                provenance,
                ifTrue(known.isAwaited()),
                Times.ifSet(known.noticeDueMillis()),
                view.freeBytes(key).stream().boxed().findFirst(),
                Optional.of(view.account(Address.of(key)).balance().units()),
                /* machine= */ Optional.empty(),
                Optional.of(state.debt(Address.of(key))).filter(debt -> debt > 0),
                Optional.of(state.creditLimit(key)).filter(limit -> limit > 0),
                ifTrue(state.isTreasury(key)));
    }

    private static Optional<Boolean> ifTrue(boolean value) {
        return value ? Optional.of(true) : Optional.empty();
    }

    private static MemberAnswer.Presence presence(Presence presence) {
        MemberAnswer.Contact contact = switch (presence.contact()) {
            case NOT_LINKED -> MemberAnswer.Contact.NOT_LINKED;
            case SYNCING -> MemberAnswer.Contact.SYNCING;
            case SYNCED -> MemberAnswer.Contact.SYNCED;
        };
        return new MemberAnswer.Presence(
                presence.isValidator(),
                contact,
                presence.isVoting(),
                presence.carrier(),
                presence.carries(),
                presence.endpoint().map(Object::toString),
                Times.ifSet(presence.lastSeenMillis()));
    }

    public static ForecastAnswer forecast(PeerView view, PublicKey key, Optional<MemberRole> role) {
        Forecast forecast = view.forecast(key, role);
        return new ForecastAnswer(
                member(view, key),
                RoleName.of(role),
                RoleName.of(forecast.before()),
                forecast.sequence(),
                forecast.changesValidators(),
                forecast.validators(),
                forecast.needed(),
                forecast.absent().stream().map(absent -> member(view, absent)).toList(),
                forecast.isFinalityStalled(),
                forecast.objection().map(objection -> objection.slug()),
                forecast.objection().map(objection -> objection.canBeForced()),
                ifTrue(forecast.isAwaited()),
                ifTrue(forecast.needsNotice()));
    }

    /** The decisions in the mempool. */
    public static List<MembersAnswer.Waiting> waiting(PeerView view) {
        List<MembersAnswer.Waiting> waiting = new ArrayList<>();
        if (!view.spec().membership().isOn() || view.mempoolSize() == 0) {
            return waiting;
        }
        for (Transaction transaction : view.mempool(view.mempoolSize())) {
            MemberChange change = Payloads.decision(transaction).orElse(null);
            if (change != null) {
                waiting.add(new MembersAnswer.Waiting(
                        PayloadSummaries.change(change),
                        change.content().sequence(),
                        transaction.id(),
                        Base64.getEncoder().encodeToString(MembershipCodec.encode(change))));
            }
        }
        return waiting;
    }

    public static MembersAnswer.Invitation invitation(Grant grant) {
        Grant.Content content = grant.content();
        return new MembersAnswer.Invitation(
                content.invitation(),
                RoleName.of(content.role()),
                content.uses(),
                content.last().value(),
                MemberName.shown(content.name()),
                PayloadSummaries.approvers(grant.approvals()));
    }
}
