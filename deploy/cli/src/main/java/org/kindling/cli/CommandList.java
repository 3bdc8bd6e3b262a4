package org.kindling.cli;

import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;

/** The subcommands in the help of a command, without their aliases; those of {@code kindling} are grouped by task. */
final class CommandList implements IHelpSectionRenderer {
    @Override
    public String render(Help help) {
        Map<String, String> described = new LinkedHashMap<>();
        for (CommandLine subcommand : help.commandSpec().subcommands().values()) {
            CommandSpec spec = subcommand.getCommandSpec();
            if (!spec.usageMessage().hidden()) {
                described.put(spec.name(), spec.usageMessage().description()[0]);
            }
        }
        if (help.commandSpec().parent() != null) {
            return described.isEmpty() ? "" : help.createTextTable(described).toString();
        }
        int width = described.keySet().stream().mapToInt(String::length).max().orElse(0);
        StringBuilder text = new StringBuilder();
        for (TopCommand.Task task : TopCommand.Task.values()) {
            Map<String, String> rows = new LinkedHashMap<>();
            for (TopCommand command : TopCommand.values()) {
                String name = command.word();
                if (command.task() == task && described.containsKey(name)) {
                    rows.put(name + " ".repeat(width - name.length()), described.get(name));
                }
            }
            if (!rows.isEmpty()) {
                text.append(help.createHeading("%n" + task.title() + "%n")).append(help.createTextTable(rows));
            }
        }
        return text.toString();
    }
}
