package org.kindling.cli.confirm;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import org.kindling.api.PeerRoutes;
import org.kindling.api.status.StatedTime;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling confirm date}: the operator's word that the clock of a validator is right. */
@Command(
        name = "date",
        description = {
            "Confirm today's date to a validator that was switched off for long.",
            "A validator cannot tell a long break from a wrong clock, and a block in the future stops the network until then."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = {
            "  kindling confirm date 2030-01-31 --data me",
            "",
            "Needed only if 'kindling status' asks for it: another peer, a tracker, a phone or a payment does the same."
        })
final class ConfirmDateCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Parameters(paramLabel = "YYYY-MM-DD", description = "Today's date, from a calendar and not from this machine.")
    private String date;

    @Override
    public void run() {
        StatedTime stated = new StatedTime(noon());
        StatedTime own = peer.query(client -> client.call(PeerRoutes.CONFIRM_TIME.at(), stated));
        printer.result(own, "confirmed; the time of the peer is " + own.time().truncatedTo(ChronoUnit.SECONDS));
    }

    private Instant noon() {
        try {
            return LocalDate.parse(date.strip())
                    .atTime(LocalTime.NOON)
                    .atZone(ZoneId.systemDefault())
                    .toInstant();
        } catch (DateTimeParseException e) {
            throw new CommandFailed(
                    ExitCode.USAGE, "'" + date + "' is no date; write year, month and day, such as 2030-01-31", e);
        }
    }
}
