package org.kindling.cli.file;

import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FileSizes;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.file.FileQuery;
import org.kindling.protocol.Printable;
import org.kindling.protocol.crypto.Hash;

/**
 * Finds the files that arguments name: by their names, by a folder, or by the beginning of their ids.
 *
 * @param scope the files in question, in all states
 * @param isFit the states that the command is for; a name means a file in another one only if none fits
 * @param areEqualsAlike whether files of one name with the same bytes count as one
 */
record NamedFiles(FileSession session, FileQuery scope, Predicate<FileAnswer> isFit, boolean areEqualsAlike) {
    static final String LABEL = "NAME|ID";
    static final String DESCRIPTION = "Name of a file or of a folder, or an id, as 'kindling file list' shows them.";

    private static final int CANDIDATES_SHOWN = 10;

    List<FileAnswer> of(List<String> arguments) {
        Map<Hash, FileAnswer> found = new LinkedHashMap<>();
        arguments.forEach(text -> one(text).forEach(file -> found.put(file.id(), file)));
        return List.copyOf(found.values());
    }

    /** As a user may type or complete it. */
    static String name(String text) {
        return Printable.typed(text).replaceFirst("^\\./", "").replaceFirst("/+$", "");
    }

    private List<FileAnswer> one(String text) {
        String name = name(text);
        // Ids come first, so that no file can take the place of another one by its name.
        List<FileAnswer> byId = name.matches("[0-9a-fA-F]{8,64}")
                ? session.list(scope).stream()
                        .filter(file -> file.id().hex().startsWith(name.toLowerCase(Locale.ROOT)))
                        .toList()
                : List.of();
        if (!byId.isEmpty()) {
            return only(text, byId);
        }
        List<FileAnswer> named = fittest(name.isEmpty() ? List.of() : session.list(scope.named(name)));
        List<FileAnswer> exact =
                named.stream().filter(file -> file.name().equals(name)).toList();
        if (named.isEmpty()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "no file has the name or id '" + text + "'; 'kindling file list' shows them")
                    .because("unknown-file");
        }
        return exact.isEmpty() ? named : only(text, exact);
    }

    private List<FileAnswer> fittest(List<FileAnswer> files) {
        return Stream.<Predicate<FileAnswer>>of(isFit, file -> file.state() != FileAnswer.State.ERASED)
                .map(test -> files.stream().filter(test).toList())
                .filter(some -> !some.isEmpty())
                .findFirst()
                .orElse(files);
    }

    private List<FileAnswer> only(String text, List<FileAnswer> found) {
        boolean areAlike = areEqualsAlike
                && found.stream().map(FileAnswer::entry).distinct().count() == 1;
        if (found.size() == 1 || areAlike) {
            return found.subList(0, 1);
        }
        throw new CommandFailed(
                        ExitCode.USAGE,
                        "'" + text + "' means " + found.size() + " files; use one of their ids:"
                                + found.stream()
                                        .skip(Math.max(0, found.size() - CANDIDATES_SHOWN))
                                        .map(file -> "\n  " + file.id().shortHex() + "  added "
                                                + file.time().truncatedTo(ChronoUnit.SECONDS) + " by "
                                                + session.owner(file) + ", " + FileSizes.words(file.size()))
                                        .collect(Collectors.joining()))
                .because("ambiguous-file");
    }
}
