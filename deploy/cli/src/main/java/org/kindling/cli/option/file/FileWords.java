package org.kindling.cli.option.file;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FileSizes;
import org.kindling.cli.support.Count;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.file.FileRecord;

/** Files and their records as people read them. */
public final class FileWords {
    private static final int NAMES_SHOWN = 3;

    private FileWords() {}

    /** Such as {@code 'a', 'b', 'c' and 2 more}, for so many in all. */
    public static String names(List<String> first, long count) {
        List<String> shown = first.subList(0, Math.min(NAMES_SHOWN, first.size()));
        return shown.stream().map(name -> "'" + name + "'").collect(Collectors.joining(", "))
                + (count > shown.size() ? " and " + (count - shown.size()) + " more" : "");
    }

    public static String names(List<FileAnswer> files) {
        return names(files.stream().map(FileAnswer::name).toList(), files.size());
    }

    /** Every name, for files that a command has left out. */
    public static String allNames(List<FileAnswer> files) {
        return files.stream().map(file -> "'" + file.name() + "'").collect(Collectors.joining(", "));
    }

    /** Follows the name of the sender. */
    public static String summary(FileRecord record) {
        if (record instanceof FileRecord.Add add) {
            return "adds "
                    + names(
                            add.files().stream().map(FileEntry::name).toList(),
                            add.files().size());
        }
        FileRecord.Change change = (FileRecord.Change) record;
        return Slug.of(change.kind()) + "s " + Count.of(change.files().size(), "file") + ": "
                + names(
                        change.files().stream().map(Hash::shortHex).toList(),
                        change.files().size());
    }

    /** All that a record says, with a label of eight columns in each line. */
    public static List<String> lines(FileRecord record) {
        if (record instanceof FileRecord.Add add) {
            return Stream.concat(
                            add.files().stream()
                                    .map(file -> "adds     '" + file.name() + "', "
                                            + FileSizes.words(file.content().size()) + ", SHA-256 "
                                            + file.sha256().hex()),
                            add.attachedTo().stream().map(id -> "for      the payment or request " + id.hex()))
                    .toList();
        }
        FileRecord.Change change = (FileRecord.Change) record;
        String label = switch (change.kind()) {
            case REMOVE -> "removes  ";
            case RESTORE -> "restores ";
            case ERASE -> "erases   ";
        };
        return change.files().stream().map(id -> label + "file " + id.hex()).toList();
    }
}
