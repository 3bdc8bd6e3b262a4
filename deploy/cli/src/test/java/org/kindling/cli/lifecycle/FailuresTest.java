package org.kindling.cli.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.cli.CannedResponses;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.Main;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.ExitCode;
import org.kindling.localnet.process.NotReady;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Error messages repeat no secret, do not control the terminal, and exist as JSON. */
final class FailuresTest {
    private static final String SEED = "5eed".repeat(16);

    private final CommandLine kindling =
            Main.commandLine().setDefaultValueProvider(new Settings(Map.of(), new Properties()));

    @TempDir
    private Path directory;

    @Test
    void aPeerThatIsNotReadyInTimeHasTheExitCodeOfATimeout() {
        StringWriter err = new StringWriter();
        kindling.setErr(new PrintWriter(err, true));
        NotReady failure = new NotReady("timed out waiting for the index");

        int exitCode = Failures.ofCommand(failure, kindling, kindling.parseArgs("version"));

        assertThat(exitCode).isEqualTo(ExitCode.NOT_READY.code());
        assertThat(err.toString()).contains("waiting for the index");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kindling:5eed5eed5eed5eed",
                "kindlin:5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed",
                "5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed5eed",
                "1. zebra 2. able 3. acid 4. act 5. add 6. age 7. aim 8. air 9. all 10. arm 11. art 12. ask"
            })
    void misplacedSecretIsNotRepeated(String secret) {
        for (String line : List.of(
                "%",
                "status %",
                "status --jion %",
                "status --jion=%",
                "status --links %",
                "status --json=%",
                "status --api %",
                "status --data %",
                "help %",
                "doctor --join %",
                "wallet address %",
                "wallet restore w extra %",
                "peers add %",
                "peers remove a:1 --api http://127.0.0.1:1 --token-file %")) {
            List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
            words.replaceAll(word -> word.replace("%", secret));

            assertThat(run(words.toArray(String[]::new)).err())
                    .as(line)
                    .isNotEmpty()
                    .doesNotContain("5eed5eed", "zebra");
        }
    }

    @Test
    void surplusWordsAreNotRepeated() throws Exception {
        CommandOutput output = run("wallet", "new", "w", "zebra", "able", "--json");

        assertThat(output.err()).doesNotContain("zebra");
        assertThat(output.failure().path("detail").asText()).contains("2 arguments too many");
    }

    @Test
    void walletIsNoFileOfArguments() throws Exception {
        Path wallet = directory.resolve("a.wallet");
        run("wallet", "new", wallet.toString());
        String[] content = Files.readString(wallet).strip().split("\\s+", -1);
        String file = "@" + wallet;

        for (CommandOutput output : List.of(run(file), run("status", file), run("wallet", "address", file))) {
            assertThat(output.exitCode()).isPositive();
            assertThat(output.err()).contains(file).doesNotContain(content[content.length - 1]);
        }
    }

    @Test
    void messagesDoNotControlTheTerminal() {
        String text = "a\u001b[2J\u009b\u202e\nkindling: b\r";

        for (CommandOutput output : List.of(
                run("status", "--links", text), run("status", "--data", text), run("block", text), run("@" + text))) {
            assertThat(output.err()).doesNotContain("\u001b", "\u009b", "\u202e", "\nkindling: b", "b\r");
        }
    }

    @Test
    void idIsRepeated() throws Exception {
        try (CannedResponses peer = new CannedResponses(Map.of())) {
            assertThat(run("block", SEED, "--api", peer.url()).err()).contains(SEED);
        }
    }

    @Command(name = "defective")
    static final class Defective implements Runnable {
        @Option(names = "--json")
        boolean isJson;

        @Option(names = "--join", paramLabel = "CAPSULE|FILE")
        String join;

        @Override
        public void run() {
            throw new IllegalStateException(join + " " + isJson);
        }
    }

    @Test
    void internalErrorEndsWithJson() throws Exception {
        kindling.addSubcommand(new Defective());

        CommandOutput output = run("defective", "--json", "--join", SEED);

        assertThat(output.failure().path("reason").asText()).isEqualTo("internal-error");
        assertThat(output.err()).contains("Defective.run").doesNotContain(SEED);
    }

    private CommandOutput run(String... line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = kindling.setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(line);
        return new CommandOutput(exitCode, out.toString(), err.toString());
    }
}
