package org.kindling.api.ledger;

import java.util.List;
import java.util.Optional;
import org.kindling.api.chain.Assessment;
import org.kindling.api.chain.FinalityTime;
import org.kindling.api.chain.HeaderSummary;
import org.kindling.api.json.JsonInline;
import org.kindling.protocol.crypto.PublicKey;

/**
 * One block with its transactions.
 *
 * @param guilty validators that it proves to have signed contradicting votes; absent if there are none
 * @param assessment absent unless it is on the best chain
 */
public record BlockAnswer(
        @JsonInline HeaderSummary header,
        List<TransactionSummary> transactions,
        boolean onBestChain,
        Optional<List<PublicKey>> guilty,
        @JsonInline Optional<Assessment> assessment,
        @JsonInline FinalityTime finalityTime) {}
