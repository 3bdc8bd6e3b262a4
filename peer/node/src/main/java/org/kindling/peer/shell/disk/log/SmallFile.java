package org.kindling.peer.shell.disk.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.files.ChecksummedFile;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.protocol.Check;
import org.kindling.protocol.MalformedException;

/**
 * A file that is replaced as a whole: written to a temporary file, synced, renamed, and its directory synced. Only its
 * owner may read it.
 *
 * <p>It has the layout of a {@link ChecksummedFile}. The previous version stays as {@code NAME.old}.
 *
 * @param path the file
 * @param reports receives reports of damage
 */
public record SmallFile(Path path, Consumer<DiskReport> reports) {
    /** Turns the content of a file into its value. */
    public interface Decoder<T> {
        T decode(byte[] content) throws MalformedException;
    }

    /** Whether there is such a file, intact or not. */
    public boolean exists() {
        return Files.exists(path) || Files.exists(old());
    }

    /** The content; the previous version if the file is damaged; empty if neither is intact. */
    public Optional<byte[]> read() {
        Optional<byte[]> newest = ChecksummedFile.content(path);
        if (newest.isPresent() || !exists()) {
            return newest;
        }
        Optional<byte[]> before = ChecksummedFile.content(old());
        String state = ChecksummedFile.isIntact(path) ? "of a later format" : "damaged";
        reports.accept(new DiskReport(
                DiskReport.Kind.IGNORED,
                path,
                before.isPresent()
                        ? "the file is missing or " + state + "; using the previous version, " + old().getFileName()
                        : "the file is " + state + " and there is no intact previous version"));
        return before;
    }

    /** The decoded content; a malformed one is reported, and counts as none. */
    public <T> Optional<T> read(Decoder<T> decoder) {
        Optional<byte[]> content = read();
        try {
            return content.isEmpty() ? Optional.empty() : Optional.of(decoder.decode(content.get()));
        } catch (MalformedException e) {
            reports.accept(new DiskReport(DiskReport.Kind.IGNORED, path, String.valueOf(e.getMessage())));
            return Optional.empty();
        }
    }

    /** Replaces the content; once this returns, it survives a power cut. */
    public void write(byte[] content) throws IOException {
        Check.argument(
                content.length <= ChecksummedFile.BYTES_MAX,
                "a small file has at most %s bytes",
                ChecksummedFile.BYTES_MAX);
        Path fresh = path.resolveSibling(path.getFileName() + ".new");
        PrivateFiles.write(fresh, ChecksummedFile.encoded(ChecksummedFile.VERSION, content));
        if (ChecksummedFile.content(path).isPresent()) {
            PrivateFiles.keep(path, old());
        }
        PrivateFiles.replace(fresh, path);
    }

    /** Writes the content also as the previous version: for content that is written once and hard to get again. */
    public void writeTwice(byte[] content) throws IOException {
        write(content);
        write(content);
    }

    /** Whether the file itself is intact. */
    public boolean isIntact() {
        return ChecksummedFile.content(path).isPresent();
    }

    /** Deletes the file and its previous version. */
    public void delete() throws IOException {
        if (exists()) {
            Files.deleteIfExists(path);
            Files.deleteIfExists(old());
            PrivateFiles.syncDirectory(path);
        }
    }

    private Path old() {
        return path.resolveSibling(path.getFileName() + ChecksummedFile.OLD);
    }
}
