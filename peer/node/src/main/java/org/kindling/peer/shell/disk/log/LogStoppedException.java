package org.kindling.peer.shell.disk.log;

import java.io.IOException;

/** A log accepts no more writes until the next start, because its content on disk is uncertain. */
final class LogStoppedException extends IOException {
    private static final long serialVersionUID = 1L;

    LogStoppedException(String message) {
        super(message);
    }

    LogStoppedException(String message, IOException cause) {
        super(message, cause);
    }
}
