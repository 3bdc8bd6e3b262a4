package org.kindling.cli.member;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.link.CapsuleAnswer;
import org.kindling.api.status.StatusAnswer;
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
import org.kindling.files.SpecFile;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MemberName;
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
            description = "What the new members may do: member, validator (also makes blocks) or admin (also invites"
                    + " others) (default: ${DEFAULT-VALUE}).")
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

    @Option(names = "--force", description = "Create it although it names no tracker and no peer.")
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
        if (role == MemberRole.VALIDATOR_ADMIN) {
            Sending.requireSecondRules(peer.read(PeerRoutes.NETWORK), "a key with both roles");
        }
        Duration lifetime = Durations.positive("--expires", expires);
        Path directory = peer.requireDirectory("an invitation contains rules from the data directory of the peer");
        NetworkSpec spec = SpecFile.read(directory)
                .orElseThrow(
                        () -> new CommandFailed(ExitCode.FAILED, "the network spec in '" + directory + "' is damaged"));
        CapsuleAnswer answer = peer.read(PeerRoutes.CAPSULE);
        Capsule plain = capsule(answer.capsule());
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
        Grant.Content content = content(spec, invitation, lifetime);
        Grant grant = new Grant(content, admin.approvals(List.of(), peer, content::sign));
        Capsule capsule = plain.with(new Invitation(
                spec.membership().secret(),
                invitation.seed(),
                grant,
                answer.renewedSecret().map(CapsuleAnswer.Secret::secret)));
        output.print(capsule.cutToFit(), peer, printer);
    }

    private Grant.Content content(NetworkSpec spec, KeyPair invitation, Duration lifetime) {
        StatusAnswer status = peer.read(PeerRoutes.STATUS);
        boolean isByTime = status.rules()
                .filter(rules -> rules.version() >= RuleSet.SECOND_VERSION)
                .isPresent();
        Height last = Height.of(
                isByTime
                        ? Math.min(Amount.MAX_UNITS, System.currentTimeMillis() + lifetime.toMillis())
                        : status.head().height() + 1 + lifetime.toMillis() / spec.blockIntervalMillis());
        try {
            return new Grant.Content(spec.id(), invitation.publicKey(), role, uses, last, MemberName.stored(name));
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--name: " + e.getMessage(), e);
        }
    }

    private static Capsule capsule(String text) {
        try {
            return Capsule.parse(text);
        } catch (MalformedException e) {
            throw new CommandFailed(ExitCode.FAILED, "the peer answers with an invalid capsule: " + e.getMessage(), e);
        }
    }
}
