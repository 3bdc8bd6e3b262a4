package org.kindling.api.status;

/**
 * The result of confirming that a copied key has never signed.
 *
 * @param wasAwaited false if the peer did not wait for that, so that nothing has changed
 */
public record FirstStartAnswer(boolean wasAwaited) {}
