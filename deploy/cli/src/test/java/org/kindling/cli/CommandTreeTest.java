package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

final class CommandTreeTest {
    /** Commands without structured output. */
    private static final Set<String> WITHOUT_JSON =
            Set.of("kindling help", "kindling completion", "kindling man-pages", "kindling share-classes");

    /** Only for reading; building them takes half a second. */
    private static final List<CommandSpec> COMMANDS = commands();

    @Test
    void everyCommandHasADescriptionAndAnExample() {
        List<CommandSpec> commands = COMMANDS;

        assertThat(commands).hasSizeGreaterThan(25);
        assertThat(commands).allSatisfy(command -> {
            assertThat(command.usageMessage().description())
                    .as(command.qualifiedName())
                    .isNotEmpty();
            assertThat(String.join("\n", command.usageMessage().footer()))
                    .as(command.qualifiedName())
                    .contains(command.qualifiedName());
        });
    }

    @Test
    void everyOptionHasADescriptionAndAValidSettingsKey() {
        for (CommandSpec command : COMMANDS) {
            for (OptionSpec option : command.options()) {
                String name = command.qualifiedName() + " " + option.longestName();
                assertThat(option.description()).as(name).isNotEmpty();
                assertThat(option.longestName()).as(name).matches("--[a-z][a-z-]+");
            }
        }
    }

    @Test
    void everyValueHasALabelInHelp() {
        for (CommandSpec command : COMMANDS) {
            for (ArgSpec argument : command.args()) {
                boolean isNamed =
                        argument.arity().max() == 0 || !argument.paramLabel().startsWith("<");
                assertThat(isNamed)
                        .as("%s %s", command.qualifiedName(), argument)
                        .isTrue();
            }
        }
    }

    @Test
    void everyDescriptionStartsWithASentence() {
        for (CommandSpec command : COMMANDS) {
            assertThat(command.usageMessage().description()[0])
                    .as(command.qualifiedName())
                    .endsWith(".");
        }
    }

