package org.kindling.cli.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.cli.Main;
import org.kindling.cli.network.NetworkFounder;
import org.kindling.cli.network.UnitOption;
import org.kindling.cli.peer.PeerRun;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** {@code init} and {@code join} honour their own options, and the settings of the commands whose work they do. */
final class FirstStartTest {
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path directory;

    @Test
    void eachOptionThatIsSharedWithPeerIsRemembered() throws Exception {
        Path root = Files.createFile(directory.resolve("root.pem"));
        String https = "--https=club.example --accept-terms";
        for (OptionSpec option : parsed(Map.of(), "join x")
                .getCommandSpec()
                .mixins()
                .get("start")
                .options()) {
            String name = Settings.name(option);
            String typed = switch (name) {
                case "--https", "--accept-terms" -> https;
                case "--https-authority" -> https + " " + name + "=https://ca.example/directory";
                case "--https-authority-root" -> https + " " + name + "=" + root;
                default -> option.typeInfo().isBoolean() ? name : name + "=value";
            };
            if (!List.of("--then-stop", "--data", "--json").contains(name)) {
                Files.deleteIfExists(new StoredOptions(directory).file());
                assertThat(remembered(Map.of(), typed))
                        .as(name)
                        .anyMatch(line -> name.equals("--" + line.split("=", 2)[0]));
            }
        }
    }

    @Test
    void aTypedOptionPrecedesAVariableAndThatAStoredOption() throws Exception {
        Files.writeString(
                new StoredOptions(directory).file(), "listen=stored\nlan=true\npunch=false\napi-listen=stored\n");
        Map<String, String> variables = Map.of("KINDLING_LISTEN", "variable", "KINDLING_API_LISTEN", "variable");

        assertThat(remembered(variables, "--listen typed --lan=false"))
                .containsExactly("api-listen=variable", "listen=typed", "punch=false");
    }

    @Test
    void theSettingsDecideTheRulesThatAClubLeavesOpen() {
        Map<String, String> variables =
                Map.of("KINDLING_ADMINS", "3", "KINDLING_PROFILE", "none", "KINDLING_SLOT", "9s");

        NetworkFounder.foundClub(
                new NetworkFounder.Club(
                        "club", directory.resolve("club"), List.of(), new UnitOption(), RuleSet.LATEST_VERSION),
                new NetworkFounder.Admins() {},
                parsed(variables, "init club").getCommandSpec());

        NetworkSpec club = NetworkFiles.read(directory.resolve("club"));
        assertThat(club.membership().admins()).hasSize(3);
        assertThat(club.membership().isPrivate()).isTrue();
        assertThat(club.blockIntervalMillis()).isEqualTo(500);
    }

    @ParameterizedTest
    @CsvSource({"KINDLING_API_LISTEN, nowhere", "KINDLING_MINE, perhaps", "KINDLING_ADMINS, 0", "KINDLING_RULES, 0"})
    void aFailureNamesTheVariableThatCausesIt(String variable, String value) {
        String[] words = ("init club --listen 127.0.0.1:0 --json --out " + directory.resolve("club") + " --data "
                        + directory.resolve("me"))
                .split(" ", -1);

        int exitCode = kindling(Map.of(variable, value), words).execute(words);

        assertThat(exitCode).isEqualTo(ExitCode.USAGE.code());
        assertThat(err.toString()).contains("from " + variable, "\"reason\":\"usage\"");
        assertThat(directory).isEmptyDirectory();
    }

    /** The lines that the peer of this {@code join} stores once it runs. */
    private List<String> remembered(Map<String, String> variables, String options) throws Exception {
        StoredOptions stored = new StoredOptions(directory);
        FirstStart start = (FirstStart) parsed(variables, "join x --data " + directory + " " + options)
                .getMixins()
                .get("start");
        start.withPeer(new PeerRun.Network.Joined("x"), (peer, spec) -> stored.remember(spec, warning -> {}));
        List<String> lines = Files.readAllLines(stored.file());
        return lines.subList(1, lines.size());
    }

    private CommandLine parsed(Map<String, String> variables, String line) {
        String[] words = line.split(" ", -1);
        return kindling(variables, words).parseArgs(words).asCommandLineList().get(1);
    }

    private CommandLine kindling(Map<String, String> variables, String[] words) {
        return Main.commandLineFor(List.of(words))
                .setDefaultValueProvider(new Settings(variables, new Properties()))
                .setErr(new PrintWriter(err, true));
    }
}
