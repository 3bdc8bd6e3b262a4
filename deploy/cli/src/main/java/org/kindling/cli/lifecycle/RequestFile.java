package org.kindling.cli.lifecycle;

import java.nio.file.Path;
import org.kindling.localnet.process.Stopper;

/** A file whose creation replaces a signal, which Windows lacks. The process that watches for it deletes it. */
public record RequestFile(Path file) {
    private static final long POLL_MILLIS = 500;

    boolean take() {
        return file.toFile().delete();
    }

    /**
     * Discards a request to an earlier process, and watches for new ones until the result is stopped.
     *
     * @param action called on a thread of this name
     */
    public Stopper watch(String thread, Runnable action) {
        take();
        Stopper end = new Stopper();
        Thread watch = new Thread(
                () -> {
                    while (!end.pause(POLL_MILLIS)) {
                        if (take()) {
                            action.run();
                        }
                    }
                },
                thread);
        watch.setDaemon(true);
        watch.start();
        return end;
    }
}
