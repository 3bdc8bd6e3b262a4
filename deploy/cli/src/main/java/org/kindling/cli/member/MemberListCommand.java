package org.kindling.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.membership.MemberRole;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling member list}. */
@Command(
        name = "list",
        description = {
            "List the members: their roles, where they come from, and when this peer last saw them.",
            "The short keys name members in other commands; --json has the whole keys."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  kindling member list --data me", "  kindling member list --data me --all --json"})
final class MemberListCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Option(names = "--all", description = "Also list former members and withdrawn invitations.")
    private boolean areAllListed;

    @Override
    public void run() {
        Roster roster = Roster.of(peer, printer);
        if (!roster.isComplete()) {
            printer.message("warning: this peer is too old to tell when it saw the members, where their validators run"
                    + " and which decisions wait; update it, or ask another peer");
        }
        if (printer.isJson()) {
            printer.json(roster.answer());
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        for (JsonNode member : roster.answer().path("members")) {
            PublicKey key = Roster.key(member.path("key"));
            if (areAllListed || roster.role(key).isPresent() || isLeaving(member)) {
                rows.add(List.of(
                        roster.shortKey(key),
                        role(member),
                        roster.invitation(key).map(KnownInvitation::name).orElse(roster.name(key)),
                        origin(member),
                        seen(member),
                        machine(roster, member),
                        roster.address(key)));
            }
        }
        printer.table(List.of("key", "role", "name", "origin", "last seen", "peer", "address"), rows);
        for (Roster.Waiting decision : roster.waiting()) {
            printer.message("waits for a block: " + roster.label(decision.member())
                    + decision.role()
                            .map(role -> " becomes " + Effects.noun(role))
                            .orElse(" is removed"));
        }
    }

    private static boolean isLeaving(JsonNode member) {
        return member.path("countsAsValidator").asBoolean()
                && !member.path("role").asText().equals(MemberRole.VALIDATOR.word());
    }

    private static String role(JsonNode member) {
        String role = member.path("role").asText();
        String ended = member.path("withdrawn").asBoolean() ? "withdrawn" : "removed";
        return (role.equals("none") ? ended : role) + (isLeaving(member) ? ", still votes" : "");
    }

    private static String origin(JsonNode member) {
        String time = member.path("joined").asText();
        String day = time.isEmpty() ? "" : " " + time.substring(0, time.indexOf('T'));
        return switch (member.path("origin").asText()) {
            case "founding-admin" -> "founding admin";
            case "founding-validator" -> "founding validator";
            case "promotion" -> "promoted" + day;
            default -> member.has("invitation") ? "invited" + day : "-";
        };
    }

    private static String seen(JsonNode member) {
        String contact = member.path("contact").asText();
        if (contact.equals("syncing")) {
            return "now, syncing";
        }
        return contact.equals("synced") || member.path("voting").asBoolean()
                ? "now"
                : Roster.unseenFor(member)
                        .map(age -> Durations.approximate(age) + " ago")
                        .orElse("-");
    }

    private static String machine(Roster roster, JsonNode member) {
        if (member.has("carrier")) {
            return "runs on " + roster.shortKey(Roster.key(member.path("carrier")));
        }
        return member.has("carries") ? "carries " + roster.shortKey(Roster.key(member.path("carries"))) : "-";
    }
}
