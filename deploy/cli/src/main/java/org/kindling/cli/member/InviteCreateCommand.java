package org.kindling.cli.member;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.cli.option.CapsuleAdvice;
import org.kindling.cli.option.LedgerText;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.RoleConverter;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Sending;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberRole;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling invite create}: creates a capsule that admits new members. */
@Command(
        name = "create",
        description = {
            "Create an invitation: one text with everything that a new member needs to join.",
            "It works without the administrator, as long as a peer that it names can be reached, or a tracker that it"
                    + " names introduces one. The command says if it works only on this machine or in the local network."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling invite create --data me --admin-key club/founder.wallet --name Anna",
            "  kindling invite create --data me --admin-key club/founder.wallet --name Ben --phone --qr",
            "  kindling invite create --data me --admin-key club/founder.wallet --uses 30 --expires 1h --qr",
            "  kindling invite create --data me --admin-key club/founder.wallet --role validator",
            "",
            "The invited person runs: kindling join INVITATION",
            "'kindling invite list' shows the open invitations; 'kindling member revoke' withdraws one."
        })
final class InviteCreateCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private AdminOption admin;

    @Mixin
    private PeerOption peer;

    @Mixin
    private InvitationOutput output;

    @Option(
            names = "--role",
            defaultValue = "member",
            paramLabel = "ROLE",
            converter = RoleConverter.class,
            completionCandidates = RoleConverter.Names.class,
            description = "What the new members may do: member, validator (also makes blocks), admin (also invites"
                    + " others) or validator-admin (default: ${DEFAULT-VALUE}).")
    private MemberRole role;

    @Option(
            names = "--uses",
            defaultValue = "1",
            paramLabel = "N",
            converter = Uses.class,
            description = "Number of members that it admits (default: ${DEFAULT-VALUE}).")
    private int uses;

    @Option(
            names = "--expires",
            defaultValue = "7d",
            paramLabel = "TIME",
            description =
                    "How long it is valid, such as 1h or 7d. Under version 1 of the rules this time runs only while"
                            + " the network makes blocks (default: ${DEFAULT-VALUE}).")
    private String expires;

    @Option(
            names = "--name",
            defaultValue = "",
            paramLabel = "NAME",
            converter = LedgerText.class,
            description = "Name of the new member; all members can read it.")
    private String name;

    @Option(names = "--force", description = "Create it although it names no tracker and no peer, or repeats a name.")
    private boolean isForced;

    static final class Uses implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return Count.between(text, 1, Grant.USES_MAX);
        }
    }

    @Override
    public void run() {
        output.check(printer);
        admin.grants(role, peer);
        if (role == MemberRole.VALIDATOR_ADMIN) {
            Sending.require(Feature.DUAL_ROLE, peer.read(PeerRoutes.NETWORK), "a key with both roles");
        }
        Duration lifetime = Durations.positive("--expires", expires);
        NetworkSpec spec = AdminOption.spec(peer);
        Capsule plain = AdminOption.capsule(peer.read(PeerRoutes.CAPSULE));
        Optional<String> warning = output.isForWallet() ? Optional.empty() : CapsuleAdvice.warning(plain, peer);
        if (CapsuleAdvice.leadsNowhere(plain) && !isForced && !output.isForWallet()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            warning.orElseThrow() + "; nothing was signed. --force creates it for a holder who has"
                                    + " the network spec and finds the peers in another way")
                    .because("not-reachable");
        }
        warning.ifPresent(printer::message);
        KeyPair invitation = KeyPair.generate(new SecureRandom());
        Capsule capsule = admin.invitation(spec, invitation, new AdminOption.Terms(role, uses, lifetime, name), peer);
        new MemberNames(Roster.of(peer, printer), /* areInvitationsMeant= */ true)
                .confirmUnused(name, invitation.publicKey(), uses, isForced, printer);
        output.print(capsule.cutToFit(), peer, printer);
    }
}
