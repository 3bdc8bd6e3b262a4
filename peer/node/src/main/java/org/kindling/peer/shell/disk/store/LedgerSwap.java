package org.kindling.peer.shell.disk.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.kindling.files.ChecksummedFile;
import org.kindling.files.Draft;
import org.kindling.files.PrivateFiles;

/**
 * Replaces the ledger in a locked data directory, and sets the old one aside in {@code abandoned-N}.
 *
 * <p>One rename decides: that of a complete directory to {@code rejoining}, with the new files in {@code new} and room
 * for the others in {@code old}. The moves that follow are finished by the next process that opens the data directory.
 */
public record LedgerSwap(Path data) {
    private static final Pattern ASIDE = Pattern.compile("abandoned-([1-9][0-9]{0,8})");

    /** Everything that is true of one side of a conflict only. */
    private static final List<String> LEDGER = Stream.concat(
                    Stream.of(
                            DirectoryInventory.BLOCKS,
                            DirectoryInventory.OWN,
                            DirectoryInventory.SNAPSHOTS,
                            "frozen",
                            "index",
                            "index.clean"),
                    Stream.of(DirectoryInventory.DROPPED, DirectoryInventory.PROPOSALS, "capsule.trust")
                            .flatMap(name -> Stream.of(name, name + ChecksummedFile.OLD)))
            .toList();

    /** The ledger that was set aside last. */
    public Optional<Path> latest() throws IOException {
        return Optional.of(latestNumber()).filter(number -> number > 0).map(this::aside);
    }

    /** Whether this is one of the ledgers that were set aside. */
    public boolean isSetAside(Path ledger) throws IOException {
        Path real = ledger.toRealPath();
        return ASIDE.matcher(String.valueOf(real.getFileName())).matches()
                && data.toRealPath().equals(real.getParent());
    }

    /** @param source a closed data directory on the same disk, whose ledger and spec are taken away */
    public void replaceWith(Path source) throws IOException {
        decide(source);
        finish();
    }

    void decide(Path source) throws IOException {
        try (Draft draft = Draft.in(data)) {
            Path swap = draft.of(unfinished());
            for (Path directory : List.of(swap, swap.resolve("new"), swap.resolve("old"))) {
                PrivateFiles.createChild(directory);
                PrivateFiles.syncDirectory(directory);
            }
            for (String name : LEDGER) {
                moveIfPresent(source.resolve(name), swap.resolve("new").resolve(name));
            }
            move(source.resolve(DirectoryInventory.SPEC), swap.resolve("old").resolve(DirectoryInventory.SPEC));
            draft.publish();
        }
    }

    boolean isUnfinished() {
        return Files.isDirectory(unfinished().resolve("new"));
    }

    void finish() throws IOException {
        while (isUnfinished()) {
            step();
        }
    }

    /** Makes one move; the files alone tell which one is next. */
    void step() throws IOException {
        Path old = unfinished().resolve("old");
        Path fresh = unfinished().resolve("new");
        boolean isClearing = Files.isDirectory(old);
        for (String name : LEDGER) {
            if (moveIfPresent((isClearing ? data : fresh).resolve(name), (isClearing ? old : data).resolve(name))) {
                return;
            }
        }
        if (isClearing) {
            move(old, aside(latestNumber() + 1));
        } else {
            // Removes both empty directories in one step.
            try (Draft discarded = Draft.in(data)) {
                move(unfinished(), discarded.workspace());
            }
        }
    }

    private static boolean moveIfPresent(Path from, Path to) throws IOException {
        boolean isPresent = Draft.isTaken(from);
        if (isPresent) {
            move(from, to);
        }
        return isPresent;
    }

    private static void move(Path from, Path to) throws IOException {
        Files.move(from, to);
        PrivateFiles.syncDirectory(to);
        PrivateFiles.syncDirectory(from);
    }

    private Path unfinished() {
        return data.resolve("rejoining");
    }

    private Path aside(int number) {
        return data.resolve("abandoned-" + number);
    }

    private int latestNumber() throws IOException {
        try (Stream<Path> entries = Files.list(data)) {
            return entries.map(entry -> ASIDE.matcher(String.valueOf(entry.getFileName())))
                    .filter(Matcher::matches)
                    .mapToInt(name -> Integer.parseInt(name.group(1)))
                    .max()
                    .orElse(0);
        }
    }
}
