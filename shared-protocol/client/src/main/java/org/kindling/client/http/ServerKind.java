package org.kindling.client.http;

/**
 * The kind of a server, for error messages.
 *
 * @param noun such as {@code peer}
 * @param hint what to check if it does not answer
 * @param token where its token is
 */
public record ServerKind(String noun, String hint, String token) {
    public static final ServerKind PEER = new ServerKind(
            "peer",
            "is it running? 'kindling peer' prints where its API is",
            "the content of api.token in the peer's data directory");

    /** The public listener of a peer. */
    public static final ServerKind WALLET_LISTENER = new ServerKind(
            "peer", "is it running, and does it serve wallets?", "the one that the sign-in has returned");

    /** The operator API of a tracker. */
    public static final ServerKind TRACKER = new ServerKind(
            "tracker",
            "is it running? 'kindling tracker --data DIR' prints the address of its admin API",
            "the content of admin.token in the tracker's data directory");
}
