package org.kindling.cli.lab;

import java.util.ArrayList;
import java.util.List;
import org.kindling.cli.support.Printer;
import org.kindling.peer.lab.runner.Scenarios;
import org.kindling.peer.lab.scenario.Scenario;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kindling lab}: runs simulated networks. */
@Command(
        name = "lab",
        description = "Run failure scenarios on simulated networks, in virtual time and reproducibly.",
        mixinStandardHelpOptions = true,
        subcommands = {LabRunCommand.class, LabSearchCommand.class},
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling lab list",
            "  kindling lab run tracker-dies",
            "  kindling lab run eighty-percent-gone --peers 200 --seeds 1..100 --json"
        })
public final class LabCommand {
    @Command(
            name = "list",
            description = "List the scenarios.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling lab list")
    void list(@Mixin Printer printer) {
        if (printer.isJson()) {
            printer.json(listing());
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        for (Scenario scenario : Scenarios.all()) {
            rows.add(List.of(scenario.name(), Integer.toString(scenario.peers()), scenario.sentence()));
        }
        printer.table(List.of("scenario", "peers", "what happens, and what is checked"), rows);
    }

    private static Listing listing() {
        return new Listing(Scenarios.all().stream()
                .map(scenario -> new Entry(scenario.name(), scenario.peers(), scenario.sentence()))
                .toList());
    }

    private record Listing(List<Entry> scenarios) {}

    private record Entry(String scenario, int peers, String sentence) {}
}
