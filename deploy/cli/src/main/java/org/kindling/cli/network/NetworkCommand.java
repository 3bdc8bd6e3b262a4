package org.kindling.cli.network;

import org.kindling.cli.network.conflict.NetworkConflictCommand;
import org.kindling.cli.network.conflict.NetworkRejoinCommand;
import org.kindling.cli.network.setting.NetworkSetCommand;
import picocli.CommandLine.Command;

/** {@code kindling network}: creates networks, verifies finality and recovers stalled networks. */
@Command(
        name = "network",
        description =
                "Create, upgrade, fork or move a network, verify which blocks are final, or end a stall or a split.",
        mixinStandardHelpOptions = true,
        subcommands = {
            NetworkCreateCommand.class,
            NetworkUpgradeCommand.class,
            NetworkSetCommand.class,
            NetworkForkCommand.class,
            NetworkExportCommand.class,
            NetworkImportCommand.class,
            NetworkVerifyCommand.class,
            NetworkGoOnCommand.class,
            NetworkConflictCommand.class,
            NetworkRejoinCommand.class
        },
        footerHeading = "%nExample:%n",
        footer = "  kindling network create village --out village")
public final class NetworkCommand {}
