package org.kindling.api.ledger;

import java.util.List;
import org.kindling.api.json.JsonInline;

/** Several signed transactions, as an array. */
public record SubmitAllRequest(@JsonInline List<SubmitRequest> transactions) {
    /** Transactions in one request. */
    public static final int TRANSACTIONS_MAX = 1_000;
}
