package org.kindling.api.ledger;

import java.util.List;
import java.util.Optional;

/**
 * A page of pending transactions, highest fee first.
 *
 * @param size number of all pending transactions
 * @param next the parameter {@code after} of the next page; absent on the last one, and from earlier peers
 */
public record MempoolAnswer(int size, List<TransactionSummary> transactions, Optional<String> next) {}
