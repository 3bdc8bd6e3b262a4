package org.kindling.api.ledger;

/**
 * The balance and nonce of an address.
 *
 * @param nonce of the next transaction, ignoring the mempool
 * @param nextNonce of the next transaction after the pending ones, up to the first gap
 */
public record AccountAnswer(String address, long balance, long nonce, long nextNonce) {}
