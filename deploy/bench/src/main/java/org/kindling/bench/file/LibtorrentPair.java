package org.kindling.bench.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.kindling.protocol.internal.Resources;

/**
 * Two sessions of libtorrent with a torrent of version 2, timed from their connection. {@code torrent.py} has the
 * settings.
 *
 * @param python an interpreter that has the module libtorrent
 */
record LibtorrentPair(String python) implements Contender {
    private static final String SCRIPT = "torrent.py";
    private static final String FAILURE = "libtorrent has failed; --libtorrent must name a Python that has version 2"
            + " of it (Debian: apt-get install python3-libtorrent, and /usr/bin/python3)";

    @Override
    public Round copy(Path source, Path directory) throws IOException {
        String script = directory.resolve(SCRIPT).toString();
        Files.write(Path.of(script), Resources.bytes(LibtorrentPair.class, SCRIPT));
        String torrent = directory.resolve("files.torrent").toString();
        Path copy = Files.createDirectory(directory.resolve("copy"));
        try (Rival seed = start(directory, python, script, "seed", source.toString(), torrent);
                Rival receiver = start(directory, python, script, "fetch", copy.toString(), torrent, seed.line())) {
            receiver.line();
            Round.Stopwatch watch = new Round.Stopwatch(seed.process(), receiver.process());
            receiver.line();
            return watch.stop().synced(copy);
        }
    }

    private static Rival start(Path directory, String... command) throws IOException {
        return new Rival(new ProcessBuilder(command), directory, FAILURE);
    }
}
