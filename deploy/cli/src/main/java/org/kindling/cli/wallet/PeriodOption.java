package org.kindling.cli.wallet;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ledger.QueryTime;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code --since} and {@code --until}: a period, both limits included. */
public final class PeriodOption {
    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = First.class,
            description = "Only entries from this date or date-time on, such as 2026-01-31 or 2026-01-31T18:30:00Z"
                    + " (UTC).")
    private @Nullable Instant since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = Last.class,
            description = "Only entries up to this date or date-time; a date includes the whole day.")
    private @Nullable Instant until;

    public Optional<Instant> since() {
        return Optional.ofNullable(since);
    }

    public Optional<Instant> until() {
        return Optional.ofNullable(until);
    }

    /** Rejects a period that ends before it begins. */
    public void check() {
        if (since != null && until != null && since.isAfter(until)) {
            throw new CommandFailed(ExitCode.USAGE, "--since is later than --until");
        }
    }

    static final class First implements ITypeConverter<Instant> {
        @Override
        public Instant convert(String text) {
            return parse(text, QueryTime::first);
        }
    }

    static final class Last implements ITypeConverter<Instant> {
        @Override
        public Instant convert(String text) {
            return parse(text, QueryTime::last);
        }
    }

    private static Instant parse(String text, Function<String, Instant> parser) {
        try {
            return parser.apply(text.strip());
        } catch (DateTimeException e) {
            throw new TypeConversionException("'" + text + "' is not " + QueryTime.FORMS);
        }
    }
}
