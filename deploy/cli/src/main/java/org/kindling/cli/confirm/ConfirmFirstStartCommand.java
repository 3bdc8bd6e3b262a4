package org.kindling.cli.confirm;

import org.kindling.api.PeerRoutes;
import org.kindling.api.status.FirstStartAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.Printer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kindling confirm first-start}: the operator's word that a copied key has never signed. */
@Command(
        name = "first-start",
        description = {
            "Confirm to a validator that its copied key has never signed.",
            "If it has, on any machine, this can start a second history without the earlier payments, and cost its stake."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = {"  kindling confirm first-start --data me", "", "Needed only if 'kindling status' asks for it."})
final class ConfirmFirstStartCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Override
    public void run() {
        FirstStartAnswer answer = peer.query(client -> client.call(PeerRoutes.CONFIRM_FIRST_START.at()));
        printer.result(
                answer,
                answer.wasAwaited()
                        ? "confirmed; the validator begins within about ten slots, unless 'kindling status' asks for the"
                                + " date; if the peer restarts before that, confirm again"
                        : "nothing was changed: the peer does not wait for this; see 'kindling status'");
    }
}
