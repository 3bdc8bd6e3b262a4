package org.kindling.peer.shell.net;

import java.io.IOException;

/** The other end has proven this peer's own node key, but is another process. */
final class SameKeyException extends IOException {
    private static final long serialVersionUID = 1L;

    SameKeyException() {
        super("another peer with the same node key answers there, as after copying a data directory");
    }
}
