package org.kindling.cli.transaction.journal;

import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/** A command that would take effect twice for the same piped content, and so reads it before its journal is sought. */
public interface PipeReader {
    /** Keeps the content for the run, and returns its SHA-256 hash; empty if the run will fail because of it. */
    Optional<Hash> readPipe();
}
