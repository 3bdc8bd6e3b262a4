package org.kindling.cli.member;

import java.security.SecureRandom;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.api.json.JsonInline;
import org.kindling.api.member.MembersAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.member.invitation.Exposure;
import org.kindling.cli.member.invitation.KnownInvitation;
import org.kindling.cli.member.invitation.PublishedLink;
import org.kindling.cli.option.CapsuleAdvice;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.client.PeerClient;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.proof.WalletLink;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling invite publish}: an invitation for strangers, and what it can cost. See decision 59. */
@Command(
        name = "publish",
        description = {
            "Create one link for phones and computers, to be published: strangers join with it and pay on credit.",
            "'kindling credit set' chooses the credit. The command states what one person with many keys can take."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling invite publish --uses 200 --qr --admin-key town/founder.wallet --page https://pay.town.example",
            "  kindling invite publish --uses 50 --expires 1d --data me --admin-key town/founder.wallet",
            "",
            "'kindling invite list' shows how many have joined; 'kindling member revoke LINK' closes the link."
        })
final class InvitePublishCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private AdminOption admin;

    @Mixin
    private PeerOption peer;

    @Option(
            names = "--uses",
            required = true,
            paramLabel = "N",
            converter = Uses.class,
            description = "Number of members that it admits.")
    private int uses;

    @Option(
            names = "--expires",
            defaultValue = "30d",
            paramLabel = "TIME",
            description = "How long it is valid, such as 1h or 7d (default: ${DEFAULT-VALUE}).")
    private String expires;

    @Option(
            names = "--page",
            paramLabel = "URL",
            description = "Public URL of the peer from which phones load the wallet (default: that of this peer).")
    private @Nullable String page;

    @Option(names = "--qr", description = "Also print the part for phones as a QR code.")
    private boolean isQr;

    @Option(
            names = "--force",
            description = "Create it although the network is private, has no quota or no credit, or is out of reach.")
    private boolean isForced;

    /** Rationale: to revoke a used invitation for one removes its member. */
    static final class Uses implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return Count.between(text, 2, Grant.USES_MAX);
        }
    }

    private record Result(
            @JsonInline MembersAnswer.Invitation invitation,
            String link,
            String walletLink,
            Exposure exposure,
            long otherPlaces) {}

    @Override
    public void run() {
        InvitationOutput.checkQr(isQr, printer);
        AdminOption.Terms terms =
                new AdminOption.Terms(MemberRole.MEMBER, uses, Durations.positive("--expires", expires), "");
        List<KeyPair> admins = admin.keys(peer);
        Club club = Club.of(peer, "a published link");
        club.requireTreasury();
        // A limit that was set a moment ago must be in the bound.
        admins.forEach(key -> club.awaitBlock(key.publicKey()));
        Roster roster = Roster.of(peer, printer);
        Exposure exposure = Exposure.of(
                uses,
                club.setting(Setting.CREDIT_LIMIT, Optional.empty()).value().orElse(0L),
                club.state().quotaBytes());
        object(roster, exposure);
        WalletLink wallets = PublishedLink.servedAt(Optional.ofNullable(page), peer, printer);
        Capsule capsule = admin.invitation(AdminOption.spec(peer), KeyPair.generate(new SecureRandom()), terms, peer);
        PublishedLink link = PublishedLink.of(wallets, capsule);
        link.forPeers().flatMap(part -> CapsuleAdvice.warning(part, peer)).ifPresent(printer::message);
        KnownInvitation invitation =
                KnownInvitation.of(capsule.invitation().orElseThrow().grant());
        InvitationOutput.record(invitation, peer, printer);
        long otherPlaces = roster.openPlaces();
        String others = roster.openInvitations();
        roster.learn(invitation);

        printer.result(
                new Result(invitation.json(), link.text(), link.forWallets().text(), exposure, otherPlaces),
                link.text());
        if (isQr) {
            printer.qr(link.forWallets().text());
        }
        printer.message("admits " + uses + " members until "
                + invitation.expiry().orElseThrow().truncatedTo(ChronoUnit.SECONDS) + "; each may owe "
                + club.text(exposure.creditEach()));
        exposure.lines(club::text).forEach(printer::message);
        Exposure.ofOpen(otherPlaces, others, exposure.creditEach(), club::text).ifPresent(printer::message);
        link.directions().forEach(printer::message);
        printer.message("to close it: kindling member revoke "
                + (peer.directory().isPresent() ? roster.shortKey(invitation.key()) : "LINK") + admin.asTyped(peer));
    }

    private boolean mayBeBehind() {
        StatusAnswer status = peer.query(PeerClient::status);
        Optional<FinalitySummary.Margin> margin = status.finality().margin();
        boolean isAlone = status.validator().filter(own -> own.share() >= 1).isPresent();
        return !status.sync().caughtUp()
                || (status.links() == 0 && !isAlone)
                || margin.filter(known -> known.mayFail() < 0).isPresent();
    }

    /** Names all objections at once, because one {@code --force} overrides them all. */
    private void object(Roster roster, Exposure exposure) {
        Map<String, String> objections = new LinkedHashMap<>();
        if (mayBeBehind()) {
            objections.put(
                    "not-synced",
                    "this peer may lack the latest blocks, and the credit may have been raised in them; try again once 'kindling status' shows links and a chain that is caught up");
        }
        if (roster.isPrivate()) {
            objections.put(
                    "private-network",
                    "this network is private, and every reader of the link can read its names and documents, and"
                            + " without private debts all payments; 'kindling invite create' invites people that you know");
        }
        if (exposure.bytesADayMax().isEmpty()) {
            objections.put(
                    "no-quota",
                    "without a quota, one member can fill the disks of all peers; set one: kindling network upgrade"
                            + " --quota 64KiB --until-active" + admin.asTyped(peer));
        }
        if (exposure.creditEach() == 0) {
            objections.put(
                    "no-credit",
                    "new members cannot pay until they are paid; give every member credit: kindling credit set 5"
                            + admin.asTyped(peer));
        }
        if (!objections.isEmpty() && !isForced) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            String.join("\n", objections.values()) + "\nnothing was signed; --force overrides this")
                    .because(objections.keySet().iterator().next());
        }
        objections.values().forEach(words -> printer.message("warning: " + words));
    }
}
