package org.kindling.peer.shell.disk;

import java.nio.file.Path;
import org.kindling.protocol.Slug;

/**
 * A difference between what a file should contain and what was found, and how it was handled. The opener of the files
 * decides where it is logged.
 *
 * <p>Rationale: this package uses no logger, so tests can read the same reports as an operator.
 *
 * @param kind how it was handled
 * @param file the affected file
 * @param text what was found, at which offset, and where the bytes were saved
 */
public record DiskReport(Kind kind, Path file, String text) {
    /** How it was handled. */
    public enum Kind {
        /** The end of a log was half-written at a crash, and was cut off. */
        TAIL_CUT,
        /** Part of a file is corrupted; the rest is kept. */
        DAMAGE_SKIPPED,
        /** A damaged copy was restored from another one. */
        REPAIRED,
        /** An unusable file is treated as missing. */
        IGNORED,
        /** A file that should exist does not. */
        MISSING,
        /** A file that is derived from the block log does not match it, or has another format: it is built again. */
        REBUILT,
        /**
         * The index is rebuilt after a crash, as always: an index that was in use is not trusted, and nothing is lost
         * with it. Also after an update that adds entries to it.
         */
        MADE_AGAIN,
        /** How far a long start has come. */
        PROGRESS,
        /** A file could not be written. */
        WRITE_FAILED
    }

    /** What an operator should do about it. */
    public String remedy() {
        return switch (kind) {
            case TAIL_CUT -> "nothing after a crash or power cut: missing blocks are fetched from other peers";
            case DAMAGE_SKIPPED, REPAIRED, IGNORED ->
                "check the disk and the memory of this machine; missing blocks are fetched from other peers";
            case MISSING -> "if the file was deleted by mistake, stop the peer and restore it from a backup";
            case REBUILT -> "nothing if it happens once; if it repeats, make room on the disk or check it for errors";
            case MADE_AGAIN -> "nothing: this is normal after a crash or an update";
            case PROGRESS -> "nothing: later starts take seconds";
            case WRITE_FAILED -> "make room on the disk, and check that the peer may write to its data directory";
        };
    }

    /** Whether this is normal operation, not something an operator should look into. */
    public boolean isOrdinary() {
        return kind == Kind.MADE_AGAIN || kind == Kind.PROGRESS;
    }

    /** One log line: how it was handled, which file, what was found. */
    public String line() {
        return Slug.of(kind) + " file=" + file.getFileName() + " " + text;
    }
}
