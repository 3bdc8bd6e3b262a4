package org.kindling.cli.file;

import java.time.Duration;
import org.kindling.api.file.FileSizes;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.support.Count;
import org.kindling.client.file.FileProgress;

/** One line on a terminal that shows how far a transfer is. Without a terminal it prints nothing. */
final class ProgressLine implements FileProgress {
    private static final Duration INTERVAL = Duration.ofMillis(200);

    private final boolean isShown = Terminal.isAttached();
    private long shownNanos = System.nanoTime();
    private int width;

    @Override
    public synchronized void at(Stage stage, long done, long total) {
        if (isShown && total > 0 && System.nanoTime() - shownNanos >= INTERVAL.toNanos()) {
            shownNanos = System.nanoTime();
            String bytes = FileSizes.words(done) + " of " + FileSizes.words(total) + ", " + 100 * done / total + " %";
            String files = done + " of " + Count.of(total, "file");
            show(
                    switch (stage) {
                        case HASHING -> "reading: " + bytes;
                        case RECORDING -> "waiting for a block: " + files;
                        case UPLOADING -> "sending to the peer: " + bytes;
                        case COPYING -> "waiting for copies: " + files;
                        case DOWNLOADING -> "getting: " + bytes;
                    });
        }
    }

    /** Makes room for other output. */
    synchronized void clear() {
        if (width > 0) {
            show("");
        }
    }

    /** Uses no escape sequences, which some consoles of Windows would print. */
    private void show(String text) {
        System.err.print("\r" + " ".repeat(width) + "\r" + text);
        System.err.flush();
        width = text.length();
    }
}
