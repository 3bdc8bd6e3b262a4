package org.kindling.cli.member;

import java.util.List;
import org.kindling.api.json.JsonInline;
import org.kindling.api.member.MembersAnswer;
import org.kindling.cli.member.invitation.KnownInvitation;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.Slug;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling invite list}. */
@Command(
        name = "list",
        description = {
            "List the invitations that still admit members.",
            "The ledger knows an invitation only once it is used. An unused one is listed only with the data directory"
                    + " with which it was created or approved."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling invite list --data me",
            "  kindling invite list --data me --all --json",
            "",
            "To withdraw one: kindling member revoke KEY --admin-key FILE --data DIR"
        })
final class InviteListCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Option(names = "--all", description = "Also list invitations that are used up, expired or withdrawn.")
    private boolean areAllListed;

    private record Result(boolean isComplete, List<Listed> invitations) {}

    private record Listed(
            @JsonInline MembersAnswer.Invitation invitation,
            KnownInvitation.State state,
            int admitted,
            long secondsLeft) {}

    @Override
    public void run() {
        Roster roster = Roster.of(peer, printer);
        if (!roster.isComplete()) {
            printer.message(
                    "warning: this peer is too old to list used invitations, so only those of this data directory"
                            + " are shown; update it, or ask another peer");
        }
        List<KnownInvitation> listed = roster.invitations().stream()
                .filter(invitation -> areAllListed || roster.state(invitation).isPending())
                .toList();
        if (printer.isJson()) {
            printer.json(new Result(
                    roster.isComplete(),
                    listed.stream().map(invitation -> json(roster, invitation)).toList()));
            return;
        }
        printer.table(
                List.of("key", "role", "state", "used", "expires", "name"),
                listed.stream().map(invitation -> row(roster, invitation)).toList());
        boolean isByBlocks =
                listed.stream().anyMatch(invitation -> invitation.expiry().isEmpty());
        printer.message((isByBlocks ? "some times run only while blocks are made; " : "")
                + "unused invitations are listed only if they were created" + " or approved with "
                + (peer.directory().isPresent() ? "this data directory" : "--data DIR"));
    }

    private static Listed json(Roster roster, KnownInvitation invitation) {
        return new Listed(
                invitation.json(),
                roster.state(invitation),
                roster.admittedBy(invitation.key()).size(),
                roster.timeLeft(invitation).toSeconds());
    }

    private static List<String> row(Roster roster, KnownInvitation invitation) {
        KnownInvitation.State state = roster.state(invitation);
        return List.of(
                roster.shortKey(invitation.key()),
                invitation.role().word(),
                Slug.of(state),
                roster.admittedBy(invitation.key()).size() + " of " + invitation.uses(),
                state.isPending() ? "in " + Durations.approximate(roster.timeLeft(invitation)) : "-",
                invitation.name());
    }
}