    @Test
    void everyExampleCanBeParsed() {
        List<String> examples = COMMANDS.stream()
                .flatMap(command -> List.of(command.usageMessage().footer()).stream())
                .filter(line -> line.startsWith("  kindling "))
                .map(line -> line.substring("  kindling ".length())
                        .split(" {2,}| > ", 2)[0]
                        .strip())
                .distinct()
                .toList();

        assertThat(examples).hasSizeGreaterThan(40);
        for (String example : examples) {
            CommandLine kindling = Main.commandLineFor(words(example))
                    .setDefaultValueProvider(new Settings(Map.of(), new Properties()));
            assertThatCode(() -> kindling.parseArgs(words(example).toArray(String[]::new)))
                    .as("kindling %s", example)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void everyCommandWithDataHasJsonOutput() {
        List<String> without = COMMANDS.stream()
                .filter(command -> command.subcommands().isEmpty())
                .filter(command -> command.findOption("--json") == null)
                .map(CommandSpec::qualifiedName)
                .toList();

        assertThat(without).containsExactlyInAnyOrderElementsOf(WITHOUT_JSON);
    }

    @Test
    void everyCommandThatReachesAPeerDoesSoInAllWays() {
        assertThat(COMMANDS)
                .filteredOn(command -> command.findOption("--api") != null)
                .hasSizeGreaterThan(30)
                .allSatisfy(command -> assertThat(command.optionsMap())
                        .as(command.qualifiedName())
                        .containsKeys("--data", "--token-file"));
    }

    @Test
    void anOptionThatTheSubcommandLacksGetsAWarning(@TempDir Path directory) {
        CommandOutput output = CommandOutput.by("tracker", "--no-udp", "--data", directory.toString(), "networks");

        assertThat(output.err()).contains("--no-udp has no effect").doesNotContain("--data has no effect");
    }

    @Test
    void completionContainsEveryCommandAndOption() {
        CommandOutput output = CommandOutput.by("completion");

        assertThat(output.exitCode()).isZero();
        assertThat(output.out()).startsWith("#!/usr/bin/env bash").contains("--reward-to", "complete -F");
        assertThat(output.out()).contains("hybrid", "tracker-dies").doesNotContain("HYBRID");
        commandLine().getSubcommands().forEach((name, command) -> {
            if (!command.getCommandSpec().usageMessage().hidden()) {
                assertThat(output.out()).contains(name);
            }
        });
    }

    @Test
    void misspeltCommandGetsASuggestion() {
        CommandOutput output = CommandOutput.by("sttus");

        assertThat(output.exitCode()).isEqualTo(ExitCode.USAGE.code());
        assertThat(output.err()).contains("status");
        assertThat(output.out()).isEmpty();
    }

    @Test
    void helpShowsEveryCommandAsItsOptionDoes() {
        for (CommandSpec command : COMMANDS) {
            String name = command.qualifiedName().replaceFirst("^kindling", "");
            String usage = command.commandLine().getUsageMessage();

            assertThat(usage).contains("Usage: " + command.qualifiedName(), "Example");
            for (String line : List.of(name + " --help", "help" + name)) {
                assertThat(CommandOutput.by(words(line).toArray(String[]::new)))
                        .as(line)
                        .isEqualTo(new CommandOutput(0, usage, ""));
            }
        }
        assertThat(CommandOutput.by("help", "wallet", "sned").err()).contains("Unknown command: 'sned'");
    }

    @Test
    void theCommandsBuiltForALineAnswerLikeTheWholeTree(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("arguments"), "send --help");
        List<String> lines = new ArrayList<>(List.of(
                "--version",
                "-h wallet send",
                "help wallet send",
                "wallet -h send",
                "wallet @" + file,
                "network go-on -h",
                "help -h"));
        for (CommandSpec command : COMMANDS) {
            String name = command.qualifiedName().replaceFirst("^kindling", "");
            lines.add(name + " --no-such-option");
            if (!command.subcommands().isEmpty()) {
                lines.addAll(List.of(name + " sttus", name + " lst", "help" + name + " sned"));
            }
        }
        lines.addAll(List.of("", "wallet", "wallet send", "wallet address " + directory.resolve("none")));
        CommandLine whole = commandLine();

        for (String line : lines) {
            CommandLine part =
                    Main.commandLineFor(words(line)).setDefaultValueProvider(new Settings(Map.of(), new Properties()));

            assertThat(output(part, line)).as("kindling %s", line).isEqualTo(output(whole, line));
        }
    }

    @Test
    void onlyTheNamedCommandIsBuilt() {
        CommandLine kindling = Main.commandLineFor(words("wallet send --help"));

        assertThat(kindling.getSubcommands()).containsOnlyKeys("wallet");
        assertThat(kindling.getSubcommands().get("wallet").getSubcommands()).containsOnlyKeys("send");
        assertThat(commandLine().getSubcommands().keySet())
                .containsExactlyElementsOf(
                        Stream.of(TopCommand.values()).map(TopCommand::word).toList());
    }

    @Test
    void helpListsEachCommandOnceUnderItsTask() {
        String help = CommandOutput.by("--help").out();

        assertThat(help)
                .containsSubsequence(
                        "Run a network\n",
                        "  stop ",
                        "Pay and look up\n",
                        "  wallet ",
                        "  watch ",
                        "Prove to others\n",
                        "  verify ",
                        "Check a running peer\n");
        commandLine()
                .getSubcommands()
                .forEach((name, command) -> assertThat(help.lines())
                        .filteredOn(line -> line.startsWith("  " + name + " "))
                        .as(name)
                        .hasSize(command.getCommandSpec().usageMessage().hidden() ? 0 : 1));
    }

    @Test
    void earlierNamesWorkButAreNotAdvertised() {
        assertThat(CommandOutput.by("network", "go-on", "--help").out()).startsWith("Usage: kindling network recover");
        assertThat(CommandOutput.by("peers", "anchor", "--help").out()).startsWith("Usage: kindling peers publish");
        assertThat(CommandOutput.by("network", "--help").out())
                .contains("recover")
                .doesNotContain("go-on");
    }

    @Test
    void everyUsageErrorEndsWithJsonIfThatIsDemanded() throws Exception {
        CommandLine typed = commandLine();
        CommandLine set =
                commandLine().setDefaultValueProvider(new Settings(Map.of("KINDLING_JSON", "yes"), new Properties()));
        for (CommandSpec command : COMMANDS) {
            if (command.findOption("--json") != null) {
                String name = command.qualifiedName().replaceFirst("^kindling", "");

                assertFailsWithJson(typed, name + " --no-such-option --json");
                assertFailsWithJson(typed, name + " --json=true --no-such-option");
                assertFailsWithJson(set, name + " --no-such-option");
            }
        }
    }

    @Test
    void everyCommandWithoutItsPeerEndsWithJson(@TempDir Path directory) throws Exception {
        CommandLine kindling = commandLine();
        for (CommandSpec command : COMMANDS) {
            if (command.findOption("--api") != null) {
                String example = Stream.of(command.usageMessage().footer())
                        .filter(line -> line.startsWith("  " + command.qualifiedName()) && line.contains("--data me"))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(command.qualifiedName() + " has no example"));
                String line = example.substring("  kindling ".length()).split(" {2,}| > ", 2)[0];

                assertFailsWithJson(
                        kindling,
                        line.replace(" --json", "").replace("--data me", "--json --data " + directory.resolve("none")));
            }
        }
    }

    private static CommandOutput output(CommandLine kindling, String line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = kindling.setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(words(line).toArray(String[]::new));

        return new CommandOutput(exitCode, out.toString(), err.toString());
    }

    private static void assertFailsWithJson(CommandLine kindling, String line) throws Exception {
        CommandOutput output = output(kindling, line);

        JsonNode failure = output.failure();
        assertThat(failure.path("exitCode").asInt()).as(line).isPositive().isEqualTo(output.exitCode());
        assertThat(failure.path("reason").asText()).as(line).isNotEmpty().isNotEqualTo("internal-error");
        assertThat(output.out()).as(line).isEmpty();
    }

    /** The command tree without environment variables and settings file. */
    private static CommandLine commandLine() {
        return Main.commandLine().setDefaultValueProvider(new Settings(Map.of(), new Properties()));
    }

    private static List<String> words(String line) {
        List<String> words = new ArrayList<>(List.of(line.strip().split(" +", -1)));
        words.removeIf(String::isEmpty);
        return words;
    }

    private static List<CommandSpec> commands() {
        List<CommandSpec> found = new ArrayList<>();
        collect(commandLine().getCommandSpec(), found);
        return found;
    }

    private static void collect(CommandSpec command, List<CommandSpec> found) {
        found.add(command);
        command.subcommands().values().stream().distinct().forEach(sub -> collect(sub.getCommandSpec(), found));
    }
}
