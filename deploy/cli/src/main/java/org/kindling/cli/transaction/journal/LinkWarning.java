package org.kindling.cli.transaction.journal;

import java.io.IOException;
import java.util.Optional;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.StatusText;

/** What a command says before it gives a transaction to a peer without links. */
final class LinkWarning {
    private LinkWarning() {}

    /** Empty if the peer has a link, needs none, or does not tell. */
    static Optional<String> of(PeerOption peer) {
        StatusAnswer status;
        try {
            status = peer.client().status();
        } catch (IOException reportedBySubmission) {
            return Optional.empty();
        }
        if (status.links() > 0 || StatusText.needsNoLink(status)) {
            return Optional.empty();
        }
        return Optional.of("warning: this peer has no links, so what it is given reaches others only once it has one"
                + StatusText.remedyForLinks(status, peer.asTyped()));
    }
}
