package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Precedence of settings: command line, environment, settings file, default. */
final class ConfigurationTest {
    private static final String FLAG = "--listen";

    @Test
    void commandLineOverridesEnvironment() {
        CommandLine kindling = with(Map.of("KINDLING_LISTEN", "127.0.0.1:1"), Map.of("listen", "127.0.0.1:2"));

        assertThat(listen(kindling, "tracker", FLAG, "127.0.0.1:3")).isEqualTo("127.0.0.1:3");
    }

    @Test
    void environmentOverridesSettingsFile() {
        CommandLine kindling = with(Map.of("KINDLING_LISTEN", "127.0.0.1:1"), Map.of("listen", "127.0.0.1:2"));

        assertThat(listen(kindling, "tracker")).isEqualTo("127.0.0.1:1");
    }

    @Test
    void settingsFileOverridesDefault() {
        CommandLine kindling = with(Map.of(), Map.of("listen", "127.0.0.1:2"));

        assertThat(listen(kindling, "tracker")).isEqualTo("127.0.0.1:2");
    }

    @Test
    void defaultAppliesWithoutSettings() {
        assertThat(listen(with(Map.of(), Map.of()), "tracker")).isEqualTo("127.0.0.1:7070");
    }

    @Test
    void environmentSatisfiesARequiredOption() {
        CommandLine kindling = with(Map.of("KINDLING_DATA", "somewhere"), Map.of());

        CommandLine.ParseResult parsed = kindling.parseArgs("up").subcommand();

        assertThat(parsed.commandSpec().findOption("--data").<Path>getValue()).isEqualTo(Path.of("somewhere"));
    }

    @Test
    void settingHasOneMeaningInAllCommands() {
        Map<String, Set<String>> meanings = new TreeMap<>();
        for (OptionSpec option : options(Main.commandLine())) {
            for (String name : Settings.isSettable(option) ? Settings.keys(option) : List.<String>of()) {
                meanings.computeIfAbsent(name, key -> new TreeSet<>())
                        .add(Settings.name(option) + " " + option.paramLabel().replaceFirst("^<.*>$", ""));
            }
        }

        assertThat(meanings).hasSizeGreaterThan(30);
        assertThat(meanings)
                .allSatisfy((key, meaning) -> assertThat(meaning).as(key).hasSize(1));
    }

    @Test
    void dataOnCommandLineOverridesApiSetting() {
        Output output = with(Map.of("KINDLING_API", "http://127.0.0.1:1"), "status", "--data", "no-such-folder");

        assertThat(output.err()).contains("no-such-folder").doesNotContain("http://127.0.0.1:1");
    }

    @Test
    void apiOnCommandLineOverridesDataSetting() {
        Output output = with(Map.of("KINDLING_DATA", "no-such-folder"), "status", "--api", "http://127.0.0.1:1");

        assertThat(output.err()).contains("http://127.0.0.1:1").doesNotContain("no-such-folder");
    }

    @Test
    void dataSettingOverridesApiSetting() {
        Output output = with(
                Map.of("KINDLING_DATA", "no-such-folder", "KINDLING_API", "http://127.0.0.1:1"),
                "wallet",
                "balance",
                "kd1");

        assertThat(output.err()).contains("no-such-folder");
    }

    @Test
    void switchAcceptsSeveralWordsForTrueAndFalse() {
        for (String yes : List.of("true", "1", "yes", "YES")) {
            assertThat(isJson(Map.of("KINDLING_JSON", yes))).as(yes).isTrue();
        }
        for (String no : List.of("false", "0", "no")) {
            assertThat(isJson(Map.of("KINDLING_JSON", no))).as(no).isFalse();
        }
        assertThat(with(Map.of("KINDLING_JSON", "perhaps"), "version").exitCode())
                .isEqualTo(ExitCode.USAGE.code());
    }

    @Test
    void switchThatIsBothSetAndTypedIsOn() {
        CommandLine.ParseResult peer = with(Map.of("KINDLING_MINE", "true"), Map.of("json", "yes"))
                .parseArgs("peer", "--mine", "--json")
                .subcommand();

        assertThat(peer.commandSpec().findOption("--mine").<Boolean>getValue()).isTrue();
        assertThat(peer.commandSpec().findOption("--json").<Boolean>getValue()).isTrue();
    }

    @Test
    void settingIsTakenLiterally() {
        for (String value :
                List.of("${user.home}", "${env:PATH}", "a$$b", "$${x}", "$$$", "${", "${a:-b}$", "@pom.xml")) {
            assertThat(listen(
                            with(Main.commandLineFor(List.of("tracker")), Map.of("KINDLING_LISTEN", value), Map.of()),
                            "tracker"))
                    .isEqualTo(value);
            assertThat(listen(
                            with(Main.commandLineFor(List.of("tracker")), Map.of(), Map.of("listen", value)),
                            "tracker"))
                    .isEqualTo(value);
            assertThat(listen(
                            with(Main.commandLineFor(List.of("tracker")), Map.of(), Map.of()), "tracker", FLAG, value))
                    .isEqualTo(value);
        }
    }

