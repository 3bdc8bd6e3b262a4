package org.kindling.cli.lab;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
        subcommands = {LabRunCommand.class},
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
            printer.json(json());
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        for (Scenario scenario : Scenarios.all()) {
            rows.add(List.of(scenario.name(), Integer.toString(scenario.peers()), scenario.sentence()));
        }
        printer.table(List.of("scenario", "peers", "what happens, and what is checked"), rows);
    }

    private static ObjectNode json() {
        ObjectNode shape = JsonNodeFactory.instance.objectNode();
        ArrayNode list = shape.putArray("scenarios");
        for (Scenario scenario : Scenarios.all()) {
            list.addObject()
                    .put("scenario", scenario.name())
                    .put("peers", scenario.peers())
                    .put("sentence", scenario.sentence());
        }
        return shape;
    }
}
