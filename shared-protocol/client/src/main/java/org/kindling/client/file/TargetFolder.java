package org.kindling.client.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.kindling.api.file.FileAnswer;
import org.kindling.files.Draft;
import org.kindling.protocol.Printable;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileEntry;

/** Gives files their places in a folder. The rules are those of Windows on every system, so that a folder can move. */
final class TargetFolder {

    private static final Pattern FORBIDDEN = Pattern.compile("[<>:\"|?*]|[. ]$");
    private static final Pattern DEVICE =
            Pattern.compile("(?i)(con|prn|aux|nul|conin\\$|conout\\$|(com|lpt)[0-9¹²³]) *(\\..*)?");
    private static final int ID_DIGITS = 8;
    private static final int ENDING_CHARACTERS_MAX = 16;

    private final Path folder;

    /** In one case, because many disks ignore it. */
    private final Set<String> files = new HashSet<>();

    private final Set<String> folders = new HashSet<>();

    TargetFolder(Path folder) {
        this.folder = folder;
    }

    /** Creates the folders above the file. If an earlier file has its name, that gets the beginning of its id. */
    Path place(FileAnswer file) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
        }
        try {
            List<String> parts = List.of(file.entry().name().split("/", -1));
            Path place = folder;
            String key = "";
            for (int i = 0; i < parts.size(); i++) {
                boolean isLast = i == parts.size() - 1;
                String plain = safe(parts.get(i));
                String part = plain;
                for (int tried = 0;
                        files.contains(key(key, part)) || (isLast && folders.contains(key(key, part)));
                        tried++) {
                    part = marked(plain, file.id(), tried);
                }
                key = key(key, part);
                (isLast ? files : folders).add(key);
                place = isLast ? place.resolve(part) : entered(place, part);
            }
            return place;
        } catch (IllegalArgumentException e) {
            throw new FileException(
                    FileException.Reason.UNSUITABLE,
                    "file " + file.id().hex() + " cannot be saved under its name ("
                            + Printable.of(String.valueOf(e.getMessage()), FileEntry.PART_BYTES_MAX)
                            + "); choose a name for it");
        }
    }

    private static String key(String above, String part) {
        return above + "/" + Normalizer.normalize(part, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
    }

    /** A part of a name without drive letters, streams and devices. */
    static String safe(String part) {
        String plain = FORBIDDEN.matcher(part).replaceAll("_");
        boolean isReserved = DEVICE.matcher(plain).matches()
                || plain.toLowerCase(Locale.ROOT).startsWith(PartialFile.PREFIX);
        return isReserved ? fitting("_" + plain, "") : plain;
    }

    private static String marked(String part, Hash id, int tried) {
        int dot = part.lastIndexOf('.') > 0 ? part.lastIndexOf('.') : part.length();
        String mark = " (" + id.hex().substring(0, ID_DIGITS) + (tried > 0 ? "-" + tried : "") + ")";
        return part.length() - dot > ENDING_CHARACTERS_MAX
                ? fitting(part, mark)
                : fitting(part.substring(0, dot), mark + part.substring(dot));
    }

    /** Cuts the stem until a file system takes the name. */
    private static String fitting(String stem, String ending) {
        String kept = stem;
        while ((kept + ending).getBytes(StandardCharsets.UTF_8).length > FileEntry.PART_BYTES_MAX) {
            kept = kept.substring(0, kept.offsetByCodePoints(kept.length(), -1));
        }
        return kept + ending;
    }

    /** Rationale for the real path: Java takes a junction of Windows for a directory. */
    private static Path entered(Path above, String name) throws IOException {
        Path inner = above.resolve(name);
        if (!Draft.isTaken(inner)) {
            Files.createDirectories(inner);
        }
        if (!Files.isDirectory(inner, LinkOption.NOFOLLOW_LINKS)
                || !above.toRealPath().equals(inner.toRealPath().getParent())) {
            throw new FileException(
                    FileException.Reason.TARGET_BLOCKED,
                    "'" + inner + "' is a link or a file, so nothing is saved in it; choose another folder");
        }
        return inner;
    }
}