    @Test
    void everyNameOfAnOptionIsASetting() {
        for (CommandLine kindling : List.of(
                with(Map.of("KINDLING_LEAST_STAKE", "7"), Map.of("min-stake", "1")),
                with(Map.of("KINDLING_MIN_STAKE", "7"), Map.of()),
                with(Map.of(), Map.of("least-stake", "7")))) {
            CommandLine.ParseResult create = kindling.parseArgs("network", "create", "n", "--out", "n")
                    .subcommand()
                    .subcommand();

            assertThat(create.commandSpec().findOption("--min-stake").<Object>getValue())
                    .hasToString("7");
            assertThat(Settings.of(create.commandSpec()).warnings(kindling)).isEmpty();
        }
    }

    @Test
    void errorNamesTheOriginOfASetting() {
        Output fromEnvironment = with(Map.of("KINDLING_API", "foo"), "status");
        Output fromFile = with(Map.of(), Map.of("api", "foo"), "status");
        Output typed = with(Map.of("KINDLING_API", "foo"), "status", "--api", "bar");

        assertThat(fromEnvironment.err()).contains("--api is 'foo'", "--api from KINDLING_API");
        assertThat(fromFile.err()).contains("--api is 'foo'", "--api from 'api' in the settings file");
        assertThat(typed.err()).contains("--api is 'bar'").doesNotContain("KINDLING_API");
    }

    @Test
    void invalidSwitchValueListsTheValidOnes() {
        Output output = with(Map.of("KINDLING_MINE", "maybe"), "peer", "--data", "me");

        assertThat(output.err()).contains("'maybe'", "true, yes or 1", "--mine from KINDLING_MINE");
    }

    @Test
    void paymentOptionsCannotBeSet() {
        Map<String, String> environment = Map.of("KINDLING_NONCE", "7", "KINDLING_TO", "kd1=5");
        CommandLine kindling = with(environment, Map.of("nonce", "7"));

        CommandLine.ParseResult send = kindling.parseArgs("wallet", "send", "purse", "--record", "note")
                .subcommand()
                .subcommand();

        assertThat(send.commandSpec().findOption("--nonce").<Long>getValue()).isNull();
        assertThat(send.commandSpec().findOption("--to").<List<String>>getValue())
                .isNull();
        assertThat(with(environment, "version").err()).contains("KINDLING_NONCE", "KINDLING_TO");
    }

    @Test
    void unknownSettingsCauseWarnings() {
        StringWriter err = new StringWriter();

        with(Map.of("KINDLING_DATTA", "me", "KINDLING_LOG", "loud", "KINDLING_DATA", "me"), Map.of("lissten", "x"))
                .setErr(new PrintWriter(err))
                .setOut(new PrintWriter(new StringWriter()))
                .execute("version");

        assertThat(err.toString().lines())
                .hasSize(3)
                .anyMatch(line -> line.contains("KINDLING_DATTA"))
                .anyMatch(line -> line.contains("loud"))
                .anyMatch(line -> line.contains("'lissten'"));
    }

    @Test
    void optionsTableHasVariableKeyAndDefault() {
        StringWriter table = new StringWriter();

        with(Map.of(), Map.of()).setOut(new PrintWriter(table)).execute("options", "--markdown");

        assertThat(table.toString().lines())
                .startsWith("| command | flag | environment | file | default |", "|---|---|---|---|---|")
                .contains("| tracker | --listen | KINDLING_LISTEN | listen | 127.0.0.1:7070 |")
                .contains("| wallet send | --to | | | |");
    }

    private static CommandLine with(Map<String, String> environment, Map<String, String> lines) {
        return with(Main.commandLine(), environment, lines);
    }

    private static CommandLine with(CommandLine kindling, Map<String, String> environment, Map<String, String> lines) {
        Properties file = new Properties();
        file.putAll(lines);
        return kindling.setDefaultValueProvider(new Settings(environment, file));
    }

    private static boolean isJson(Map<String, String> environment) {
        return with(Main.commandLineFor(List.of("version")), environment, Map.of())
                .parseArgs("version")
                .subcommand()
                .commandSpec()
                .findOption("--json")
                .<Boolean>getValue();
    }

    private record Output(int exitCode, String err) {}

    private static Output with(Map<String, String> environment, String... line) {
        return with(environment, Map.of(), line);
    }

    private static Output with(Map<String, String> environment, Map<String, String> lines, String... line) {
        StringWriter err = new StringWriter();
        int exitCode = with(environment, lines).setErr(new PrintWriter(err)).execute(line);
        return new Output(exitCode, err.toString());
    }

    private static List<OptionSpec> options(CommandLine command) {
        List<OptionSpec> found = new ArrayList<>(command.getCommandSpec().options());
        command.getSubcommands().values().forEach(sub -> found.addAll(options(sub)));
        found.removeIf(option -> option.usageHelp() || option.versionHelp());
        return found;
    }

    private static String listen(CommandLine kindling, String... line) {
        return kindling.parseArgs(line)
                .subcommand()
                .commandSpec()
                .findOption(FLAG)
                .getValue();
    }
}
