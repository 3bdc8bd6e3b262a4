package org.kindling.cli.support;

import com.fasterxml.jackson.databind.JsonNode;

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

    public static String ofBlock(JsonNode block) {
        return block.has("status") ? block.path("status").asText() + ", " + details(block) : "not on the best chain";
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
