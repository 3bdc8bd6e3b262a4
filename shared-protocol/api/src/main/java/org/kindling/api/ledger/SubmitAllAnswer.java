package org.kindling.api.ledger;

import java.util.List;
import org.kindling.api.json.JsonInline;

/** The result for each submitted transaction, in the same order, as an array. */
public record SubmitAllAnswer(@JsonInline List<SubmitResult> results) {}
