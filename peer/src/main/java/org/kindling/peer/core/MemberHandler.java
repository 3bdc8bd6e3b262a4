package org.kindling.peer.core;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.kindling.peer.boundary.ConsensusKind;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.MemberFact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.state.Members;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.message.Message;

/**
 * The membership of this peer: joins with its invitation, makes blocks while its node key is a validator, and knows
 * when it is no member.
 */
final class MemberHandler {
    private static final long CHECK_MILLIS = 1_000;
    private static final Set<Fault> REFUSALS = EnumSet.of(
            Fault.NOT_A_MEMBER,
            Fault.INVITATION_USED_UP,
            Fault.INVITATION_EXPIRED,
            Fault.INVITATION_WITHDRAWN,
            Fault.APPROVALS_MISSING);
    /** Blocks until a join that was not included expires and is signed again. */
    private static final long EXPIRY_BLOCKS = 100;

    private final PeerComponents components;
    private final MemberLedger ledger;
    private final Admission admission;
    private final NetworkSpec spec;
    private final PublicKey self;
    private final PublicKey validator;
    private final Optional<Credential> credential;

    private Optional<Transaction> joining = Optional.empty();
    private Optional<MemberFact> reported = Optional.empty();
    private Optional<Notice> notice = Optional.empty();
    private boolean isAppointed;
    private long nextCheckMillis;

    /**
     * The word of another peer that this one is no member. Rationale: the own ledger may never learn it, because no
     * member sends it another block.
     *
     * @param status of this peer in its own ledger at that time
     */
    private record Notice(Fault reason, PublicKey from, boolean isProven, Slot slot, Members.Status status) {}

    MemberHandler(PeerComponents components, MemberLedger ledger, Admission admission) {
        this.components = components;
        this.ledger = ledger;
        this.admission = admission;
        this.spec = components.setup.spec();
        this.self = components.setup.key().publicKey();
        this.validator = components.setup.validator().publicKey();
        this.credential = components.setup.credential();
        this.nextCheckMillis = spec.membership().isOn() ? 0 : Long.MAX_VALUE;
    }

    // ------------------------------------------------------------------ what other peers say

    /**
     * Notes the reason with which a link ends. While other members are linked, only a member is believed, and only if
     * no blocks become final here. A validator that makes them final alone believes none: it would know of its removal.
     */
    void turnedAway(LinkId link, Fault reason, long nowMillis) {
        if (!spec.membership().isPrivate() || !REFUSALS.contains(reason)) {
            return;
        }
        boolean isProven = admission.isProven(link);
        boolean isCredible = !hasMemberLink(other -> !other.equals(link)) || isProven && ledger.isOld(nowMillis);
        boolean knowsBetter = components.isSupermajorityAlone() && !ledger.isOld(nowMillis);
        if (isCredible && !knowsBetter) {
            nextCheckMillis = nowMillis;
            admission
                    .keyOf(link)
                    .ifPresent(from -> notice = Optional.of(
                            new Notice(reason, from, isProven, spec.slotAt(nowMillis), ledger.status(self))));
        }
    }

    /** Forgets a notice once its sender treats this peer as a member; if that was unproven, once any member does. */
    void heard(LinkId link, Message message) {
        if (notice.isPresent() && Admission.isForMembers(message)) {
            notice = notice.filter(told -> !admission.keyOf(link).equals(Optional.of(told.from()))
                    && (told.isProven() || !admission.isProven(link)));
        }
    }

    private boolean isOutdated(Notice told) {
        return components.finality.lastFinal().slot().isAfter(told.slot())
                || !ledger.status(self).equals(told.status());
    }

    private boolean hasMemberLink(Predicate<LinkId> matches) {
        return components.sessions.settled().stream()
                .map(Session::link)
                .filter(matches)
                .anyMatch(admission::isProven);
    }

    // ------------------------------------------------------------------ what the ledger says

    long nextDeadline() {
        return nextCheckMillis;
    }

