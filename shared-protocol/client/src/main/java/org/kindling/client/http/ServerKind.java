package org.kindling.client.http;

/**
 * The kind of a server, for error messages.
 *
 * @param noun such as {@code peer}
 * @param hint what to check if it does not answer
 */
public record ServerKind(String noun, String hint) {
    public static final ServerKind PEER =
            new ServerKind("peer", "is it running? 'kindling peer' prints where its API is");
}
