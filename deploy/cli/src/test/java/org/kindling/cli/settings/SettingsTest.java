package org.kindling.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.cli.Main;
import org.kindling.cli.support.CommandFailed;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The settings file as editors save it. */
final class SettingsTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data=my peer\n",
                "data=my peer\r\n",
                "\uFEFFdata=my peer\r\n",
                "data=my peer \t\n",
                "data=my peer"
            })
    void valueIsTheSameWhateverTheEditorAdds(String text) throws Exception {
        Path file = directory.resolve("kindling.properties");
        Files.write(file, text.getBytes(StandardCharsets.UTF_8));

        assertThat(SettingsFile.read(file).getProperty("data")).isEqualTo("my peer");
    }

    @Test
    void fileMayBeSavedAsWindowsUnicode() throws Exception {
        Path file = directory.resolve("kindling.properties");
        Files.write(file, "\uFEFFdata=Bürgerkasse\r\n".getBytes(StandardCharsets.UTF_16LE));

        assertThat(SettingsFile.read(file).getProperty("data")).isEqualTo("Bürgerkasse");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tracker=http://a.test:1\ntracker=udp://b.test:2/x,y\n",
                "tracker=http://a.test:1, udp://b.test:2/x,y\n",
                "tracker=http://a.test:1 \\\n  udp://b.test:2/x,y\n"
            })
    void severalTrackersCanBeSet(String text) throws Exception {
        assertThat(parsed(text, "--tracker").<List<String>>getValue())
                .containsExactly("http://a.test:1", "udp://b.test:2/x,y");
    }

    @Test
    void theLastLineCountsForAnOptionWithOneValue() throws Exception {
        assertThat(parsed("listen=a:1\nlisten=b:2\n", "--listen").<String>getValue())
                .isEqualTo("b:2");
        assertThat(settings("listen=a:1\nlisten=b:2\n").warnings(Main.commandLine()))
                .singleElement()
                .asString()
                .contains("several lines", "'listen'");
    }

    @ParameterizedTest
    @CsvSource({
        "tracker, only, village, true",
        "show, only, village, false",
        "show, only, hybrid, true",
        "import deposits, same, 3, false",
        "import deposits, new, 3, false",
        "import deposits, ignore, 3, false",
        "import deposits, imported, 3, false",
        "import deposits, not-bank, 3, false",
        "import deposits, not-here, 3, false",
        "import deposits, offset, 3, false",
        "network create, idle, 1h, true",
        "bench memory, idle, 1h, false",
        "bench tracker, against, anvil, false",
        "bench tracker, against, udp://a.test:1, true",
        "bench payments, against, anvil, true",
        "bench payments, against, udp://a.test:1, false"
    })
    void aSettingReachesOnlyTheCommandsThatMeanTheSame(String words, String key, String value, boolean counts)
            throws Exception {
        CommandLine command = Main.commandLine();
        for (String word : words.split(" ", -1)) {
            command = command.getSubcommands().get(word);
        }

        assertThat(settings(key + "=" + value)
                        .defaultValue(command.getCommandSpec().findOption(key)))
                .isEqualTo(counts ? value : null);
    }

    @Test
    void quotationMarksCauseAWarning() throws Exception {
        assertThat(settings("data=\"my peer\"\n").warnings(Main.commandLine()))
                .singleElement()
                .asString()
                .contains("quotation marks", "'data'");
    }

    @Test
    void anInvalidEscapeIsReportedWithItsLine() throws Exception {
        assertThatThrownBy(() -> settings("json=no\ndata=C:\\users\\me\n"))
                .isInstanceOf(CommandFailed.class)
                .hasMessageContaining("line 2");
    }

    @Test
    void escapedBackslashesAndCommentsAreNoInvalidEscapes() throws Exception {
        String text = "# was in C:\\users\nlisten=C:\\\\users\\\\anna\n";

        assertThat(parsed(text, "--listen").<String>getValue()).isEqualTo("C:\\users\\anna");
        assertThatThrownBy(() -> settings(text + "data=\\users")).hasMessageContaining("line 3");
    }

    @Test
    void everyValueIsReadAsItWasWritten() throws Exception {
        Random random = new Random(1);
        int[] characters = "\\u0a =:#!\t\n\r$ü𝄞\u2003\uFEFF".codePoints().toArray();
        Path file = directory.resolve("written.properties");
        for (int i = 0; i < 500; i++) {
            int[] drawn = random.ints(random.nextInt(8), 0, characters.length)
                    .map(at -> characters[at])
                    .toArray();
            String value = new String(drawn, 0, drawn.length);

            Files.writeString(file, SettingsFile.line("key", value) + "next=1");

            assertThat(SettingsFile.read(file)).containsOnly(Map.entry("key", value), Map.entry("next", "1"));
        }
    }

    @Test
    void defaultDirectoryIsTheUsualOneOfEachSystem() {
        Map<String, String> home = Map.of("HOME", directory.toString(), "XDG_DATA_HOME", "relative");

        assertThat(DefaultDirectory.of(home, "Linux")).contains(directory.resolve(".local/share/kindling/peer"));
        assertThat(DefaultDirectory.of(home, "Mac OS X"))
                .contains(directory.resolve("Library/Application Support/kindling/peer"));
        assertThat(DefaultDirectory.of(Map.of("LOCALAPPDATA", directory.toString()), "Windows 11"))
                .contains(directory.resolve("kindling/peer"));
        assertThat(DefaultDirectory.of(Map.of("XDG_DATA_HOME", directory.toString()), "Linux"))
                .contains(directory.resolve("kindling/peer"));
        assertThat(DefaultDirectory.of(Map.of("HOME", "?"), "Linux")).isEmpty();
    }

    private Settings settings(String text) throws Exception {
        return new Settings(
                Map.of(), SettingsFile.read(Files.writeString(directory.resolve("kindling.properties"), text)));
    }

    private OptionSpec parsed(String text, String option) throws Exception {
        CommandLine.ParseResult peer = Main.commandLineFor(List.of("peer"))
                .setDefaultValueProvider(settings(text))
                .parseArgs("peer", "--data", "me")
                .subcommand();
        return peer.commandSpec().findOption(option);
    }
}
