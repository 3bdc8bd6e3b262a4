package org.kindling.peer.core.membership;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.message.Message;

/** What other peers have said about the membership of this peer when they closed a link. */
public final class RefusalNotices {
    private static final Set<Fault> REFUSALS = EnumSet.of(
            Fault.NOT_A_MEMBER,
            Fault.INVITATION_USED_UP,
            Fault.INVITATION_EXPIRED,
            Fault.INVITATION_WITHDRAWN,
            Fault.APPROVALS_MISSING);

    private final MemberLedger ledger;
    private final Admission admission;
    private final NetworkSpec spec;
    private final PublicKey self;
    private final PublicKey validator;
    private Optional<Notice> notice = Optional.empty();

    /**
     * The word of another peer that this one is no member. Rationale: the own ledger may never learn it, because no
     * member sends it another block.
     *
     * @param status of this peer in its own ledger at that time
     */
    private record Notice(Fault reason, PublicKey from, boolean isProven, Slot slot, MemberEntry status) {}

    public RefusalNotices(PeerSetup setup, MemberLedger ledger, Admission admission) {
        this.ledger = ledger;
        this.admission = admission;
        this.spec = setup.spec();
        this.self = setup.key().publicKey();
        this.validator = setup.validator().publicKey();
    }

    /**
     * Notes the reason with which a link ends. While other members are linked, only a member is believed, and only if
     * no blocks become final here. A validator that makes them final alone believes none: it would know of its removal.
     *
     * @return whether the reason is believed
     */
    boolean turnedAway(LinkId link, Fault reason, long nowMillis) {
        if (!spec.membership().isPrivate() || !REFUSALS.contains(reason)) {
            return false;
        }
        boolean isProven = admission.isProven(link);
        boolean isCredible =
                !admission.hasMemberLink(other -> !other.equals(link)) || isProven && ledger.isOld(nowMillis);
        boolean knowsBetter = ledger.isSupermajorityAlone(validator) && !ledger.isOld(nowMillis);
        boolean isBelieved = isCredible && !knowsBetter;
        if (isBelieved) {
            admission
                    .keyOf(link)
                    .ifPresent(from -> notice = Optional.of(
                            new Notice(reason, from, isProven, spec.slotAt(nowMillis), ledger.status(self))));
        }
        return isBelieved;
    }

    /** Forgets a notice once its sender treats this peer as a member; if that was unproven, once any member does. */
    void received(LinkId link, Message message) {
        if (notice.isPresent() && Admission.isForMembers(message)) {
            notice = notice.filter(told -> !admission.keyOf(link).equals(Optional.of(told.from()))
                    && (told.isProven() || !admission.isProven(link)));
        }
    }

    private boolean isOutdated(Notice told) {
        return ledger.lastFinalSlot().isAfter(told.slot())
                || !ledger.status(self).equals(told.status());
    }

    void dropOutdated() {
        notice = notice.filter(told -> !isOutdated(told));
    }

    /** Why this peer is no member, according to the notice that is believed. */
    Optional<Fault> reason() {
        return notice.map(Notice::reason);
    }
}
