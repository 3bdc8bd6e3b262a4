package org.kindling.cli.member;

import java.util.List;
import org.kindling.cli.member.invitation.KnownInvitation;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.Slug;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.Invitation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling invite approve}: adds the approval of another administrator to an invitation. */
@Command(
        name = "approve",
        description = "Approve an invitation of another administrator, where several must agree.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling invite approve kindling:… --admin-key mine.wallet --data me")
final class InviteApproveCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Parameters(paramLabel = "CAPSULE|FILE", description = "The invitation, or a file that contains it.")
    private String text;

    @Mixin
    private AdminOption admin;

    @Mixin
    private PeerOption peer;

    @Mixin
    private InvitationOutput output;

    @Override
    public void run() {
        output.check(printer);
        Capsule capsule = CapsuleArgument.read(text);
        Invitation invitation = capsule.invitation()
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.REFUSED, "this capsule contains no invitation, so there is nothing to approve"));
        Grant grant = invitation.grant();
        requireUsable(grant);
        admin.grants(grant.content().role(), peer);
        List<Recovery.Approval> approvals =
                admin.approvals(grant.approvals(), peer, key -> grant.content().sign(key));
        output.print(
                capsule.with(new Invitation(
                                invitation.secret(),
                                invitation.seed(),
                                new Grant(grant.content(), approvals),
                                invitation.renewed()))
                        .cutToFit(),
                peer,
                printer);
    }

    private void requireUsable(Grant grant) {
        Roster roster = Roster.of(peer, printer);
        roster.requireSameNetwork(grant.content().network(), "invitation");
        KnownInvitation invitation = KnownInvitation.of(grant);
        roster.learn(invitation);
        KnownInvitation.State state = roster.state(invitation);
        if (!state.isPending()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            roster.label(invitation.key()) + " is "
                                    + Slug.of(state).replace('-', ' ')
                                    + ", so an approval has no effect; create another one with: kindling invite create")
                    .because("invitation-" + Slug.of(state));
        }
        printer.message("approving " + roster.label(invitation.key()));
    }
}
