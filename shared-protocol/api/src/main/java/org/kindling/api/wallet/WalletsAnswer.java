package org.kindling.api.wallet;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.identity.WalletUrl;

/**
 * Where wallets are served.
 *
 * @param urls of this peer first, if it serves them, then of linked peers
 * @param link opens the network in a wallet; empty without URLs
 * @param listener of this peer; only its operator is told
 */
public record WalletsAnswer(List<String> urls, Optional<String> link, Optional<Listener> listener) {
    public WalletsAnswer(List<String> urls, Optional<String> link) {
        this(urls, link, Optional.empty());
    }

    /**
     * The public listener of a peer.
     *
     * @param url empty while its certificate names no host
     * @param lanUrl with the name that the peer announces in the local network
     * @param certifiedUntil the end of its certificate
     */
    public record Listener(
            Optional<String> url,
            Optional<String> lanUrl,
            Optional<Instant> certifiedUntil,
            Optional<Warning> warning) {
        /** One line for people; empty without a URL. */
        public Optional<String> describe() {
            return url.map(own -> own + lanUrl.map(name -> " and " + name).orElse("") + remark(own));
        }

        private String remark(String own) {
            if (own.startsWith("http:")) {
                return new WalletUrl(own).isLoopback() ? "" : "  (not encrypted: only for a network that you trust)";
            }
            return certifiedUntil.map(end -> "  (certified until " + end + ")").orElse("");
        }
    }

    /** What keeps phones from connecting, now or soon. */
    public record Warning(String words, String remedy) {}
}
