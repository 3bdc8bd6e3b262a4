package org.kindling.cli.support;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations such as {@code 500ms}, {@code 40s}, {@code 2m} and {@code 1h}, and prints them rounded. */
public final class Durations {
    private static final Pattern PATTERN = Pattern.compile("([0-9]{1,9})(ms|s|m|h|d)");

    private Durations() {}

    /** @param option for the error message */
    public static Duration positive(String option, String text) {
        Duration duration = parse(option, text);
        if (duration.isZero()) {
            throw new CommandFailed(ExitCode.USAGE, option + " is " + text.strip() + "; it must be longer than 0");
        }
        return duration;
    }

    /** Rounds to one unit: {@code 12 s}, {@code 3 min}, {@code 5 h}, {@code 4 days}. */
    public static String approximate(Duration duration) {
        if (duration.toMinutes() < 2) {
            return duration.toSeconds() + " s";
        }
        if (duration.toHours() < 2) {
            return duration.toMinutes() + " min";
        }
        return duration.toHours() < 48 ? duration.toHours() + " h" : duration.toDays() + " days";
    }

    private static Duration parse(String option, String text) {
        Matcher matcher = PATTERN.matcher(text.strip());
        if (!matcher.matches()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    option + " is '" + text + "', which is not a duration; write it like 500ms, 40s, 2m, 1h or 7d");
        }
        long count = Long.parseLong(matcher.group(1));
        return switch (matcher.group(2)) {
            case "ms" -> Duration.ofMillis(count);
            case "s" -> Duration.ofSeconds(count);
            case "m" -> Duration.ofMinutes(count);
            case "h" -> Duration.ofHours(count);
            default -> Duration.ofDays(count);
        };
    }
}
