package org.kindling.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;

/** The subcommands in the help of a command, without their aliases; those of {@code kindling} are grouped by task. */
final class CommandList implements IHelpSectionRenderer {
    private record Task(String title, List<String> commands) {}

    private static final List<Task> TASKS = List.of(
            new Task("Try it out", List.of("demo", "up", "show")),
            new Task("Start or join a private network", List.of("init", "join", "move")),
            new Task("Run a network", List.of("network", "peer", "tracker", "host", "stop", "backup")),
            new Task("Invite and manage members", List.of("capsule", "invite", "member")),
            new Task("Pay and look up", List.of("wallet", "tx", "block")),
            new Task("Check a running peer", List.of("status", "doctor", "peers", "confirm")),
            new Task("Simulate and measure", List.of("compare", "lab", "bench")));

    /** The heading of the commands that no task names. */
    private static final String OTHERS = "Help and settings";

    @Override
    public String render(Help help) {
        Map<String, String> rest = new LinkedHashMap<>();
        for (CommandLine subcommand : help.commandSpec().subcommands().values()) {
            CommandSpec spec = subcommand.getCommandSpec();
            if (!spec.usageMessage().hidden()) {
                rest.put(spec.name(), spec.usageMessage().description()[0]);
            }
        }
        if (help.commandSpec().parent() != null) {
            return rest.isEmpty() ? "" : help.createTextTable(rest).toString();
        }
        int width = rest.keySet().stream().mapToInt(String::length).max().orElse(0);
        StringBuilder text = new StringBuilder();
        for (Task task : TASKS) {
            text.append(group(help, task, rest, width));
        }
        return text + group(help, new Task(OTHERS, List.copyOf(rest.keySet())), rest, width);
    }

    /** Removes the commands of a task from the rest. */
    private static String group(Help help, Task task, Map<String, String> rest, int width) {
        Map<String, String> rows = new LinkedHashMap<>();
        for (String name : task.commands()) {
            String description = rest.remove(name);
            if (description != null) {
                rows.put(name + " ".repeat(width - name.length()), description);
            }
        }
        return rows.isEmpty() ? "" : help.createHeading("%n" + task.title() + "%n") + help.createTextTable(rows);
    }
}
