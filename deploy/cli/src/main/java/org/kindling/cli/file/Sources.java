package org.kindling.cli.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.files.FileFailure;
import org.kindling.protocol.Printable;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileEntry;

/** Finds the files that the arguments of {@code file add} mean, with their names in the ledger. */
final class Sources {
    private static final int PROBLEMS_SHOWN = 10;

    /** The names under which commands write keys and the secret of a network. */
    private static final Pattern SECRET =
            Pattern.compile("(?i).*\\.(wallet|capsule|invitation|kindling)|node\\.key|api\\.token|network\\.spec");

    private final boolean isForced;
    private final Consumer<String> notes;
    private final Map<String, Source> byName = new LinkedHashMap<>();
    private final List<String> problems = new ArrayList<>();

    /** A regular file. */
    record Source(Path path, String name, long size, long modifiedMillis) {
        /** Fails if the hashes that were taken since it was found may be of no version of it. */
        void requireUnchanged() {
            if (path.toFile().length() != size || path.toFile().lastModified() != modifiedMillis) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                "'" + path + "' has changed while it was read; close the program that writes it,"
                                        + " and repeat the command")
                        .because("file-changed");
            }
        }
    }

    private Sources(boolean isForced, Consumer<String> notes) {
        this.isForced = isForced;
        this.notes = notes;
    }

    /**
     * Fails with all problems at once. A link is followed only if it is an argument itself.
     *
     * @param name replaces that of the only argument
     * @param isForced whether an argument may be a file with a key
     * @param notes receives a sentence for each entry of a folder that is left out
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    static List<Source> of(List<Path> arguments, Optional<String> name, boolean isForced, Consumer<String> notes) {
        if (name.isPresent() && arguments.size() > 1) {
            throw new CommandFailed(ExitCode.USAGE, "--name is for one file or folder; add the others separately");
        }
        Sources sources = new Sources(isForced, notes);
        arguments.forEach(path -> sources.argument(path, name));
        return sources.result();
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private void argument(Path path, Optional<String> name) {
        String own = path.getFileName() == null ? "" : path.getFileName().toString();
        if (!isForced && isSecret(path)) {
            problems.add("'" + path + "' has a key or the secret of a network, which all members could then read;"
                    + " if you mean that, add --force");
        } else if (Files.isDirectory(path)) {
            String folder = name.orElse(own.matches("\\.{0,2}") ? "" : own).replaceFirst("/$", "");
            folder(path, folder.isEmpty() ? "" : folder + "/");
        } else if (Files.isRegularFile(path)) {
            file(
                    path,
                    name.map(given -> given.endsWith("/") ? given + own : given).orElse(own));
        } else if (Files.exists(path)) {
            problems.add("'" + path + "' is a pipe or a device; save its content to a file first");
        } else if (Files.isSymbolicLink(path)) {
            problems.add("'" + path + "' is a link that leads to no file");
        } else {
            problems.add(FileFailure.hidden(path).orElse("'" + path + "' does not exist"));
        }
    }

    private static boolean isSecret(Path path) {
        return Files.isDirectory(path)
                ? DirectoryProbe.hasPeer(path)
                : Files.exists(path)
                        && SECRET.matcher(String.valueOf(path.getFileName())).matches();
    }

    private void folder(Path folder, String prefix) {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder)) {
            found.forEach(entries::add);
        } catch (IOException | DirectoryIteratorException e) {
            problems.add("'" + folder + "' cannot be read: " + FileFailure.reason(e));
            return;
        }
        if (entries.isEmpty()) {
            notes.accept("left out: '" + folder + "', an empty folder");
        }
        entries.sort(Comparator.naturalOrder());
        for (Path entry : entries) {
            String name = prefix + entry.getFileName();
            Optional<String> reason = whyLeftOut(entry);
            if (reason.isPresent()) {
                notes.accept("left out: '" + entry + "', " + reason.get());
            } else if (Files.isDirectory(entry)) {
                folder(entry, name + "/");
            } else {
                file(entry, name);
            }
        }
    }

    private static Optional<String> whyLeftOut(Path entry) {
        if (Files.isSymbolicLink(entry)) {
            return Optional.of("a link");
        }
        if (String.valueOf(entry.getFileName()).startsWith(".")) {
            return Optional.of("which is hidden");
        }
        if (isSecret(entry)) {
            return Optional.of("which has a key or the secret of a network");
        }
        return Files.isDirectory(entry) || Files.isRegularFile(entry) || !Files.exists(entry)
                ? Optional.empty()
                : Optional.of("a pipe or a device");
    }

    /** Names are composed, because macOS decomposes them and others type them composed. */
    private void file(Path path, String given) {
        String name = Printable.typed(given);
        try {
            if (name.indexOf('\uFFFD') >= 0) {
                throw new IllegalArgumentException("its name is not in UTF-8");
            }
            FileEntry.requireName(name);
            FileChannel.open(path).close();
            long size = Files.size(path);
            Source other = byName.putIfAbsent(
                    name, new Source(path, name, size, path.toFile().lastModified()));
            if (size > Content.BYTES_MAX) {
                problems.add("'" + path + "' is larger than " + (Content.BYTES_MAX >> 30) + " GiB; split it");
            } else if (other != null && !Files.isSameFile(other.path(), path)) {
                problems.add("'" + other.path() + "' and '" + path + "' would both be named '" + name
                        + "'; rename one, or add it separately with --name");
            }
        } catch (IllegalArgumentException e) {
            problems.add("'" + Printable.line(path.toString()) + "' cannot be named '" + Printable.line(name) + "': "
                    + e.getMessage() + "; rename it, or add it with another --name");
        } catch (IOException e) {
            problems.add("'" + path + "' cannot be read: " + FileFailure.reason(e));
        }
    }

    private List<Source> result() {
        if (!problems.isEmpty()) {
            List<String> shown = problems.subList(0, Math.min(PROBLEMS_SHOWN, problems.size()));
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "nothing was added: " + String.join("\n  ", shown)
                            + (shown.size() < problems.size()
                                    ? "\n  and " + (problems.size() - shown.size()) + " more"
                                    : ""));
        }
        if (byName.isEmpty()) {
            throw new CommandFailed(ExitCode.USAGE, "there is no file to add");
        }
        return List.copyOf(byName.values());
    }
}
