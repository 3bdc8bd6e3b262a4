package org.kindling.cli.partner;

import picocli.CommandLine.Command;

/** {@code kindling child}. */
@Command(
        name = "child",
        description = "Run a ledger of its own on money that is deposited in this one.",
        mixinStandardHelpOptions = true,
        subcommands = {
            ChildCreateCommand.class,
            ChildWalletCommand.class,
            LedgerLists.OfChildren.class,
            Ending.OfChild.class,
            ChildLeaveCommand.class,
            ChildExitCommand.class
        },
        footerHeading = "%nExamples:%n",
        footer = {"  kindling child list --data me", "  kindling wallet send anna.wallet --to Anna@camp=20 --data me"})
public final class ChildCommand {}
