package org.kindling.peer.boundary.file;

import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.file.FileStep;

/** The answer to a {@link FileRequest}. */
public sealed interface FileReply {

    record Piece(Bytes bytes) implements FileReply {}

    /** @param bytes the offset at which to continue; the size only once the content is verified and on disk */
    record Received(long bytes) implements FileReply {}

    record Begun() implements FileReply {}

    /** @param received since the last such reply; their signatures are unchecked */
    record Cheques(List<FileStep.Rent> received) implements FileReply {}

    record Refused(FileRefusal reason) implements FileReply {}
}