    /** Reports changes of the own membership, and joins with the invitation if the ledger does not list this peer. */
    void wake(long nowMillis, TransactionHandler transactions) {
        if (nowMillis < nextCheckMillis) {
            return;
        }
        nextCheckMillis = nowMillis + CHECK_MILLIS;
        notice = notice.filter(told -> !isOutdated(told));
        followAppointment();
        Members.Status status = ledger.status(self);
        Optional<Fault> refusal = refusal(status, nowMillis);
        if (refusal.isPresent()) {
            report(new MemberFact.NotAdmitted(refusal.get()));
        } else if (status.role().isPresent()) {
            report(new MemberFact.Admitted(status.role().get()));
        } else {
            reported = reported.filter(MemberFact.JoinPostponed.class::isInstance);
            credential
                    .filter(held -> ledger.joinFault(self, held).isEmpty())
                    .ifPresent(held -> join(held, transactions));
        }
    }

    private Optional<Fault> refusal(Members.Status status, long nowMillis) {
        if (notice.isPresent() || ledger.counts(self, spec.membership().isPrivate() ? validator : self)) {
            return notice.map(Notice::reason);
        }
        if (status.isRemoved() || ledger.status(validator).isRemoved() && credential.isEmpty()) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        return credential.flatMap(held -> ledger.joinFault(self, held)).filter(fault -> !ledger.isOld(nowMillis));
    }

    /** Makes blocks and votes with the node key exactly while the ledger counts it. */
    void followAppointment() {
        if (!spec.membership().isOn() || !validator.equals(self) || ConsensusKind.of(spec) != ConsensusKind.STAKE) {
            return;
        }
        boolean isValidator = ledger.isValidator(self);
        if (isValidator && !isAppointed) {
            components.producer.start();
        } else if (!isValidator && isAppointed) {
            components.producer.stop();
        }
        isAppointed = isValidator;
    }

    /** A validator joins only when it could vote. Rationale: finality needs its votes from then on. */
    private void join(Credential shown, TransactionHandler transactions) {
        if (shown.grant().content().role() == MemberRole.VALIDATOR) {
            if (!validator.equals(self)) {
                report(new MemberFact.JoinPostponed(validator));
                return;
            }
            if (!ledger.isSynced() || !hasMemberLink(link -> true)) {
                return;
            }
        }
        if (transactions.isAnyUndecided() || isJoinWaiting()) {
            return;
        }
        Address address = Address.of(self);
        Transaction join = new TransactionBody(
                        spec.id(),
                        spec.branch(),
                        self,
                        components.own.nextNonce(address, ledger.account(address), components.mempool),
                        Amount.ZERO,
                        ledger.nextHeight().plus(EXPIRY_BLOCKS),
                        new Payload.Join(shown))
                .sign(components.setup.key());
        joining = Optional.of(join);
        transactions.recovered(List.of(join));
    }

    /** The mempool may have one of an earlier run, from other peers. */
    private boolean isJoinWaiting() {
        boolean isOwnWaiting = joining.filter(
                        join -> !ledger.nextHeight().isAbove(join.body().expiry()))
                .flatMap(join -> components.own.waiting(join.id()))
                .isPresent();
        return isOwnWaiting
                || components.mempool.of(Address.of(self)).stream()
                        .anyMatch(waiting -> waiting.body().payload() instanceof Payload.Join);
    }

    private void report(MemberFact fact) {
        if (!reported.equals(Optional.of(fact))) {
            reported = Optional.of(fact);
            components.out.report(fact);
        }
    }

    /** The membership of this peer. */
    PeerView.Membership view() {
        Optional<Fault> refusal = reported.flatMap(fact ->
                fact instanceof MemberFact.NotAdmitted refused ? Optional.of(refused.fault()) : Optional.empty());
        return new PeerView.Membership(
                ledger.status(self).role().filter(role -> refusal.isEmpty()),
                credential.isPresent(),
                refusal,
                reported.filter(MemberFact.JoinPostponed.class::isInstance).isPresent());
    }

    /** Whether members refuse this peer, so that nothing it accepts can reach the ledger. */
    boolean isCutOff() {
        return spec.membership().isPrivate()
                && reported.filter(MemberFact.NotAdmitted.class::isInstance).isPresent();
    }
}
