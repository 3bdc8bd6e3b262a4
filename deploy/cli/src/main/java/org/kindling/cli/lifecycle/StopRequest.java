package org.kindling.cli.lifecycle;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.kindling.localnet.process.Stopper;

/**
 * An empty file in a locked directory, which asks the process that has the lock to shut down.
 *
 * <p>Rationale: Windows has no SIGTERM, and a signal does not reach into a container. The right to write the directory
 * is the right to stop its process.
 *
 * @param directory the locked directory
 */
public record StopRequest(Path directory) {
    private Path file() {
        return directory.resolve("stop.request");
    }

    /** Must be repeated until the process ends, because one that is still starting discards it. */
    public void send() throws IOException {
        try {
            Files.createFile(file());
        } catch (FileAlreadyExistsException e) {
            // It has not been seen yet.
        }
    }

    /** @return whether there was a request, which is now deleted */
    public boolean take() {
        return new RequestFile(file()).take();
    }

    /**
     * Discards a request to an earlier process, and watches for a new one until the result is stopped.
     *
     * @param stop called on another thread
     */
    public Stopper watch(Runnable stop) {
        return new RequestFile(file()).watch("stop-request", stop);
    }
}
