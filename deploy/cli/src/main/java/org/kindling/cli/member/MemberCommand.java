package org.kindling.cli.member;

import picocli.CommandLine.Command;

/** {@code kindling member}: lists, promotes and removes members. */
@Command(
        name = "member",
        description = "List, promote or remove the members of a private or community network, or recover an account.",
        mixinStandardHelpOptions = true,
        subcommands = {
            MemberListCommand.class,
            MemberPromoteCommand.class,
            MemberRevokeCommand.class,
            MemberApproveCommand.class,
            MemberRecoverCommand.class,
            MemberRenameCommand.class,
            MemberRenewSecretCommand.class
        },
        footerHeading = "%nExample:%n",
        footer = "  kindling member list --data me")
public final class MemberCommand {}
