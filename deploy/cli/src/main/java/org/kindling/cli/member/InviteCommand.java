package org.kindling.cli.member;

import picocli.CommandLine.Command;

/** {@code kindling invite}: invites members to a private or community network. */
@Command(
        name = "invite",
        description = "Invite members to a private or community network.",
        mixinStandardHelpOptions = true,
        subcommands = {
            InviteCreateCommand.class,
            InvitePublishCommand.class,
            InviteListCommand.class,
            InviteApproveCommand.class
        },
        footerHeading = "%nExample:%n",
        footer = "  kindling invite create --data me --admin-key club/founder.wallet")
public final class InviteCommand {}
