package org.kindling.client.file;

/** Adds up the progress of several threads in one stage. */
final class StageCounter {

    private final FileProgress progress;
    private final FileProgress.Stage stage;
    private final long total;
    private long done;

    StageCounter(FileProgress progress, FileProgress.Stage stage, long total) {
        this.progress = progress;
        this.stage = stage;
        this.total = total;
    }

    /** @param more negative if work must be done again */
    synchronized void add(long more) {
        done += more;
        progress.at(stage, done, total);
    }
}
