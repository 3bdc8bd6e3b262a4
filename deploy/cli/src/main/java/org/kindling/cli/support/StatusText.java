package org.kindling.cli.support;

import com.fasterxml.jackson.databind.JsonNode;
import org.kindling.api.chain.Assessment;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.ledger.BlockAnswer;
import org.kindling.protocol.Slug;

/** Describes the assurance of a block or a transaction in words, from the fields that the API of a peer reports. */
public final class StatusText {
    private static final int PERCENT = 100;

    private StatusText() {}

    /** Status of a transaction that was not dropped. */
    public static String ofTransaction(JsonNode transaction) {
        String status = transaction.path("status").asText();
        return transaction.has("depth")
                ? status + ", in block " + transaction.path("height").asLong() + ", " + details(transaction)
                : status + ", in no block yet";
    }

    public static String ofBlock(BlockAnswer block) {
        return block.assessment()
                .map(assessment -> Slug.of(assessment.status()) + ", " + details(assessment))
                .orElse("not on the best chain");
    }

    private static String details(Assessment assessment) {
        String backing = assessment
                .backing()
                .map(share -> ", backed by " + (int) (share * PERCENT) + " % of the votes")
                .orElse("");
        String contradicted = assessment.status() == Confirmation.CONFLICT
                ? "; a conflicting checkpoint is final, see 'kindling status'"
                : "";
        return assessment.depth() + " deep" + backing + contradicted;
    }

    private static String details(JsonNode item) {
        String backing = item.has("backing")
                ? ", backed by " + (int) (item.path("backing").asDouble() * PERCENT) + " % of the votes"
                : "";
        String contradicted = item.path("status").asText().equals("conflict")
                ? "; a conflicting checkpoint is final, see 'kindling status'"
                : "";
        return item.path("depth").asLong() + " deep" + backing + contradicted;
    }
}
