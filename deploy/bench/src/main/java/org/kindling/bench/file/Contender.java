package org.kindling.bench.file;

import java.io.IOException;
import java.nio.file.Path;

/** A program that copies files from one of its processes to another. */
interface Contender {

    /**
     * Starts both processes, copies once, and ends them.
     *
     * @param source a file, or a folder of files
     * @param directory empty, for all that the processes write
     */
    Round copy(Path source, Path directory) throws IOException;
}
