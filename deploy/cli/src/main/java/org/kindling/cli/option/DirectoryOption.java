package org.kindling.cli.option;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code --data}: the data directory of a peer that need not be running. */
public final class DirectoryOption {
    /** Ends the description of the option. */
    static final String DEFAULT = " (default: the user's own, which 'kindling options' shows).";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(names = Settings.DATA, paramLabel = "DIR", description = "Data directory of the peer" + DEFAULT)
    private @Nullable Path data;

    /** The named directory, or the default one. */
    public Path directory() {
        return data != null
                ? data
                : Settings.of(command)
                        .defaultDirectory()
                        .orElseThrow(() -> new CommandFailed(
                                ExitCode.USAGE,
                                "no data directory given, and this user has no home directory; add --data DIR"));
    }

    public boolean isDefault() {
        return data == null;
    }
}
