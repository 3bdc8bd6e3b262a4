package org.kindling.peer.core.membership;

import java.util.Optional;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.MemberFact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.MemberRules;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.message.Message;

/** Follows and reports whether this peer is a member, and has it join while it is none. */
public final class MemberHandler {
    private static final long CHECK_MILLIS = 1_000;

    private final MemberLedger ledger;
    private final RefusalNotices notices;
    private final MemberJoin join;
    private final OwnAppointment appointment;
    private final Discovery discovery;
    private final Outbox out;
    private final NetworkSpec spec;
    private final PublicKey self;
    private final PublicKey validator;
    private final Optional<Credential> credential;
    private Optional<MemberFact> reported = Optional.empty();
    private long nextCheckMillis;

    public MemberHandler(
            PeerSetup setup,
            MemberLedger ledger,
            RefusalNotices notices,
            MemberJoin join,
            OwnAppointment appointment,
            Discovery discovery,
            Outbox out) {
        this.ledger = ledger;
        this.notices = notices;
        this.join = join;
        this.appointment = appointment;
        this.discovery = discovery;
        this.out = out;
        this.spec = setup.spec();
        this.self = setup.key().publicKey();
        this.validator = setup.validator().publicKey();
        this.credential = setup.credential();
        this.nextCheckMillis = spec.membership().isOn() ? 0 : Long.MAX_VALUE;
    }

    /** Notes the reason with which the remote end has closed a link. */
    public void onGoodbye(LinkId link, Fault reason, long nowMillis) {
        if (notices.turnedAway(link, reason, nowMillis)) {
            nextCheckMillis = nowMillis;
        }
    }

    /** Notes that a link has sent this message, which may show that a refusal no longer holds. */
    public void received(LinkId link, Message message) {
        notices.received(link, message);
    }

    /** Looks for new validators, and reports what others must object to in time, unless the block is old. */
    public void applied(Block block, long nowMillis) {
        if (!spec.membership().isOn()) {
            return;
        }
        boolean isRecent = nowMillis - block.header().timeMillis() <= MemberRules.NOTICE_MILLIS;
        for (Transaction transaction : block.transactions()) {
            Payload payload = transaction.body().payload();
            if (payload instanceof Payload.ChangeMember(MemberChange change) && concernsValidator(change.content())) {
                discovery.validatorsChange(nowMillis);
            }
            if (isRecent) {
                warning(payload).ifPresent(out::report);
            }
        }
    }

    private boolean concernsValidator(MemberChange.Content decision) {
        return ledger.isValidator(decision.member())
                || decision.role()
                        .filter(role -> role.includes(MemberRole.VALIDATOR))
                        .isPresent();
    }

    private Optional<MemberFact> warning(Payload payload) {
        return switch (PayloadKind.of(payload)) {
            case CHANGE_MEMBER ->
                Optional.of(((Payload.ChangeMember) payload).change().content())
                        .filter(MemberChange.Content::isNotice)
                        .map(notice -> new MemberFact.NoticeGiven(notice.member()));
            case RECOVER_KEYS ->
                Optional.of(((PayloadV2.RecoverKeys) payload).recovery().content())
                        .filter(this::changesSigners)
                        // Otherwise it is about a kept account, which no key could object to.
                        .filter(recovery -> recovery.sequence() > 0
                                || StateView.of(ledger::account).isTreasury(recovery.account()))
                        .map(recovery -> new MemberFact.RecoveryStarted(recovery.account()));
            case TRANSFER,
                    INSCRIPTION,
                    NOTARISATION,
                    STAKE,
                    UNSTAKE,
                    WITHDRAWAL,
                    EXCLUSION,
                    JOIN,
                    SET_KEYS,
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

    /** The objection of one signer of the treasury is a recovery that names the present signers. */
    private boolean changesSigners(KeyRecovery.Content recovery) {
        return TreasuryGuard.of(ledger::account)
                .map(TreasuryGuard::treasury)
                .filter(present -> present.firstKey().equals(recovery.account())
                        && present.keys().signers().equals(recovery.signers()))
                .isEmpty();
    }

    public void tipMoved() {
        appointment.follow();
    }

    public long nextDeadline() {
        return nextCheckMillis;
    }

    /** Reports changes of the own membership, and joins with the invitation if the ledger does not list this peer. */
    public void wake(long nowMillis) {
        if (nowMillis < nextCheckMillis) {
            return;
        }
        nextCheckMillis = nowMillis + CHECK_MILLIS;
        notices.dropOutdated();
        appointment.follow();
        join.showLife(nowMillis);
        MemberEntry status = ledger.status(self);
        Optional<Fault> refusal = refusal(status, nowMillis);
        if (refusal.isPresent()) {
            report(new MemberFact.NotAdmitted(refusal.get()));
        } else if (status.role().isPresent()) {
            report(new MemberFact.Admitted(status.role().get()));
        } else {
            reported = reported.filter(MemberFact.JoinPostponed.class::isInstance);
            credential
                    .filter(held -> ledger.joinFault(self, held).isEmpty())
                    .ifPresent(held -> useInvitation(held, nowMillis));
        }
    }

    private Optional<Fault> refusal(MemberEntry status, long nowMillis) {
        if (notices.reason().isPresent()
                || ledger.counts(self, spec.membership().isPrivate() ? validator : self)) {
            return notices.reason();
        }
        if (status.isRemoved() || ledger.status(validator).isRemoved() && credential.isEmpty()) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        return credential.flatMap(held -> ledger.joinFault(self, held)).filter(fault -> !ledger.isOld(nowMillis));
    }

    private void useInvitation(Credential held, long nowMillis) {
        if (join.isPostponed(held)) {
            report(new MemberFact.JoinPostponed(validator));
        } else {
            join.attempt(held, nowMillis);
        }
    }

    private void report(MemberFact fact) {
        if (!reported.equals(Optional.of(fact))) {
            reported = Optional.of(fact);
            out.report(fact);
        }
    }

    /** The membership of this peer. */
    public PeerView.Membership view() {
        Optional<Fault> refusal = reported.flatMap(fact ->
                fact instanceof MemberFact.NotAdmitted refused ? Optional.of(refused.fault()) : Optional.empty());
        return new PeerView.Membership(
                ledger.status(self).role().filter(role -> refusal.isEmpty()),
                credential.isPresent(),
                refusal,
                reported.filter(MemberFact.JoinPostponed.class::isInstance).isPresent());
    }

    /** Whether members refuse this peer, so that nothing it accepts can reach the ledger. */
    public boolean isCutOff() {
        return spec.membership().isPrivate()
                && reported.filter(MemberFact.NotAdmitted.class::isInstance).isPresent();
    }
}
