package org.kindling.peer.shell.disk.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.files.NewerFormat;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.identity.NetworkId;

/**
 * Opens a log: creates it if it is missing, and repairs it if it is damaged.
 * <ul>
 * <li>A torn tail is copied to {@code NAME.torn-N} and cut off.
 * <li>A log with gaps is rewritten from its intact frames; the damaged file stays as {@code NAME.corrupt-N}.
 * <li>One damaged copy of the header is restored from the other. If both are damaged the file becomes
 *     {@code NAME.corrupt-N} and the log starts empty.
 * </ul>
 *
 * @param kind which log this is, see {@link LogHeader}
 * @param contentMax longest content of a frame, in bytes
 * @param opener opens files
 */
public record LogOpening(
        Path path, int kind, NetworkId network, int contentMax, LogFile.Opener opener, Consumer<DiskReport> reports) {

    private static final int COPY_BATCH_BYTES = 4 << 20;

    /** A log ready for appending, and the frames it contains. */
    public record Opened<T>(FrameLog log, List<FrameScan.Found<T>> frames) {}

    /** Selects the first frame to read; those before it are known to be intact. */
    public interface Start {
        /** @param log the file that is being opened, with its header read */
        long of(FrameLog log) throws IOException;
    }

    public <T> Opened<T> open(FrameScan.Reading<T> reading) throws IOException {
        return open(reading, log -> LogHeader.BYTES);
    }

    public <T> Opened<T> open(FrameScan.Reading<T> reading, Start start) throws IOException {
        Files.deleteIfExists(temporary());
        if (!Files.exists(path)) {
            create(List.of());
        }
        Optional<LogHeader> header = header();
        if (header.isEmpty()) {
            replaceUnreadable();
            return open(reading, start);
        }
        return scan(header.get(), reading, start);
    }

    private <T> Opened<T> scan(LogHeader header, FrameScan.Reading<T> reading, Start start) throws IOException {
        LogFile file = opener.open(path);
        try {
            long first = start.of(new FrameLog(path, file, header, LogHeader.BYTES));
            FrameScan.Result<T> result = scan(file, header, reading, first);
            if (first > LogHeader.BYTES && result.frames().isEmpty()) {
                first = LogHeader.BYTES;
                result = scan(file, header, reading, first);
            }
            FrameLog log = new FrameLog(path, file, header, result.end());
            if (file.size() > result.end()) {
                saveTail(file, result.end());
                log.cutTail();
            }
            if (first > LogHeader.BYTES && !result.gaps().isEmpty()) {
                reportSkipped(result, "they are at the end of a long log, which is not rewritten");
                return new Opened<>(log, result.frames());
            }
            if (result.gaps().isEmpty() || !prepareWithoutGaps(log, result)) {
                return new Opened<>(log, result.frames());
            }
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
        file.close();
        replace();
        return open(reading, start);
    }

    private <T> FrameScan.Result<T> scan(LogFile file, LogHeader header, FrameScan.Reading<T> reading, long first)
            throws IOException {
        try {
            return new FrameScan<>(file, header.salt(), contentMax, first, reading).run();
        } catch (MalformedException e) {
            throw NewerFormat.entry(path, e);
        }
    }

    /** Creates or replaces a log that is not open. */
    public void create(List<byte[]> contents) throws IOException {
        prepare(contents);
        replace();
    }

    /**
     * Writes a log with these contents to a temporary file, for {@link #replace}.
     *
     * @return the place of each content
     */
    public List<LogFrame.Place> prepare(List<byte[]> contents) throws IOException {
        return prepare(log -> log.append(contents, LogFrame.Content::of));
    }

    /** Appends to a new log, and returns the places. */
    public interface Writer {
        List<LogFrame.Place> write(FrameLog log) throws IOException;
    }

    /** As {@link #prepare(List)}, for contents that need not be in memory together. */
    public List<LogFrame.Place> prepare(Writer writer) throws IOException {
        List<LogFrame.Place> places = new ArrayList<>();
        PrivateFiles.deletingOnFailure(temporary(), () -> {
            try (FrameLog log = begin(temporary())) {
                places.addAll(writer.write(log));
            }
        });
        return places;
    }

    /** Replaces the log with the temporary file. It must be closed, because Windows replaces no open file. */
    public void replace() throws IOException {
        PrivateFiles.deletingOnFailure(temporary(), () -> PrivateFiles.replace(temporary(), path));
    }

    private Path temporary() {
        return path.resolveSibling(path.getFileName() + ".new");
    }

    private FrameLog begin(Path temporary) throws IOException {
        LogHeader header = new LogHeader(LogHeader.VERSION, kind, network, new SecureRandom().nextLong());
        PrivateFiles.write(temporary, header.encoded().array());
        return new FrameLog(temporary, opener.open(temporary), header, LogHeader.BYTES);
    }

    private Optional<LogHeader> header() throws IOException {
        byte[] both = new byte[LogHeader.BYTES];
        try (LogFile file = opener.open(path)) {
            file.read(ByteBuffer.wrap(both), 0);
            Optional<LogHeader> first = LogHeader.read(both, 0);
            Optional<LogHeader> second = LogHeader.read(both, 1);
            Optional<LogHeader> header = first.or(() -> second);
            if (header.isPresent()) {
                requireMatching(header.get());
                if (!first.equals(second)) {
                    file.write(header.get().encoded(), 0);
                    file.force();
                    report(DiskReport.Kind.REPAIRED, "one copy of its header was damaged; restored from the other");
                }
            }
            return header;
        }
    }

    private void requireMatching(LogHeader header) throws IOException {
        header.requireKnown(path);
        if (header.kind() != kind) {
            throw new IOException(path + " is another kind of log; give the file its original name again");
        }
        if (!header.network().equals(network)) {
            throw new IOException(path + " belongs to network " + header.network() + ", not to " + network
                    + "; choose another data directory");
        }
    }

    private void replaceUnreadable() throws IOException {
        Path aside = QuarantineFile.next(path, "corrupt");
        PrivateFiles.keep(path, aside);
        create(List.of());
        report(
                DiskReport.Kind.IGNORED,
                "both copies of its header are damaged; kept as " + aside.getFileName() + ", starting an empty log");
    }

    private void saveTail(LogFile file, long end) throws IOException {
        String what = (file.size() - end) + " bytes from offset " + end + " were half-written; cut off and ";
        try {
            Path aside = QuarantineFile.next(path, "torn");
            copy(end, file.size() - end, aside);
            report(DiskReport.Kind.TAIL_CUT, what + "kept as " + aside.getFileName());
        } catch (IOException e) {
            report(DiskReport.Kind.TAIL_CUT, what + "lost, because they could not be copied: " + e.getMessage());
        }
    }

    private void copy(long from, long length, Path target) throws IOException {
        try (FileChannel out = PrivateFiles.create(target);
                FileChannel in = FileChannel.open(path, StandardOpenOption.READ)) {
            long copied = 0;
            while (copied < length) {
                copied += in.transferTo(from + copied, length - copied, out);
            }
            out.force(true);
        }
    }

    /** @return whether the temporary file was written; if there is no space for it, the gaps stay and are skipped */
    private <T> boolean prepareWithoutGaps(FrameLog log, FrameScan.Result<T> result) {
        try {
            Path aside = QuarantineFile.next(path, "corrupt");
            PrivateFiles.deletingOnFailure(temporary(), () -> {
                try (FrameLog temporary = begin(temporary())) {
                    copyWhole(log, result.frames(), temporary);
                }
                PrivateFiles.keep(path, aside);
            });
            for (FrameScan.Gap gap : result.gaps()) {
                report(
                        DiskReport.Kind.DAMAGE_SKIPPED,
                        (gap.to() - gap.from()) + " bytes from offset " + gap.from()
                                + " are damaged; the intact rest was kept, the old file is " + aside.getFileName());
            }
            return true;
        } catch (IOException e) {
            reportSkipped(result, "rewriting the log failed: " + e.getMessage());
            return false;
        }
    }

    private void reportSkipped(FrameScan.Result<?> result, String why) {
        report(DiskReport.Kind.DAMAGE_SKIPPED, result.gaps().size() + " damaged ranges are skipped; " + why);
    }

    private static <T> void copyWhole(FrameLog from, List<FrameScan.Found<T>> frames, FrameLog to) throws IOException {
        List<byte[]> batch = new ArrayList<>();
        long bytes = 0;
        for (FrameScan.Found<T> frame : frames) {
            batch.add(from.read(frame.place())
                    .orElseThrow(() -> new IOException("a frame changed while it was being copied")));
            bytes += frame.place().length();
            if (bytes >= COPY_BATCH_BYTES) {
                to.append(batch, LogFrame.Content::of);
                batch.clear();
                bytes = 0;
            }
        }
        to.append(batch, LogFrame.Content::of);
    }

    private void report(DiskReport.Kind what, String text) {
        reports.accept(new DiskReport(what, path, text));
    }
}
