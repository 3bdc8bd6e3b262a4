package org.kindling.cli.peer;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.Printer;
import org.kindling.peer.boundary.PeerView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling status}: shows the state of a running peer. */
@Command(
        name = "status",
        description = "Show the network, chain, links and sources of peers of a running peer.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling status --data me",
            "  kindling status --data me --json",
            "  kindling status --data me --ready",
            "  kindling status --data me --ready --links 3 --timeout 120",
            "",
            "--ready waits until the chain is synchronised and, if the peer has any source of peers (a tracker, a"
                    + " seed, a known peer), until it has a link. The first peer of a network, which has none, needs no"
                    + " link."
        })
public final class StatusCommand implements Runnable {
    /** States of finality that are reported with an explanation. */
    private static final Set<String> UNHEALTHY_FINALITY = Set.of("stalled", "conflict");

    /** A block of a peer whose clock is slightly ahead is not reported as a block in the future. */
    private static final Duration CLOCK_DIFFERENCE = Duration.ofSeconds(10);

    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Mixin
    private WaitOption waitOption;

    @Option(names = "--ready", description = "Return only when the peer is ready.")
    private boolean mustBeReady;

    @Option(
            names = "--links",
            paramLabel = "N",
            converter = Count.FromZero.class,
            description =
                    "With --ready: number of links to wait for (default: 1 if the peer has any source of peers, else"
                            + " 0).")
    private @Nullable Long links;

    @Override
    public void run() {
        if (mustBeReady) {
            waitOption.until("the peer to be ready", this::missing);
        }
        JsonNode status = peer.ask(client -> client.read("/v1/status"));
        if (printer.isJson()) {
            printer.json(status);
            return;
        }
        print(status, printer);
    }

    private Optional<String> missing() {
        peer.ask(client -> client.find("/readyz"));
        JsonNode status = peer.ask(client -> client.read("/v1/status"));
        long linksNeeded = links != null ? links : hasSource(status) ? 1 : 0;
        long linkCount = status.path("links").asLong();
        return linkCount >= linksNeeded
                ? Optional.empty()
                : Optional.of("it has " + linkCount + " of " + Count.of(linksNeeded, "link")
                        + "; 'kindling status' shows what is being tried");
    }

    private static boolean hasSource(JsonNode status) {
        JsonNode discovery = status.path("discovery");
        for (JsonNode source : discovery.path("sources")) {
            if (PeerView.Source.isConfigured(source.path("kind").asText())) {
                return true;
            }
        }
        return discovery.path("known").asLong() > 0;
    }

    private static void print(JsonNode status, Printer printer) {
        JsonNode network = status.path("network");
        JsonNode head = status.path("head");
        List<String> endpoints = new ArrayList<>();
        status.path("endpoints").forEach(endpoint -> endpoints.add(endpoint.asText()));
        PeerCheck.urgent(status).forEach(complaint -> complaint.print(printer));
        printer.line("network   " + network.path("name").asText() + "  "
                + network.path("id").asText());
        printer.line("node      " + status.path("node").asText()
                + (endpoints.isEmpty() ? "" : "  at " + String.join(", ", endpoints)));
        printer.line("height    " + head.path("height").asLong() + "  "
                + head.path("id").asText());
        printFinality(status.path("finality"), status.path("membership").has("refusal") && isIsolated(status), printer);
        printer.line("newest    " + newest(head));
        JsonNode pause = status.path("pause");
        if (!pause.isMissingNode()) {
            printer.line("paused    " + pause.path("words").asText() + "; "
                    + pause.path("remedy").asText());
        }
        printer.line("chain     " + chain(status));
        printer.line("producer  " + (status.path("mining").asBoolean() ? "yes" : "no"));
        printRoles(status, printer);
        JsonNode load = status.path("load");
        if (!load.isMissingNode()) {
            printer.line("load      " + load.path("words").asText());
        }
        printer.line("links     " + status.path("links").asInt());
        JsonNode duplicate = status.path("duplicateNode");
        if (!duplicate.isMissingNode()) {
            printer.line("duplicate " + duplicate.path("words").asText() + "; "
                    + duplicate.path("remedy").asText());
        }
        if (isIsolated(status)) {
            printer.line(isolation(status.path("discovery").path("known").asInt()));
        }
        printer.line("waiting   " + Count.of(status.path("waiting").asLong(), "transaction"));
        printer.line("storage   " + status.path("storage").asText());
        JsonNode index = status.path("index");
        if (!index.path("complete").asBoolean(true)) {
            printer.line("history   incomplete: " + index.path("words").asText());
        }
        PeerCheck.repairs(status).forEach(repair -> printer.line("repair    " + PeerCheck.words(repair)));
        List<List<String>> rows = new ArrayList<>();
        for (JsonNode source : status.path("discovery").path("sources")) {
            rows.add(List.of(
                    source.path("kind").asText(),
                    source.path("name").asText(),
                    source.path("state").asText(),
                    source.path("nextTry").asText("")));
        }
        printer.line("");
        printer.table(List.of("source", "name", "state", "next try"), rows);
    }

