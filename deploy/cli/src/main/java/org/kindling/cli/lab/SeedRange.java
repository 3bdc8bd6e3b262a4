package org.kindling.cli.lab;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;

/** The seeds {@code from} to {@code to}, both included, as {@code --seeds} gives them. */
public record SeedRange(long from, long to) {
    private static final Pattern SEEDS = Pattern.compile("([0-9]{1,18})(?:\\.\\.([0-9]{1,18}))?");
    private static final long RUNS_MAX = 100_000;

    public static SeedRange parse(String text) {
        Matcher matcher = SEEDS.matcher(text.strip());
        if (!matcher.matches()) {
            throw new CommandFailed(ExitCode.USAGE, "--seeds is '" + text + "'; write it like 7 or 1..100");
        }
        long from = Long.parseLong(matcher.group(1));
        long to = matcher.group(2) == null ? from : Long.parseLong(matcher.group(2));
        if (to < from || to - from >= RUNS_MAX) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--seeds is '" + text + "', which is not 1 to " + RUNS_MAX + " seeds");
        }
        return new SeedRange(from, to);
    }

    @Override
    public String toString() {
        return from + ".." + to;
    }
}
