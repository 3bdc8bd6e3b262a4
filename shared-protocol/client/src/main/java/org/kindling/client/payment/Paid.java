package org.kindling.client.payment;

import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/**
 * The receipt of a payment with an id, which is final.
 *
 * @param transaction the same for all callers; empty if the id was used before a fork, whose ledger has neither that
 *     transaction nor its terms
 * @param isRepetition whether another call has made the payment
 */
public record Paid(String id, Optional<Hash> transaction, boolean isRepetition) {}