    private static void printRoles(JsonNode status, Printer printer) {
        JsonNode validator = status.path("validator");
        if (!validator.isMissingNode()) {
            printer.line("validator " + validator.path("words").asText() + ", with "
                    + ProductionOption.percent(validator.path("share").asDouble())
                    + (status.has("membership") ? " of the votes" : " of the stake"));
        }
        JsonNode membership = status.path("membership");
        if (!membership.isMissingNode()) {
            printer.line("member    " + membership(membership));
        }
        JsonNode exit = status.path("exit");
        if (!exit.isMissingNode()) {
            printer.line("validator " + exit.path("words").asText());
        }
    }

    private static String membership(JsonNode membership) {
        if (membership.has("refusal")) {
            return "no: " + membership.path("words").asText();
        }
        String role = membership.path("role").asText();
        if (!role.equals("none")) {
            return "yes, as " + role;
        }
        if (membership.has("postponed")) {
            return "not yet: " + membership.path("remedy").asText();
        }
        if (membership.path("countsAsValidator").asBoolean()) {
            return "through its validator key, as long as the ledger counts that";
        }
        return membership.path("invited").asBoolean() ? "joining" : "no";
    }

    /** @param isShutOut whether the peer receives no votes as no member, which says nothing about the validators */
    private static void printFinality(JsonNode finality, boolean isShutOut, Printer printer) {
        String state = finality.path("state").asText();
        JsonNode last = finality.path("final");
        printer.line("final     "
                + (state.equals("off")
                        ? "none, this network has no validators"
                        : last.path("height").asLong() + "  "
                                + last.path("block").asText()));
        if (UNHEALTHY_FINALITY.contains(state) && !(isShutOut && state.equals("stalled"))) {
            printer.line(state + ": " + finality.path("words").asText());
        }
    }

    private static String newest(JsonNode head) {
        if (head.path("height").asLong() == 0) {
            return "no block yet";
        }
        Duration age = Duration.between(Instant.parse(head.path("time").asText()), Instant.now());
        return age.compareTo(CLOCK_DIFFERENCE.negated()) < 0
                ? "block " + Durations.approximate(age.negated()) + " in the future"
                : "block " + Durations.approximate(age.isNegative() ? Duration.ZERO : age) + " old";
    }

    private static String chain(JsonNode status) {
        JsonNode sync = status.path("sync");
        if (!sync.path("caughtUp").asBoolean()) {
            return "synchronising to " + sync.path("target").asLong();
        }
        return isIsolated(status) ? "no peer to compare it with" : "caught up";
    }

    private static String isolation(int known) {
        return "isolated: " + PeerCheck.solitude(known)
                + ", so its chain may be outdated, and other peers do not receive the transactions submitted here";
    }

    private static boolean isIsolated(JsonNode status) {
        return status.path("links").asInt() == 0;
    }
}
