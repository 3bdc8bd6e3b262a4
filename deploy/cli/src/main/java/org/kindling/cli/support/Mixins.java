package org.kindling.cli.support;

import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** Finds the shared options of a command. */
public final class Mixins {
    private Mixins() {}

    /** The first one of this type, also within other ones. */
    public static <T> Optional<T> find(CommandSpec command, Class<T> type) {
        for (CommandSpec mixin : command.mixins().values()) {
            Optional<T> found = type.isInstance(mixin.userObject())
                    ? Optional.of(type.cast(mixin.userObject()))
                    : find(mixin, type);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }
}
