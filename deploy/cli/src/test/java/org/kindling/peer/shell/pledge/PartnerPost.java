package org.kindling.peer.shell.pledge;

import io.vertx.core.Vertx;
import org.kindling.api.PeerRoutes;
import org.kindling.peer.shell.net.WayOut;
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
                    .compose(onLoop -> http.post(new WalletUrl(url), PeerRoutes.LETTERS.at(), password, letter, 60_000))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get();
        } finally {
            http.close();
            vertx.close().await();
        }
    }
}
