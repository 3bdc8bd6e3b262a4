package org.kindling.api.status;

/**
 * The result of confirming that a network has never run.
 *
 * @param wasAwaited false if the peer did not wait for that, so that nothing has changed
 */
public record FirstStartAnswer(boolean wasAwaited) {}
