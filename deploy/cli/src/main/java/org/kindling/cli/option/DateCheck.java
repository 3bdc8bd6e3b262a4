package org.kindling.cli.option;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Optional;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.PeerClient;

/** Keeps a command from confirming a wrong date. */
public final class DateCheck {
    private DateCheck() {}

    /** A validator that was off takes a transaction as a witness of its time, although it may have the same clock. */
    public static void require(PeerClient peer) {
        Optional<Instant> unconfirmed;
        try {
            unconfirmed = peer.network().unconfirmedTime();
        } catch (IOException reportedBySubmission) {
            return;
        }
        unconfirmed.ifPresent(ofPeer -> {
            LocalDate date = LocalDate.ofInstant(ofPeer, ZoneId.systemDefault());
            boolean isSameDay = Duration.between(ofPeer, Instant.now()).abs().toDays() == 0;
            if (!isSameDay || !Terminal.agrees("The network has been off for a while. Is today " + date + "?")) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                "the peer takes today for " + date
                                        + "; nothing was sent; correct the clock that is wrong, and restart the peer")
                        .because("time-differs");
            }
        });
    }
}
