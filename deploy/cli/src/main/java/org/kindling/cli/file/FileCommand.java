package org.kindling.cli.file;

import picocli.CommandLine.Command;

/** {@code kindling file}: the commands for documents and receipts. */
@Command(
        name = "file",
        description = "Keep documents and receipts, with checked copies on the peers of the network.",
        mixinStandardHelpOptions = true,
        subcommands = {
            FileAddCommand.class,
            FileGetCommand.class,
            FileListCommand.class,
            FileRemoveCommand.class,
            FileRestoreCommand.class,
            FileCheckCommand.class,
            FileRentCommand.class
        },
        footerHeading = "%nExamples:%n",
        footer = {"  kindling file add anna.wallet minutes.pdf --copies 1", "  kindling file get minutes.pdf"})
public final class FileCommand {}
