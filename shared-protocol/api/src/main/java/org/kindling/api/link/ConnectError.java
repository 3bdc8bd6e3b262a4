package org.kindling.api.link;

import java.util.Optional;

/**
 * Why no connection was established.
 *
 * @param reason such as {@code unknown-host}
 * @param host where it failed: the proxy if that could not be reached, else the target
 */
public record ConnectError(String reason, String host, Optional<String> proxy) {}
