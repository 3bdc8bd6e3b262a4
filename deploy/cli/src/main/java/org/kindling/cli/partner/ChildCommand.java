package org.kindling.cli.partner;

import picocli.CommandLine.Command;

/** {@code kindling child}. */
@Command(
        name = "child",
        description = "Run a ledger of its own on money that is deposited in this one.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling child list --data club")
public final class ChildCommand {}
