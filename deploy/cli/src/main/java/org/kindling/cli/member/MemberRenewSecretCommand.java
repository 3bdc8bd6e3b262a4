package org.kindling.cli.member;

import java.security.SecureRandom;
import org.kindling.api.PeerRoutes;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.RoleName;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sender;
import org.kindling.cli.transaction.Sending;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.membership.NetworkSecret;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kindling member renew-secret}: hides a private network at its trackers from removed members. */
@Command(
        name = "renew-secret",
        description = {
            "Give a private network a new secret, so that removed members no longer find its peers at trackers.",
            "Members get it with the blocks, also those that are offline now. Open invitations then work only through"
                    + " the peers that they name."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling member renew-secret --admin-key club/founder.wallet --data me --wait final")
final class MemberRenewSecretCommand implements Runnable {
    @Mixin
    private AdminOption admin;

    @Mixin
    private Dispatch dispatch;

    private record Output(Hash id) {}

    @Override
    public void run() {
        Sender sender = admin.sender(dispatch.price(), dispatch.peer());
        Sending.require(Feature.SECRET_RENEWAL, dispatch.peer().read(PeerRoutes.NETWORK), "a new secret");
        dispatch.requireReachable();
        Payload payload = dispatch.continuation().plan(Payload.class, () -> {
            requireAllGone(Roster.of(dispatch.peer(), dispatch.printer()));
            return new PayloadV2.RenewSecret(new NetworkSecret(Bytes.random(new SecureRandom(), NetworkSecret.SIZE)));
        });
        Hash id = sender.send(payload).id();
        dispatch.printer()
                .message("from the next block on, trackers know the network by a new id; replace invitations that are"
                        + " still open, and allow that id at a tracker that serves only listed networks");
        dispatch.finish(id, new Output(id));
    }

    /** A member that still gets blocks would read the new secret. */
    private void requireAllGone(Roster roster) {
        if (!roster.isPrivate()) {
            throw new CommandFailed(ExitCode.REFUSED, "a community network has no secret; nothing was signed")
                    .because(Fault.NOT_PRIVATE.slug());
        }
        boolean isAnyLeaving =
                roster.waiting().stream().anyMatch(decision -> decision.role().isEmpty())
                        || dispatch.peer().read(PeerRoutes.MEMBERS).members().stream()
                                .anyMatch(member -> member.role() == RoleName.NONE
                                        && member.presence()
                                                .filter(MemberAnswer.Presence::countsAsValidator)
                                                .isPresent());
        if (isAnyLeaving) {
            throw new CommandFailed(
                            ExitCode.NOT_READY,
                            "a removed member still gets blocks, and would learn the new secret; nothing was signed;"
                                    + " try again when its removal is final")
                    .because("removal-pending");
        }
    }
}
