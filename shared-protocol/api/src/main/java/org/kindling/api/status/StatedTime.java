package org.kindling.api.status;

import java.time.Instant;

/** The present time according to the operator, or in the answer according to the peer. */
public record StatedTime(Instant time) {}
