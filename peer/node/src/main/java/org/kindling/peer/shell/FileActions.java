package org.kindling.peer.shell;

import io.vertx.core.Promise;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.file.FileTask;

/** The other end of the core's exchange of files, which a running service may be. Used on the peer's event loop. */
public interface FileActions {
    /** Passes a client's request on to the core. */
    void ask(FileRequest request, Promise<FileReply> reply);

    void answer(long number, FileReply reply);

    void run(FileTask task);
}
