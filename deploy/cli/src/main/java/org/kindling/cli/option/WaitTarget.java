package org.kindling.cli.option;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.StatusText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The state a transaction must reach before a command returns. */
sealed interface WaitTarget {
    String FINAL = "final";

    /** The transaction is on the peer's disk. */
    record Logged() implements WaitTarget {
        @Override
        public String words() {
            return "the peer to know the transaction";
        }

        @Override
        public Optional<String> missing(JsonNode transaction) {
            return Optional.empty();
        }
    }

    /** The transaction is at this depth on the best chain; its own block counts as 1. */
    record Available(int depth) implements WaitTarget {
        @Override
        public String words() {
            return "the transaction to be " + depth + " deep";
        }

        @Override
        public Optional<String> missing(JsonNode transaction) {
            return transaction.path("depth").asLong() >= depth
                    ? Optional.empty()
                    : Optional.of("it is " + StatusText.ofTransaction(transaction));
        }
    }

    record Final() implements WaitTarget {
        @Override
        public String words() {
            return "the transaction to be final";
        }

        @Override
        public Optional<String> missing(JsonNode transaction) {
            return transaction.path("status").asText().equals(FINAL)
                    ? Optional.empty()
                    : Optional.of("it is " + StatusText.ofTransaction(transaction));
        }
    }

    /** The state in words, for a message. */
    String words();

    /**
     * Describes why the state is not reached yet; empty when it is.
     *
     * @param transaction as the API reports it; not dropped
     */
    Optional<String> missing(JsonNode transaction);

    /** Parses {@code --wait}. */
    final class Converter implements ITypeConverter<WaitTarget> {
        private static final String AVAILABLE = "available:";

        @Override
        public WaitTarget convert(String text) {
            if (text.startsWith(AVAILABLE)) {
                return new Available(Count.between(text.substring(AVAILABLE.length()), 1, 1_000_000_000));
            }
            return switch (text) {
                case "logged" -> new Logged();
                case FINAL -> new Final();
                default ->
                    throw new TypeConversionException("'" + text
                            + "' is not logged, available:N (a number of blocks, such as available:1) or final");
            };
        }
    }
}
