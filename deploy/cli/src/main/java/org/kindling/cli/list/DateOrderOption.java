package org.kindling.cli.list;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.list.csv.DateColumn;
import picocli.CommandLine.Option;

/** {@code --date-order}. */
final class DateOrderOption {
    @Option(
            names = "--date-order",
            paramLabel = "ORDER",
            description =
                    "Whether 03-04-27 begins with the day (dmy), month (mdy) or year (ymd), if no other row tells.")
    private DateColumn.@Nullable Order order;

    Optional<DateColumn.Order> order() {
        return Optional.ofNullable(order);
    }
}
