package org.kindling.cli.install;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The manual page of one command, in the macros of man(7), with the content of its {@code --help}. */
final class ManPage {
    private final CommandLine command;
    private final StringBuilder text = new StringBuilder();

    private ManPage(CommandLine command) {
        this.command = command;
    }

    /** Name of the page, such as {@code kindling-wallet-send}. */
    static String name(CommandSpec command) {
        return command.qualifiedName("-");
    }

    /** @param version printed in the footer of the page */
    static String of(CommandLine command, String version) {
        ManPage page = new ManPage(command);
        page.write(version);
        return page.text.toString();
    }

    private void write(String version) {
        CommandSpec spec = command.getCommandSpec();
        UsageMessageSpec usage = spec.usageMessage();
        String[] description = usage.description();
        macro("TH \"" + name(spec).toUpperCase(Locale.ROOT) + "\" 1 \"\" \"" + version + "\"");
        section("NAME");
        line(name(spec) + " - " + description[0].replaceFirst("\\.$", ""));
        section("SYNOPSIS");
        verbatim(List.of(command.getHelp().synopsis(0).stripTrailing().split("\\R", -1)));
        section("DESCRIPTION");
        for (String paragraph : description) {
            macro("PP");
            line(paragraph);
        }
        subcommands();
        arguments("ARGUMENTS", spec.positionalParameters());
        arguments("OPTIONS", spec.options());
        if (usage.footer().length > 0) {
            section("EXAMPLES");
            verbatim(List.of(usage.footer()));
        }
        section("SEE ALSO");
        line(spec.parent() == null ? "kindling-COMMAND(1)" : name(spec.parent()) + "(1)");
    }

    private void subcommands() {
        List<CommandSpec> visible = command.getSubcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(subcommand -> !subcommand.usageMessage().hidden())
                .toList();
        if (visible.isEmpty()) {
            return;
        }
        section("COMMANDS");
        for (CommandSpec subcommand : visible) {
            entry(name(subcommand) + "(1)", subcommand.usageMessage().description());
        }
    }

    private void arguments(String title, List<? extends ArgSpec> all) {
        List<? extends ArgSpec> visible =
                all.stream().filter(argument -> !argument.hidden()).toList();
        if (visible.isEmpty()) {
            return;
        }
        section(title);
        for (ArgSpec argument : visible) {
            String label = argument.arity().max() == 0 ? "" : argument.paramLabel();
            String names = argument instanceof OptionSpec option
                    ? Arrays.stream(option.names()).collect(Collectors.joining(", "))
                    : "";
            entry((names + (names.isEmpty() || label.isEmpty() ? "" : " ") + label), argument.description());
        }
    }

    private void entry(String term, String[] description) {
        macro("TP");
        macro("B \"" + escaped(term) + "\"");
        line(String.join(" ", description));
    }

    private void section(String title) {
        macro("SH " + title);
    }

    private void verbatim(List<String> lines) {
        macro("nf");
        lines.forEach(this::line);
        macro("fi");
    }

    private void macro(String request) {
        text.append('.').append(request).append('\n');
    }

    private void line(String words) {
        String plain = Help.Ansi.OFF.string(words.replace("%n", "\n").replace("%%", "%"));
        String escaped = escaped(plain);
        // A line must not look like a macro.
        text.append(escaped.startsWith(".") || escaped.startsWith("'") ? "\\&" : "")
                .append(escaped)
                .append('\n');
    }

    private static String escaped(String words) {
        return words.replace("\\", "\\e").replace("-", "\\-").replace("\"", "\\(dq");
    }
}
