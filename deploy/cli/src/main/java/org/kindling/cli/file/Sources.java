package org.kindling.cli.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.ShellWord;
import org.kindling.files.FileFailure;
import org.kindling.protocol.Printable;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileEntry;

/** Finds the files that the arguments of {@code file add} mean, with their names in the ledger. */
final class Sources {

    /** The names under which commands write keys and the secret of a network. */
    private static final Pattern SECRET =
            Pattern.compile("(?i).*\\.(wallet|capsule|invitation|kindling)|node\\.key|api\\.token|network\\.spec");

    private final boolean isForced;
    private final Consumer<LeftOut> notes;
    private final Map<String, Source> byName = new LinkedHashMap<>();
    private final List<String> problems = new ArrayList<>();
    private boolean hasSecrets;

    /**
     * An entry of a folder that is not added.
     *
     * @param isExpected whether its name or its kind says so, and not only its content
     */
    record LeftOut(Path path, String reason, boolean isExpected) {
        String sentence() {
            return "left out: '" + Printable.line(path.toString()) + "', " + reason;
        }
    }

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

    private Sources(boolean isForced, Consumer<LeftOut> notes) {
        this.isForced = isForced;
        this.notes = notes;
    }

    /**
     * Fails with all problems at once. A link is followed only if it is an argument itself.
     *
     * @param name replaces that of the only argument
     * @param isForced whether an argument may be a file with a key
     * @param notes receives each entry of a folder that is left out
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    static List<Source> of(List<Path> arguments, Optional<String> name, boolean isForced, Consumer<LeftOut> notes) {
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
        Optional<String> secret = isForced
                ? Optional.empty()
                : isSecret(path) ? Optional.of("a key or the secret of a network") : secretIn(path);
        if (secret.isPresent()) {
            problems.add("'" + path + "' has " + secret.get() + ", which all members could then read;"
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
        } else if (isMisread(path)) {
            problems.add("the name '" + path + "' is not in UTF-8; rename it with a file manager or with mv");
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

    private static Optional<String> secretIn(Path path) {
        try {
            return Files.isRegularFile(path) ? SecretSearch.in(path).map(Secret::words) : Optional.empty();
        } catch (IOException reportedWhenItIsAdded) {
            return Optional.empty();
        }
    }

    private static boolean isMisread(@Nullable Path path) {
        return String.valueOf(path).indexOf('\uFFFD') >= 0;
    }

    /** Rationale: Java loses such bytes in arguments, so no option can name the file. Only its URI has them. */
    private static String renaming(Path entry) {
        String escaped = entry.toUri()
                .getRawPath()
                .replaceFirst("/$", "")
                .replaceFirst(".*/", "")
                .replace("+", "%2B");
        String octal = URLDecoder.decode(escaped, ISO_8859_1)
                .chars()
                .mapToObj(next -> next == '.' || (next <= 'z' && Character.isLetterOrDigit(next))
                        ? Character.toString(next)
                        : String.format(Locale.ROOT, "\\%03o", next))
                .collect(Collectors.joining());
        String readable =
                URLDecoder.decode(escaped, Charset.forName("windows-1252")).replace('\uFFFD', '_');
        String folder = entry.toAbsolutePath().getParent() + "/";
        return "mv -i " + ShellWord.of(folder) + "\"$(printf '" + octal + "')\" " + ShellWord.of(folder + readable);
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
            notes.accept(new LeftOut(folder, "an empty folder", /* isExpected= */ true));
        }
        entries.sort(Comparator.naturalOrder());
        for (Path entry : entries) {
            String name = prefix + entry.getFileName();
            Optional<String> reason = whyLeftOut(entry);
            if (reason.isPresent()) {
                notes.accept(new LeftOut(entry, reason.get(), /* isExpected= */ true));
            } else if (isMisread(entry.getFileName())) {
                problems.add("the name '" + Printable.line(entry.toString()) + "' is not in UTF-8; rename it: "
                        + renaming(entry));
            } else if (Files.isDirectory(entry)) {
                folder(entry, name + "/");
            } else {
                Optional<String> found = secretIn(entry);
                hasSecrets |= found.isPresent();
                found.ifPresentOrElse(
                        secret -> notes.accept(new LeftOut(entry, "which has " + secret, /* isExpected= */ false)),
                        () -> file(entry, name));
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
            throw new CommandFailed(ExitCode.USAGE, "nothing was added: " + String.join("\n  ", problems));
        }
        if (byName.isEmpty() && hasSecrets) {
            throw new CommandFailed(
                            ExitCode.REFUSED, "left out all files, as named above; add one by itself with --force")
                    .because("files-left-out");
        }
        if (byName.isEmpty()) {
            throw new CommandFailed(ExitCode.USAGE, "there is no file to add");
        }
        return List.copyOf(byName.values());
    }
}
