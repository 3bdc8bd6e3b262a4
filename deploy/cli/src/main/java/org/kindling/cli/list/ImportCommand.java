package org.kindling.cli.list;

import picocli.CommandLine.Command;

/** {@code kindling import}. */
@Command(
        name = "import",
        description = "Read members, payments or a bank's deposits from a file.",
        mixinStandardHelpOptions = true,
        subcommands = {ImportMembersCommand.class, ImportPaymentsCommand.class, ImportDepositsCommand.class},
        footerHeading = "%nExample:%n",
        footer = "  kindling import members members.csv --admin-key club/founder.wallet --data me")
public final class ImportCommand {}
