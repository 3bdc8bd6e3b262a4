package org.kindling.cli.tab;

import picocli.CommandLine.Command;

/** {@code kindling tab}. */
@Command(
        name = "tab",
        description = "Reserve an amount for one payee, and pay from it without a connection.",
        mixinStandardHelpOptions = true,
        subcommands = {
            TabOpenCommand.class,
            TabPayCommand.class,
            TabTakeBackCommand.class,
            TabResumeCommand.class,
            TabProofCommand.class,
            TabAcceptCommand.class,
            TabSettleCommand.class,
            TabCloseCommand.class,
            TabListCommand.class
        },
        footerHeading = "%nExample:%n",
        footer = "  kindling tab open anna.wallet --with Bar=40 --until 2030-08-31 --data me")
public final class TabCommand {}
