package org.kindling.cli.support;

import java.util.List;
import java.util.Optional;
import org.kindling.client.payment.Outcome;
import org.kindling.protocol.crypto.Hash;

/**
 * What a command that has not succeeded knows of its effect on the ledger; a part of its JSON.
 *
 * @param transactions those that are made, or still may be
 * @param continues true if an earlier run has begun the command; else absent
 */
public record WriteReport(Outcome outcome, List<Hash> transactions, Optional<Boolean> continues) {
    public static final WriteReport NOT_MADE = new WriteReport(Outcome.NOT_MADE, List.of(), Optional.empty());
}
