package org.kindling.cli.wallet.send;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.LedgerText;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.PaymentReference;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code --reference}: what a payment is for. */
final class ReferenceOption {
    @Option(
            names = "--reference",
            paramLabel = "TEXT",
            converter = Text.class,
            description =
                    "What the payment is for, at most 140 characters. Public and permanent. With --nonce, or under"
                            + " version 1 of the rules, it takes a second transaction and a second fee.")
    private @Nullable String text;

    Optional<String> text() {
        return Optional.ofNullable(text);
    }

    /** Accepts the text of a {@link PaymentReference}. */
    static final class Text implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            try {
                return new PaymentReference(Hash.ZERO, new LedgerText().convert(text)).text();
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
