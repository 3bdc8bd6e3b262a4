package org.kindling.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.Main;
import org.kindling.cli.support.ExitCode;
import picocli.CommandLine.Model.CommandSpec;

/** What {@code kindling peer --remember} stores, and what later starts make of it. */
final class StoredOptionsTest {
    private final List<String> warnings = new ArrayList<>();
    private final Properties settingsFile = new Properties();

    @TempDir
    private Path data;

    @Test
    void laterStartHasTheSameOptions() {
        remember(
                "--tracker http://a.test:1 --tracker udp://b.test:2 --api-origin https://a.test --api-origin https://b.test"
                        + " --validator a\\u${b}.wallet --mine");

        CommandSpec later = peer("");

        assertThat(value(later, "--tracker")).isEqualTo(List.of("http://a.test:1", "udp://b.test:2"));
        assertThat(value(later, "--api-origin")).isEqualTo(List.of("https://a.test", "https://b.test"));
        assertThat(value(later, "--validator"))
                .isEqualTo(Path.of("a\\u${b}.wallet").toAbsolutePath());
        assertThat(value(later, "--mine")).isEqualTo(true);
    }

    @Test
    void everyOtherSourceTakesPrecedence() {
        remember("--listen a:1 --api-listen a:1 --dns-server a:1 --mine --lan");
        settingsFile.put("api-listen", "b:2");

        CommandSpec later = peer("--listen b:2 --mine=false --lan", Map.of("KINDLING_DNS_SERVER", "b:2"));

        assertThat(Stream.of("--listen", "--api-listen", "--dns-server").map(name -> value(later, name)))
                .containsOnly("b:2");
        assertThat(value(later, "--mine")).isEqualTo(false);
        assertThat(value(later, "--lan")).isEqualTo(true);
    }

    @Test
    void secretsAndOptionsOfOneStartAreNotStored() {
        remember("--join kindling:secret --network n --take-over --json --passphrase-file /dev/fd/3"
                + " --tracker udp://a.test:1/secret/announce");

        assertThat(data).isEmptyDirectory();
        assertThat(warnings).hasSize(2).noneMatch(warning -> warning.contains("secret"));
    }

    @Test
    void optionsAreChangedAndForgottenOneByOne() throws Exception {
        remember("--listen a:1 --mine --lan --dht");
        remember("--listen b:2 --lan=false");

        CommandOutput output = CommandOutput.by("options", "--data", data.toString(), "--forget", "mine");

        assertThat(new StoredOptions(data).read()).containsOnly(Map.entry("listen", "b:2"), Map.entry("dht", "true"));
        assertThat(output.out()).contains("b:2", "options.properties").doesNotContain("--mine");
    }

    @Test
    void damagedFileIsNamedAndCanBeForgotten() throws Exception {
        Files.writeString(new StoredOptions(data).file(), "validator=C:\\users");

        CommandOutput start = CommandOutput.by("peer", "--data", data.toString());
        CommandOutput.by("options", "--data", data.toString(), "--forget", "all");

        assertThat(start.exitCode()).isEqualTo(ExitCode.USAGE.code());
        assertThat(start.err()).contains("options.properties", "line 1").doesNotContain("CommandFailed");
        assertThat(data).isEmptyDirectory();
    }

    private void remember(String options) {
        new StoredOptions(data).remember(peer(options), warnings::add);
    }

    private CommandSpec peer(String options) {
        return peer(options, Map.of());
    }

    private CommandSpec peer(String options, Map<String, String> environment) {
        String[] line = Stream.concat(Stream.of("peer", "--data", data.toString()), Stream.of(options.split(" ", -1)))
                .filter(word -> !word.isEmpty())
                .toArray(String[]::new);
        return Main.commandLineFor(List.of(line))
                .setDefaultValueProvider(new Settings(environment, settingsFile))
                .parseArgs(line)
                .subcommand()
                .commandSpec();
    }

    private static Object value(CommandSpec peer, String option) {
        return peer.findOption(option).getValue();
    }
}
