package org.kindling.cli.confirm;

import picocli.CommandLine.Command;

/** {@code kindling confirm}. */
@Command(
        name = "confirm",
        description = "Tell a waiting validator what it cannot find out by itself.",
        mixinStandardHelpOptions = true,
        subcommands = {ConfirmDateCommand.class, ConfirmFirstStartCommand.class},
        footerHeading = "%nExample:%n",
        footer = "  kindling confirm date 2030-01-31 --data me")
public final class ConfirmCommand {}
