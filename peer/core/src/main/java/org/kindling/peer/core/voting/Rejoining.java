package org.kindling.peer.core.voting;

import java.util.List;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Voter;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Slot;

/**
 * Whether a validator can change to the other side of a conflict. A key never votes from an earlier source again, so
 * that side must get beyond the last one without it.
 */
public final class Rejoining {
    /** A third, less the error of adding shares. */
    private static final double BLOCKING_SHARE = 1.0 / 3 - 1e-9;

    private Rejoining() {}

    /** Whether that side needs this key, by itself or together with the others that have voted here. */
    public static boolean wouldStall(PublicKey own, LastSigned signed, PeerView here, PeerView there) {
        Slot justified = there.finality().justified().slot();
        List<Voter> voters = there.voters();
        long all = voters.stream().mapToLong(Voter::stake).sum();
        boolean isNeededAlone = voters.stream().anyMatch(voter -> voter.key().equals(own) && 3 * voter.stake() >= all);
        List<PublicKey> beyond = here.certificate()
                .filter(last -> last.content().source().slot().isAfter(justified))
                .map(Certificate::signers)
                .orElse(List.of());
        double silenced = there.turnout(Certificate.VOTERS_MAX).heaviest().stream()
                .filter(validator -> validator.key().equals(own) || beyond.contains(validator.key()))
                .mapToDouble(PeerView.Validator::weight)
                .sum();
        return signed.source().isAfter(justified) && (isNeededAlone || silenced >= BLOCKING_SHARE);
    }
}
