package org.kindling.localnet.demo;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import org.kindling.localnet.FigureTable;

/** Prints one line per event of the demonstration, and its progress in between. */
public final class DemoOutput {
    private static final long PROGRESS_EVERY_MILLIS = 5_000;

    private final PrintWriter out;
    private final boolean isTerminal;
    private final long startNanos = System.nanoTime();
    private long lastProgressMillis;
    private boolean hasOpenLine;

    /** @param isTerminal whether the progress line may be overwritten; otherwise one is printed every few seconds */
    public DemoOutput(PrintWriter out, boolean isTerminal) {
        this.out = out;
        this.isTerminal = isTerminal;
    }

    /** Prints an event with its time. */
    public synchronized void event(String text) {
        clear();
        out.println(elapsed() + "  " + text);
        out.flush();
    }

    /** Prints a line without a time. */
    public synchronized void plain(String text) {
        clear();
        out.println(text);
        out.flush();
    }

    /** Prints the current state. */
    synchronized void progress(String text) {
        long now = millis();
        if (isTerminal) {
            out.print("\r\u001b[2K" + elapsed() + "  " + text);
            hasOpenLine = true;
        } else if (now - lastProgressMillis >= PROGRESS_EVERY_MILLIS) {
            lastProgressMillis = now;
            out.println(elapsed() + "  … " + text);
        }
        out.flush();
    }

    /** Prints the figures at the end, and a summary. */
    public synchronized void verdict(DemoResult demoResult) {
        clear();
        out.println();
        FigureTable.rows(demoResult.figures())
                .forEach(row -> out.printf(Locale.ROOT, "  %-28s %s%n", row.get(0), row.get(1)));
        out.println();
        out.println(demoResult.summary());
        out.flush();
    }

    private void clear() {
        if (hasOpenLine) {
            out.print("\r\u001b[2K");
            hasOpenLine = false;
        }
    }

    private long millis() {
        return Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
    }

    private String elapsed() {
        return String.format(Locale.ROOT, "%6.1f s", millis() / 1000.0);
    }
}
