package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Values stay as they are typed, and {@code @FILE} stands for options. */
final class ArgumentsTest {
    private final CommandLine kindling =
            Main.commandLine().setDefaultValueProvider(new Settings(Map.of(), new Properties()));

    @TempDir
    private Path directory;

    @Test
    void valuesAreNotExpanded() throws Exception {
        String file = file("--json");

        assertThat(value("--reference", "wallet", "send", "w", "--record=r", "--reference", file))
                .isEqualTo(file);
        assertThat(value("--reference", "wallet", "send", "w", "--record=r", "--reference=" + file))
                .isEqualTo(file);
        assertThat(value("--reference", "wallet", "send", "w", "--record=r", "--reference", "@" + file))
                .isEqualTo("@" + file);
        assertThat(value("--reference", "wallet", "send", "w", "--record=r", file("--reference '" + file + "'")))
                .isEqualTo(file);
    }

    @Test
    void positionalValuesAreNotExpanded() throws Exception {
        for (String name : List.of(file("a private note"), "@" + directory, "@missing")) {
            assertThat(parsed("network", "create", name, "--out", "n")
                            .positionalParameters()
                            .get(0)
                            .<String>getValue())
                    .isEqualTo(name);
        }
    }

    @FuzzTest(maxDuration = "60s")
    void anyFileIsParsedOrRefusedAsWrongUsage(byte[] content) throws Exception {
        Path file = Files.write(directory.resolve("fuzzed"), content);

        Throwable refusal = catchThrowable(() -> kindling.parseArgs("status", "@" + file));

        assertThat(refusal == null || refusal instanceof CommandLine.ParameterException)
                .as("%s", refusal)
                .isTrue();
    }

    @Test
    void fileOfArgumentsIsReadAsSaved() throws Exception {
        Path file = directory.resolve("arguments");
        Files.write(
                file,
                "\uFEFF# a comment\r\nstatus\r\n--data \"Bürger kasse\" \r\n".getBytes(StandardCharsets.UTF_16LE));

        assertThat(value("--data", "@" + file)).isEqualTo(Path.of("Bürger kasse"));
    }

    @Test
    void fileMayNameOtherFilesAndItself() throws Exception {
        Path outer = directory.resolve("outer");
        Files.writeString(outer, "'@" + outer + "' '" + file("--data") + "'");

        assertThat(value("--data", "status", "@" + outer, "me")).isEqualTo(Path.of("me"));
    }

    @Test
    void fileThatIsNoTextIsRefusedWithTheCause() throws Exception {
        Path file = Files.write(directory.resolve("binary"), new byte[] {'-', '-', (byte) 0xFF});

        CommandOutput output = CommandOutput.by("status", "@" + file, "--json");

        assertThat(output.exitCode()).isEqualTo(ExitCode.USAGE.code());
        assertThat(output.failure().path("detail").asText()).contains("binary", "line 1");
    }

    @Test
    void anyFileIsParsedOrRefusedAsAUsageError() throws Exception {
        Random random = new Random(1);
        List<String> pieces = List.of("--data", "--json", "--", "=", " ", "\n", "'", "\"", "\\", "#", "@", "list", "ü");
        for (int i = 0; i < 300; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(10), 0, pieces.size()).forEach(at -> text.append(pieces.get(at)));

            try {
                parsed("peers", file(text.toString()));
            } catch (CommandLine.ParameterException e) {
                assertThat(e.getCause() instanceof RuntimeException cause ? cause : e)
                        .as(text.toString())
                        .isInstanceOf(CommandLine.PicocliException.class);
            }
        }
    }

    @Test
    void optionsBeforeASubcommandApplyToIt() {
        assertThat(value("--data", "peers", "--data", "me", "ban", "192.0.2.1")).isEqualTo(Path.of("me"));
        assertThat(value("--data", "peers", "--data", "me", "list", "--data", "you"))
                .isEqualTo(Path.of("you"));
        assertThat(value("--json", "peers", "--json", "list")).isEqualTo(true);
    }

    @Test
    void valueMayBeTheNameOfASubcommand() {
        assertThat(value("--data", "peers", "--data", "list")).isEqualTo(Path.of("list"));
    }

    private String file(String text) throws Exception {
        return "@" + Files.writeString(Files.createTempFile(directory, "arguments", ""), text);
    }

    private Object value(String option, String... line) {
        return parsed(line).findOption(option).getValue();
    }

    private CommandSpec parsed(String... line) {
        List<CommandLine> commands = kindling.parseArgs(line).asCommandLineList();
        return commands.get(commands.size() - 1).getCommandSpec();
    }
}
