package org.kindling.peer.shell.diagnosis;

import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;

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
                    "to readmit it, an administrator runs: kindling member promote " + key.hex()
                            + " --role member --data DIR --admin-key FILE; this peer then continues by itself");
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

    /** The problem and its remedy, for a log or an error. */
    public String text() {
        return "this peer is no member of the network: " + words + "; " + remedy;
    }
}
