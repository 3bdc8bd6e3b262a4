package org.kindling.client.file;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.kindling.api.file.FileSizes;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileEntry;

/**
 * A file on this machine, and the name that it gets in the ledger.
 *
 * @param name composed (NFC), so that it is the same from every operating system
 * @param restores whether it is added although it was removed or erased; false for the files of a folder
 */
public record LocalFile(Path path, String name, boolean restores) {

    public LocalFile {
        name = Normalizer.normalize(name, Normalizer.Form.NFC);
    }

    /** A file that is named by itself. */
    public LocalFile(Path path, String name) {
        this(path, name, /* restores= */ true);
    }

    /** A file, or the files in a folder and below it, with names that begin with the last part of the path. */
    public static List<LocalFile> all(Path path) throws IOException {
        return all(path, Objects.toString(path.toAbsolutePath().normalize().getFileName(), ""), skipped -> {});
    }

    /**
     * As {@link #all(Path)}, with another name for the file or the folder; sorted by name.
     *
     * @param skipped gets the links and devices in a folder. Rationale: a link may lead to what is not to be shared
     */
    public static List<LocalFile> all(Path path, String name, Consumer<Path> skipped) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of(new LocalFile(path, name));
        }
        Path folder = path.toRealPath();
        List<LocalFile> found = new ArrayList<>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                Path below = folder.relativize(file);
                if (attributes.isRegularFile()) {
                    StringBuilder whole = new StringBuilder(name);
                    below.forEach(part -> whole.append('/').append(part));
                    found.add(new LocalFile(path.resolve(below), whole.toString(), /* restores= */ false));
                } else {
                    skipped.accept(path.resolve(below));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        found.sort(Comparator.comparing(LocalFile::name));
        return List.copyOf(found);
    }

    /** The size, if the ledger can list this file. */
    long checkedSize() throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
        try {
            Check.argument(attributes.isRegularFile(), "it is not a regular file");
            Check.argument(
                    attributes.size() <= Content.BYTES_MAX,
                    "a file has at most %s",
                    FileSizes.words(Content.BYTES_MAX));
            FileEntry.requireName(name);
            return attributes.size();
        } catch (IllegalArgumentException e) {
            throw new FileException(
                    FileException.Reason.UNSUITABLE,
                    "'" + Printable.of(path.toString(), FileEntry.NAME_BYTES_MAX) + "' cannot be added: "
                            + e.getMessage() + "; nothing was sent");
        }
    }
}
