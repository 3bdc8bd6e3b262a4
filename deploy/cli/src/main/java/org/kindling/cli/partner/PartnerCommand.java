package org.kindling.cli.partner;

import picocli.CommandLine.Command;

/** {@code kindling partner}. */
@Command(
        name = "partner",
        description = "Accept the money of another club, up to a limit.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling partner list --data club")
public final class PartnerCommand {}
