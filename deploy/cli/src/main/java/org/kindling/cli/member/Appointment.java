package org.kindling.cli.member;

import java.util.Optional;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.Printer;
import org.kindling.peer.boundary.Forecast.Objection;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.membership.MemberRole;

/** The check before a wallet uses an invitation that makes it a validator: as for {@code member promote}. */
public final class Appointment {
    private Appointment() {}

    /** States the effect, and fails unless a peer is ready to vote with this key or the step is forced. */
    public static void check(PublicKey key, PeerOption peer, Printer printer, boolean isForced) {
        Prediction prediction = Prediction.afterContact(peer, key, Optional.of(MemberRole.VALIDATOR));
        if (!prediction.isNewKey() || prediction.is(Objection.ALREADY_WAITING)) {
            return; // the peer refuses the join, with its reason
        }
        Roster roster = Roster.of(peer, printer);
        new Effects(roster, prediction).ofDecision(/* isOwnPeer= */ false).forEach(printer::message);
        Objections objections = new Objections(roster, prediction, " --admin-key FILE --data DIR");
        objections.words().ifPresent(objection -> {
            if (!isForced) {
                throw objections.refusal(objection);
            }
            printer.message("warning: " + objection + "; --force overrides this");
        });
    }
}
