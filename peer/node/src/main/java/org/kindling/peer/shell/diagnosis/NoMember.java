package org.kindling.peer.shell.diagnosis;

import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Address;

/** Why this peer is no member of its network, and how it becomes one. */
public record NoMember(Fault fault, String words, String remedy) {
    /** Empty if it is a member or still joins, and in an open network. */
    public static Optional<NoMember> of(PeerView view) {
        return view.membership().refusal().map(fault -> of(fault, view));
    }

    private static NoMember of(Fault fault, PeerView view) {
        PublicKey key = view.self().content().key();
        PeerView.Membership membership = view.membership();
        boolean wasKnown = membership.role().isPresent()
                || membership.isInvited()
                || view.memberKey(key).changes() > 0;
        if (fault == Fault.NOT_A_MEMBER && wasKnown) {
            return new NoMember(
                    fault,
                    "it was removed by an administrator",
                    "to readmit it, " + promotion(key.hex()) + "; this peer then continues by itself");
        }
        return new NoMember(
                fault,
                switch (fault) {
                    case NOT_A_MEMBER -> "it has no invitation";
                    case APPROVALS_MISSING -> "too few of the present administrators have approved its invitation";
                    default -> "it has " + fault.text();
                },
                "ask an administrator for a new invitation (kindling invite create), and start this peer again with --join INVITATION");
    }

    /** Why a transaction of this key is refused as {@code not-a-member}, and the remedy. */
    public static String refusalOf(PublicKey sender, PeerView view) {
        String ofAnother = Fault.NOT_A_MEMBER.text() + "; to admit it, " + promotion("KEY");
        if (view.spec().membership().isPrivate()) {
            return of(view).map(NoMember::text).orElse(ofAnother);
        }
        if (view.memberKey(sender).role().isPresent()) {
            return ofAnother;
        }
        if (view.memberKey(sender).changes() > 0) {
            return "this account was removed from the network; to readmit it, " + promotion(sender.hex());
        }
        boolean isJoining = view.waitingOf(Address.of(sender)).stream()
                        .anyMatch(waiting -> PayloadKind.of(waiting) == PayloadKind.JOIN)
                || (sender.equals(view.self().content().key())
                        && view.membership().isInvited()
                        && view.membership().refusal().isEmpty());
        return isJoining
                ? "this account is still joining the network; send it again once 'kindling member list' shows the account"
                : "only members write in this network; join with its published link, or an invitation from an"
                        + " administrator: kindling wallet join WALLET LINK --wait final";
    }

    private static String promotion(String key) {
        return "an administrator runs: kindling member promote " + key + " --role member --data DIR --admin-key FILE";
    }

    /** The problem and its remedy, for a log or an error. */
    public String text() {
        return "this peer is no member of the network: " + words + "; " + remedy;
    }
}
