package org.kindling.cli.tracker;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.tracker.directory.BlockedTorrents;

/**
 * The content of the files of {@code --blocklist}: one info-hash of 40 hexadecimal digits per line. What follows a
 * {@code #} is a comment.
 *
 * @param unread the first lines that are none of these, such as {@code list.txt:7}
 * @param unreadCount the number of such lines
 */
record Blocklist(BlockedTorrents torrents, List<String> unread, int unreadCount) {
    private static final Pattern HASH = Pattern.compile("[0-9a-fA-F]{40}");

    /** Holds the longest list with a comment in each line. */
    private static final int BYTES_MAX = 256 << 20;

    /** Leaves room for lists that overlap. */
    private static final int LINES_MAX = 3 * BlockedTorrents.ENTRIES_MAX;

    private static final int BATCH_LINES = 100_000;
    private static final int UNREAD_SHOWN_MAX = 10;

    Blocklist {
        unread = List.copyOf(unread);
    }

    static Blocklist read(List<Path> files) {
        Lines lines = new Lines();
        try {
            files.forEach(lines::read);
            return new Blocklist(lines.earlier.with(lines.torrents), lines.unread, lines.unreadCount);
        } catch (IllegalArgumentException tooMany) {
            throw new CommandFailed(ExitCode.FAILED, "--blocklist: " + tooMany.getMessage(), tooMany);
        }
    }

    /** The lines of the files so far. */
    private static final class Lines {
        private final List<InfoHash> torrents = new ArrayList<>();
        private final List<String> unread = new ArrayList<>();
        private BlockedTorrents earlier = BlockedTorrents.none();
        private int count;
        private int unreadCount;

        void read(Path file) {
            try {
                TextFile.forEachLine(file, BYTES_MAX, (line, number) -> add(line, file, number));
            } catch (IOException e) {
                throw new CommandFailed(
                        ExitCode.FAILED, "--blocklist '" + file + "' cannot be read: " + FileFailure.reason(e), e);
            }
        }

        private void add(String line, Path file, int number) {
            int comment = line.indexOf('#');
            String entry = comment < 0 ? line : Printable.typed(line.substring(0, comment));
            if (HASH.matcher(entry).matches()) {
                Check.argument(++count <= LINES_MAX, "more than %s lines with an info-hash", LINES_MAX);
                torrents.add(new InfoHash(Bytes.fromHex(entry.toLowerCase(Locale.ROOT))));
                if (torrents.size() == BATCH_LINES) {
                    earlier = earlier.with(torrents);
                    torrents.clear();
                }
            } else if (!entry.isEmpty() && ++unreadCount <= UNREAD_SHOWN_MAX) {
                unread.add(file.getFileName() + ":" + number);
            }
        }
    }

    /** How many entries are in force, and which lines are not. */
    String describe() {
        String blocked = "refuses " + Count.of(torrents.size(), "torrent") + " on the blocklist";
        if (unread.isEmpty()) {
            return blocked;
        }
        String shown = String.join(", ", unread);
        int more = unreadCount - UNREAD_SHOWN_MAX;
        return blocked + "; ignored " + Count.of(unreadCount, "line")
                + " without an info-hash of 40 hexadecimal digits: " + shown
                + (more > 0 ? " and " + more + " more" : "");
    }
}
