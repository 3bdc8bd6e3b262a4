package org.kindling.peer.shell.acme;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What to order from which authority. The operator has accepted its terms.
 *
 * @param name a host name in lower case, or an IP address without brackets
 * @param authority the URL of its ACME directory
 * @param root a PEM file with the roots that its own HTTPS uses; empty for those of the system
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record AcmeOptions(String name, URI authority, Optional<Path> root) {
    /** The only port at which an authority validates by TLS (RFC 8737 §3). */
    public static final int PORT = 443;
}
