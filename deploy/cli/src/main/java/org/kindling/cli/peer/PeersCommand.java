package org.kindling.cli.peer;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.json.Answer;
import org.kindling.api.link.BanRequest;
import org.kindling.api.link.BansAnswer;
import org.kindling.api.link.PeersAnswer;
import org.kindling.api.status.InstructionAnswer;
import org.kindling.api.status.InstructionRequest;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.PeerClient;
import org.kindling.peer.boundary.Ban;
import org.kindling.protocol.Slug;
import org.kindling.protocol.identity.Endpoint;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code kindling peers}: lists the links of a running peer, and manages its peers and bans. */
@Command(
        name = "peers",
        description = "List the links of a running peer, or manage its peers and bans.",
        mixinStandardHelpOptions = true,
        subcommands = {PeersAddCommand.class, PeersPublishCommand.class},
        footerHeading = "%nExamples:%n",
        footer = {"  kindling peers list --data me", "  kindling peers --data me --json"})
public final class PeersCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Override
    public void run() {
        list(peer, printer);
    }

    @Command(
            name = "list",
            description = "List the links of a running peer.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling peers list --data me")
    void list(@Mixin PeerOption peer, @Mixin Printer printer) {
        Answer<PeersAnswer> answer = peer.answer(PeerRoutes.PEERS.at());
        if (printer.isJson()) {
            printer.json(answer);
            return;
        }
        List<List<String>> rows = answer.value().peers().stream()
                .map(link -> List.of(
                        link.node().hex(),
                        Slug.of(link.direction()),
                        link.remote(),
                        link.origin().map(PeersCommand::words).orElse(""),
                        Long.toString(link.height()),
                        link.pingMillis().map(millis -> millis + " ms").orElse("not yet known"),
                        link.agent()))
                .toList();
        if (rows.isEmpty()) {
            printer.line("no links yet; 'kindling status' shows what is being tried");
        } else {
            // An older peer does not tell its height to the source of its blocks.
            printer.table(
                    List.of("node", "direction", "remote", "how", "height at least", "round trip", "agent"), rows);
        }
    }

    private static String words(PeersAnswer.Origin origin) {
        return switch (origin) {
            case DIALLED -> "dialled";
            case ACCEPTED -> "accepted";
            case LOCAL_NETWORK -> "local network";
            case PUNCHED_BY_TRACKER -> "punched, by tracker";
            case PUNCHED_BY_NEIGHBOUR -> "punched, by neighbour";
            case PUNCHED_BY_CLOCK -> "punched, by rendezvous";
            case UNKNOWN -> "";
        };
    }

    @Command(
            name = "remove",
            description = {
                "Undo 'kindling peers add' for an address.",
                "The peer treats the address like any other, and forgets it if no peer ever answered there."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = {
                "  kindling peers remove 203.0.113.7:4711 --data me",
                "",
                "An existing link stays open; 'kindling peers ban' closes it."
            })
    void remove(
            @Mixin PeerOption target,
            @Parameters(
                            paramLabel = "HOST:PORT",
                            converter = PeersAddCommand.EndpointConverter.class,
                            description = "Address as it was added.")
                    Endpoint endpoint,
            @Mixin Printer output) {
        Answer<InstructionAnswer> answer = target.query(client -> client.answer(
                PeerRoutes.INSTRUCT.at("unfriend"), new InstructionRequest(Optional.of(endpoint.toString()))));
        output.result(answer, "removed " + endpoint);
    }

    @Command(
            name = "ban",
            description = {
                "Ban a node or a host from a running peer.",
                "The peer closes its link to it and refuses connections in both directions until the ban ends, also after a"
                        + " restart."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExamples:%n",
            footer = {
                "  kindling peers ban 203.0.113.7 --for 24h --reason flood --data me",
                "  kindling peers ban 3fa9c1d2e4b5a6978877665544332211ffeeddcc --for 30m --data me",
                "",
                "A ban also removes the address from those of 'kindling peers add'."
            })
    void ban(
            @Mixin PeerOption target,
            @Parameters(
                            paramLabel = "NODE|HOST",
                            converter = SubjectConverter.class,
                            description = "Node id (40 hex digits), IP address, or full host name as it is dialled.")
                    String subject,
            @Option(
                            names = "--for",
                            paramLabel = "TIME",
                            defaultValue = "24h",
                            description = "Duration of the ban, from 1s (default: ${DEFAULT-VALUE}).")
                    String duration,
            @Option(
                            names = "--reason",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description = "Reason shown by 'kindling peers bans'.")
                    String reason,
            @Mixin Printer output) {
        long seconds = Durations.positive("--for", duration).toSeconds();
        Answer<BansAnswer> answer =
                target.query(client -> client.answer(PeerRoutes.BAN.at(), new BanRequest(subject, seconds, reason)));
        boolean isNode = subject.strip().matches("[0-9a-fA-F]{40}");
        output.result(answer, "banned for " + duration + ": " + (isNode ? "node " : "host ") + subject);
    }

    @Command(
            name = "unban",
            description = "Lift a ban of a running peer.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling peers unban 203.0.113.7 --data me")
    void unban(
            @Mixin PeerOption target,
            @Parameters(
                            paramLabel = "NODE|HOST",
                            description = "Node id, IP address or host name, as 'kindling peers bans' lists it.")
                    String subject,
            @Mixin Printer output) {
        Answer<BansAnswer> answer = target.query(client -> unban(client, subject));
        output.result(answer, "unbanned: " + subject);
    }

    /** Rationale: the API accepts any name, so a misspelt one would seem to be unbanned. */
    private static Answer<BansAnswer> unban(PeerClient client, String subject) throws IOException {
        for (BansAnswer.Entry ban : client.call(PeerRoutes.BANS.at()).bans()) {
            if (ban.whom().equals(normalized(subject))) {
                return client.answer(PeerRoutes.UNBAN.at(subject));
            }
        }
        throw new CommandFailed(
                ExitCode.REFUSED, "'" + subject + "' is not banned; 'kindling peers bans' lists all bans");
    }

    private static String normalized(String subject) {
        try {
            return Ban.subject(subject);
        } catch (IllegalArgumentException invalid) {
            return subject.strip().toLowerCase(Locale.ROOT);
        }
    }

    @Command(
            name = "bans",
            description = "List the bans of a running peer.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling peers bans --data me")
    void bans(@Mixin PeerOption target, @Mixin Printer output) {
        Answer<BansAnswer> answer = target.answer(PeerRoutes.BANS.at());
        if (output.isJson()) {
            output.json(answer);
            return;
        }
        List<List<String>> rows = answer.value().bans().stream()
                .map(ban -> List.of(ban.whom(), ban.until().toString(), ban.reason()))
                .toList();
        if (rows.isEmpty()) {
            output.line("no bans");
        } else {
            output.table(List.of("banned", "until", "reason"), rows);
        }
    }

    /** Parses the subject of a ban, so that a malformed one is rejected before the peer is queried. */
    static final class SubjectConverter implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            try {
                return Ban.subject(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(String.valueOf(e.getMessage()));
            }
        }
    }
}
