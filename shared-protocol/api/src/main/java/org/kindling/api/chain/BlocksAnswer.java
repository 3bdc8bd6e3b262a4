package org.kindling.api.chain;

import java.util.List;
import org.kindling.api.json.JsonInline;

/** Headers of the best chain, newest first. */
public record BlocksAnswer(List<Entry> blocks) {
    /** One header. */
    public record Entry(
            @JsonInline HeaderSummary header,
            @JsonInline Assessment assessment,
            @JsonInline FinalityTime finalityTime) {}
}
