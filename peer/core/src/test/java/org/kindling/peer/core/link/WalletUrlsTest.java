package org.kindling.peer.core.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.message.Message;

final class WalletUrlsTest {
    private static final WalletUrl OLD = new WalletUrl("http://192.168.1.20:8080");
    private static final WalletUrl NEW = new WalletUrl("http://192.168.1.77:8080");
    private static final WalletUrl NAME = new WalletUrl("http://kindling-0123456789ab.local:8080");
    private static final WalletUrl OTHER = new WalletUrl("http://192.168.1.30:8080");
    private static final WalletUrl OTHERS_NAME = new WalletUrl("http://kindling-ba9876543210.local:8080");
    private static final LinkId FIRST = new LinkId(Direction.OUTBOUND, 1);
    private static final LinkId SECOND = new LinkId(Direction.OUTBOUND, 2);

    private final Outbox out = new Outbox();
    private final WalletUrls urls = new WalletUrls(out);

    @Test
    void aPeerThatServesNoWalletsNamesThePresentAddressAndTheNameOfALinkedOne() {
        urls.established(FIRST);
        urls.established(SECOND);

        urls.received(FIRST, NAME);
        urls.received(FIRST, OLD);
        urls.received(SECOND, OTHERS_NAME);
        urls.received(SECOND, OTHER);
        urls.received(FIRST, NEW);

        assertThat(urls.known()).containsExactly(NEW, NAME, OTHER, OTHERS_NAME);
    }

    @Test
    void theAddressIsToldLastBecauseEarlierReleasesKeepOnlyThat() {
        urls.serve(OLD);
        urls.serve(NAME);
        urls.serve(NEW);

        urls.established(FIRST);

        assertThat(out.drain())
                .containsExactly(
                        new Action.Send(FIRST, new Message.ServesWallets(NAME)),
                        new Action.Send(FIRST, new Message.ServesWallets(NEW)));
    }
}
