package org.kindling.peer.club.partners;

import io.vertx.core.Vertx;
import java.util.Optional;
import org.kindling.peer.club.partners.step.PostAction;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.WalletUrl;

/** Posts a letter as a peer does. Rationale: a ledger needs thousands of accounts to write a large one itself. */
public final class PartnerPost {
    private PartnerPost() {}

    public static byte[] send(String url, Hash password, byte[] letter) throws Exception {
        Vertx vertx = Vertx.vertx();
        PartnerHttp http = new PartnerHttp(vertx, WayOut.DIRECT);
        try {
            return vertx.timer(1)
                    .compose(onLoop -> http.post(new PostAction.Envelope(
                            new WalletUrl(url), password, Bytes.wrap(letter), Optional.empty(), 60_000)))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get();
        } finally {
            http.close();
            vertx.close().await();
        }
    }
}
