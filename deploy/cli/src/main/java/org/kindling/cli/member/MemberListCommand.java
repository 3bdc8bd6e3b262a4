package org.kindling.cli.member;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.Answer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.MemberAnswer.Presence;
import org.kindling.api.member.MembersAnswer;
import org.kindling.api.member.People;
import org.kindling.api.member.RoleName;
import org.kindling.cli.member.invitation.KnownInvitation;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Succession;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.membership.MemberRole;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling member list}. */
@Command(
        name = "list",
        description = {
            "List the members: their roles, where they come from, and when this peer last saw them.",
            "Machines and spare keys are listed apart. The short keys name members in other commands; --json has the whole keys."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling member list --data me",
            "  kindling member list --data me --search zoe",
            "  kindling member list --data me --all --json"
        })
final class MemberListCommand implements Runnable {
    private static final List<String> HEADS =
            List.of("key", "role", "name", "origin", "last seen", "peer", "balance", "address");

    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Option(names = "--all", description = "Also list former members without a balance, and withdrawn invitations.")
    private boolean areAllListed;

    @Option(
            names = "--search",
            paramLabel = "TEXT",
            description =
                    "List only the present and former members whose name contains these words, whatever the case and the accents.")
    private @Nullable String search;

    @Override
    public void run() {
        Roster roster = Roster.ofNames(peer, printer);
        if (roster.answer().value().allNamed().isPresent()) {
            printer.message("warning: this peer still fetches the history, so it cannot tell how all members joined");
        }
        if (!roster.isComplete()) {
            printer.message("warning: this peer is too old to tell when it saw the members, where their validators run"
                    + " and which decisions wait; update it, or ask another peer");
        }
        MembersAnswer all = roster.answer().value();
        List<MemberAnswer> found = all.members().stream()
                .filter(member -> search == null || MemberName.matches(People.name(member), search))
                .toList();
        if (printer.isJson()) {
            printer.json(search == null ? roster.answer() : Answer.of(all.with(found)));
            return;
        }
        People people = roster.people();
        Map<Boolean, List<List<String>>> rows = found.stream()
                .filter(member -> areAllListed
                        || search != null
                        || member.role() != RoleName.NONE
                        || isLeaving(member)
                        || People.net(member) != 0)
                .collect(Collectors.partitioningBy(
                        member -> people.isMachine(member) || isLeaving(member),
                        Collectors.mapping(member -> row(roster, member), Collectors.toList())));
        printer.table(HEADS, rows.getOrDefault(false, List.of()));
        List<List<String>> machines = rows.getOrDefault(true, List.of());
        if (!machines.isEmpty()) {
            printer.line("");
            printer.line("Machines and spare keys, which wallets do not offer for payments:");
            printer.table(HEADS, machines);
        }
        if (search == null) {
            Club.ifAny(peer).flatMap(Club::summary).ifPresent(summary -> printer.line("\n" + summary));
        }
        found.stream()
                .filter(member ->
                        people.isTreasury(member) && People.name(member).isEmpty())
                .findFirst()
                .ifPresent(treasury -> printer.message(
                        "the treasury has no name, so wallets do not offer it; from version 2 of the rules on: kindling member rename "
                                + roster.shortKey(treasury.key()) + " " + people.network() + " --admin-key FILE"
                                + peer.asTyped()));
        warnOfReplacedKeys(roster, found);
        for (Roster.Waiting decision : roster.waiting()) {
            printer.message("waits for a block: " + roster.label(decision.member())
                    + decision.role()
                            .map(role -> " becomes " + Effects.noun(role))
                            .orElse(" is removed"));
        }
    }

    private void warnOfReplacedKeys(Roster roster, List<MemberAnswer> members) {
        StateView state = Preview.under(RuleSet.LATEST_VERSION, Club.stateOf(peer));
        members.stream()
                .filter(member -> member.role() != RoleName.NONE && member.role() != RoleName.MEMBER)
                .map(MemberAnswer::key)
                .filter(state::isReplaced)
                .forEach(key -> printer.message("warning: the role of " + roster.label(key)
                        + " is that of a replaced key; end it with: " + Succession.ending(state, key)));
    }

    private static List<String> row(Roster roster, MemberAnswer member) {
        PublicKey key = member.key();
        return List.of(
                roster.shortKey(key),
                role(member),
                roster.invitation(key).map(KnownInvitation::name).orElse(roster.name(key)),
                origin(member),
                seen(member),
                machine(roster, member),
                balance(roster, member),
                roster.address(key));
    }

    private static String balance(Roster roster, MemberAnswer member) {
        if (member.treasury().isPresent()) {
            return "treasury";
        }
        return member.balance().isPresent() ? roster.unit().text(People.net(member)) : "-";
    }

    private static boolean isLeaving(MemberAnswer member) {
        return member.presence().filter(Presence::countsAsValidator).isPresent()
                && !member.role().includes(MemberRole.VALIDATOR);
    }

    private static String role(MemberAnswer member) {
        String ended = member.withdrawn() ? "withdrawn" : "removed";
        return (member.role() == RoleName.NONE ? ended : Slug.of(member.role()))
                + (isLeaving(member) ? ", still votes" : "")
                + (member.awaited().isPresent() ? ", not running yet" : "")
                + (member.noticeDue().isPresent() ? ", has notice" : "");
    }

    private static String origin(MemberAnswer member) {
        MemberAnswer.Provenance provenance = member.provenance();
        String day = provenance
                .joined()
                .map(time -> " " + LocalDate.ofInstant(time, ZoneOffset.UTC))
                .orElse("");
        return switch (provenance.origin().orElse(MemberAnswer.Origin.UNKNOWN)) {
            case FOUNDING_ADMIN -> "founding admin";
            case FOUNDING_VALIDATOR -> "founding validator";
            case FORK -> "before the fork";
            case PROMOTION -> "promoted" + day;
            case INVITATION, UNKNOWN -> provenance.invitation().isPresent() ? "invited" + day : "-";
        };
    }

    private static String seen(MemberAnswer member) {
        if (Roster.hasContact(member, MemberAnswer.Contact.SYNCING)) {
            return "now, syncing";
        }
        return Roster.hasContact(member, MemberAnswer.Contact.SYNCED)
                        || member.presence().filter(Presence::voting).isPresent()
                ? "now"
                : Roster.unseenFor(member)
                        .map(age -> Durations.approximate(age) + " ago")
                        .orElse("-");
    }

    private static String machine(Roster roster, MemberAnswer member) {
        return member.presence()
                .flatMap(Presence::carrier)
                .map(key -> "runs on " + roster.shortKey(key))
                .or(() -> member.presence().flatMap(Presence::carries).map(key -> "carries " + roster.shortKey(key)))
                .orElse("-");
    }
}
