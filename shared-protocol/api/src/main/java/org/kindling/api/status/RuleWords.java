package org.kindling.api.status;

import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import org.kindling.protocol.ledger.RuleSet;

/** Rules in words, for the answers of a peer and for commands. */
public final class RuleWords {
    private static final long KIB = 1 << 10;
    private static final long MIB = 1 << 20;

    private RuleWords() {}

    /** Such as "version 2, rests up to 1h when idle". */
    public static String of(RuleSet rules) {
        return "version " + rules.version()
                + (rules.rests() ? ", rests up to " + time(rules.idleMillis()) + " when idle" : ", never rests")
                + (rules.quotaBytes() > 0 ? ", " + size(rules.quotaBytes()) + " a day are free for each member" : "");
    }

    /** In the largest unit that is exact, as {@code --quota} takes it. */
    public static String size(long bytes) {
        return bytes % MIB == 0 ? bytes / MIB + "MiB" : bytes % KIB == 0 ? bytes / KIB + "KiB" : bytes + "B";
    }

    /** In the largest unit that is exact, as {@code --idle} takes it. */
    public static String time(long millis) {
        for (ChronoUnit unit : List.of(ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES, ChronoUnit.SECONDS)) {
            long length = unit.getDuration().toMillis();
            if (millis % length == 0) {
                return millis / length + unit.name().substring(0, 1).toLowerCase(Locale.ROOT);
            }
        }
        return millis + "ms";
    }
}
