package org.kindling.peer.boundary.file;

import org.kindling.protocol.Bytes;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.identity.NodeId;

/** What a local client wants of the files of a peer. The runtime decides who may ask. */
public sealed interface FileRequest {

    /** Answered with a verified {@link FileReply.Piece}, from the disk or from other peers. */
    record Read(Content content, int piece) implements FileRequest {}

    /**
     * Continues the upload of a listed content; answered with {@link FileReply.Received}. Bytes at another offset than
     * the next one are ignored, so an empty upload asks where to resume.
     */
    record Upload(Content content, long offset, Bytes bytes) implements FileRequest {}

    /** Begins to verify every stored piece, and to audit every holder; answered with {@link FileReply.Begun}. */
    record Check() implements FileRequest {}

    /** Sends a cheque to a linked peer; answered with {@link FileReply.Begun}, or refused as unavailable. */
    record Pay(NodeId holder, FileStep.Rent rent) implements FileRequest {}

    /** Answered with {@link FileReply.Cheques} once there are any. Only the latest of these requests is answered. */
    record Collect() implements FileRequest {}
}
