package org.kindling.cli.transaction.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.cli.settings.Settings;
import org.kindling.files.PrivateFiles;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Where the journals of equal commands are: beside the wallet, or else in the user's data directory, or else among the
 * temporary files. A name is {@code MEANING-NETWORK-RANDOM[-another].unfinished}.
 */
final class JournalPlaces {
    private static final String SUFFIX = ".unfinished";
    private static final String ANOTHER = "-another" + SUFFIX;
    private static final int DIGITS = 16;

    private final Meaning meaning;
    private final Optional<Path> home;
    private final List<Path> directories = new ArrayList<>();

    JournalPlaces(CommandSpec command) {
        meaning = Meaning.of(command);
        home = Settings.of(command).defaultDirectory().map(peer -> peer.resolveSibling("commands"));
        meaning.wallet().map(Path::getParent).ifPresent(directories::add);
        home.ifPresent(directories::add);
        directories.add(
                Path.of(System.getProperty("java.io.tmpdir"), "kindling-commands-" + user().replaceAll("\\W", "_")));
    }

    /** Of all networks, and those that were begun with {@code --another} last. */
    List<Path> list() {
        List<Path> found = new ArrayList<>();
        String prefix = part(meaning.hash());
        for (Path directory : Stream.concat(directories.stream(), earlierPlace().stream())
                .distinct()
                .toList()) {
            String[] names = directory.toFile().list((any, name) -> name.startsWith(prefix) && name.endsWith(SUFFIX));
            Stream.ofNullable(names)
                    .flatMap(Stream::of)
                    .map(directory::resolve)
                    .filter(this::isOwn)
                    .filter(file -> endMark(file).filter(Files::exists).isEmpty())
                    .forEach(found::add);
        }
        found.sort(Comparator.comparing(JournalPlaces::isAnother).thenComparing(Comparator.naturalOrder()));
        return found;
    }

    Meaning meaning() {
        return meaning;
    }

    /** Names the folder of a journal, so that a command finds it with the same wallet in another one. */
    private Optional<Path> pointer() {
        return home.map(directory -> directory.resolve(part(meaning.hash()) + "place"));
    }

    private Optional<Path> earlierPlace() {
        try {
            return pointer().isEmpty()
                    ? Optional.empty()
                    : Optional.of(Path.of(Files.readString(pointer().orElseThrow())));
        } catch (IOException | InvalidPathException none) {
            return Optional.empty();
        }
    }

    /** Points to the first journal of this command, or to none. */
    void updatePointer() {
        Optional<Path> place = list().stream().findFirst().map(Path::getParent);
        try {
            if (home.isPresent() && place.isPresent()) {
                PrivateFiles.createDirectory(home.get());
                Files.writeString(pointer().orElseThrow(), place.get().toString());
            } else if (home.isPresent()) {
                Files.deleteIfExists(pointer().orElseThrow());
            }
        } catch (IOException readOnly) {
            // The journal is still found beside its wallet.
        }
    }

    private Optional<Path> endMark(Path file) {
        return home.map(directory -> directory.resolve(file.getFileName() + ".ended"));
    }

    /** A backup may bring back a journal that has outlived its first run. It must not stand for a later command. */
    void markEnded(Path file) {
        try {
            if (home.isPresent()) {
                PrivateFiles.createDirectory(home.get());
                Files.write(endMark(file).orElseThrow(), new byte[0]);
            }
        } catch (IOException readOnly) {
            // The journal itself is deleted.
        }
    }

    static boolean isAnother(Path file) {
        return file.toString().endsWith(ANOTHER);
    }

    boolean isOf(Path file, NetworkId network) {
        return String.valueOf(file.getFileName()).startsWith(prefix(network));
    }

    /** In the first place that can be written, and in which {@link #list} finds it again. */
    JournalFile create(NetworkId network, boolean isAnother, String lines) throws IOException {
        String name = prefix(network)
                + HexFormat.of().toHexDigits(new SecureRandom().nextInt())
                + (isAnother ? ANOTHER : SUFFIX);
        IOException failure = new IOException("no directory of this user can be written");
        for (Path directory : directories) {
            try {
                if (!Files.isDirectory(directory)) {
                    PrivateFiles.createDirectory(directory);
                }
                JournalFile file = JournalFile.create(directory.resolve(name), lines);
                if (isOwn(file.path())) {
                    return file;
                }
                try (file) {
                    file.delete();
                }
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    /** Rationale: a journal says what is signed, so one that another user has put into a shared directory is none. */
    private boolean isOwn(Path file) {
        try {
            UserPrincipal owner = Files.getOwner(file, LinkOption.NOFOLLOW_LINKS);
            return home.filter(file::startsWith).isPresent()
                    || owner.getName().equals(user())
                    || (meaning.wallet().isPresent()
                            && owner.equals(Files.getOwner(meaning.wallet().get())));
        } catch (IOException gone) {
            return false;
        }
    }

    private static String user() {
        return System.getProperty("user.name", "");
    }

    private String prefix(NetworkId network) {
        return part(meaning.hash()) + part(network.hash());
    }

    private static String part(Hash hash) {
        return hash.hex().substring(0, DIGITS) + "-";
    }
}
