package org.kindling.cli.transaction;

import java.util.Arrays;
import org.kindling.cli.option.LedgerText;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.protocol.Printable;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.Purpose;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code --category} and {@code --reference}: what a booking or a request is for. */
public final class PurposeOption {
    /** For {@code --help}. */
    public static final String KINDS = "payment, deposit, withdrawal, dues, expense, correction or write-off";

    /** The description of {@code --category}. */
    public static final String CATEGORY = "Heading by which statements add up, such as Food; at most 40 characters.";

    @Option(names = "--category", paramLabel = "TEXT", converter = LedgerText.class, description = CATEGORY)
    private String category = "";

    @Option(
            names = "--reference",
            paramLabel = "TEXT",
            converter = LedgerText.class,
            description = "What it is for, at most 140 characters. Permanent.")
    private String reference = "";

    public Purpose of(Purpose.Kind kind) {
        return of(kind, category, reference);
    }

    /** Fails with a message if a text does not fit. */
    public static Purpose of(Purpose.Kind kind, String category, String reference) {
        try {
            return new Purpose(kind, category, reference);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, e.getMessage() + "; nothing was signed", e);
        }
    }

    /** Such as {@code expense, Food: Cake}. */
    public static String words(Purpose purpose) {
        return Slug.of(purpose.kind())
                + (purpose.category().isEmpty() ? "" : ", " + Printable.line(purpose.category()))
                + (purpose.reference().isEmpty() ? "" : ": " + Printable.line(purpose.reference()));
    }

    /** Reads one of the {@link #KINDS}. */
    public static final class Kind implements ITypeConverter<Purpose.Kind> {
        @Override
        public Purpose.Kind convert(String text) {
            return Arrays.stream(Purpose.Kind.values())
                    .filter(kind -> Slug.of(kind).equals(text))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException("'" + text + "' is not " + KINDS));
        }
    }
}
