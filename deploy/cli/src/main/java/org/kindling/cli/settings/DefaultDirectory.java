package org.kindling.cli.settings;

import java.io.File;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The data directory of a peer if none is named: below {@code XDG_DATA_HOME} (XDG Base Directory Specification), or
 * where the operating system keeps the data of a user's programs.
 */
final class DefaultDirectory {
    private DefaultDirectory() {}

    /**
     * Empty for a user without a home directory.
     *
     * @param system the property {@code os.name}
     */
    static Optional<Path> of(Map<String, String> environment, String system) {
        String name = system.toLowerCase(Locale.ROOT);
        Optional<Path> home = absolute(environment, "HOME");
        Optional<Path> usual;
        if (name.startsWith("windows")) {
            // Not the roaming profile: two machines must not share a node key.
            usual = absolute(environment, "LOCALAPPDATA").or(() -> home.map(path -> path.resolve("AppData/Local")));
        } else {
            usual = home.map(
                    path -> path.resolve(name.startsWith("mac") ? "Library/Application Support" : ".local/share"));
        }
        return absolute(environment, "XDG_DATA_HOME").or(() -> usual).map(path -> path.resolve("kindling/peer"));
    }

    /** The specification demands that a relative path is ignored. */
    private static Optional<Path> absolute(Map<String, String> environment, String variable) {
        return Optional.ofNullable(environment.get(variable))
                .map(File::new)
                .filter(File::isAbsolute)
                .map(File::toPath);
    }
}
