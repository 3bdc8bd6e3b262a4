package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.example.ExampleNetwork;
import org.kindling.localnet.LocalNetwork;
import org.kindling.tracker.Patience;

/** The programs in {@code deploy/examples}. Each is killed halfway and run again, and pays once. */
@Tag("ui")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ExamplesIT {
    private static final Path EXAMPLES = Program.ROOT.resolve("deploy/examples");

    @AutoClose
    private LocalNetwork network;

    private Path directory;
    private Map<String, String> variables;

    @BeforeAll
    void start(@TempDir Path shared) throws IOException {
        directory = shared;
        network = ExampleNetwork.start(directory.resolve("network"), 1);
        variables = ExampleNetwork.admitMembers(network);
        Program.installClient(directory);
        for (String file : List.of("package.json", "replica.js", "energy.js", "computing.js")) {
            Files.copy(EXAMPLES.resolve(file), directory.resolve(file));
        }
    }

    @Test
    void oneTakerPaysForTheBicycleAndAFalseReceiptGetsNoPiano() throws Exception {
        Path source = EXAMPLES.resolve("Market.java");
        String jar = System.getProperty("kindling.jar");
        String[] options = {
            "-Xlint:all,-path", "-Werror", "-proc:none", "-cp", jar, "-d", directory.toString(), source.toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options))
                .isZero();
        assertThat(Files.readString(source))
                .doesNotContainPattern("org\\.kindling\\.(?!api|client|protocol)|\\.internal\\.");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        Result result =
                killedAt(" pays ", java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", jar + ":.", "Market");

        assertThat(result.gains()).isIn(List.of(900L, -900L, 0L, 0L), List.of(900L, 0L, -900L, 0L));
        assertThat(result.output())
                .contains("has already paid 900", "has proof of payment for the bicycle", "keeps the piano");
    }

    @Test
    void householdsPayForTheirEnergy() throws Exception {
        Result result = killedAt(" pays ", "node", "energy.js");

        assertThat(result.gains()).containsExactly(212L, 12L, -95L, -129L);
        assertThat(result.output().replace("has already paid", "pays")).contains(documented("energy"));
    }

    @Test
    void theWorkersThatAgreeArePaid() throws Exception {
        Result result = killedAt(" hashes", "node", "computing.js");

        assertThat(result.gains()).containsExactly(-60L, 30L, 30L, 0L);
    }

    @Test
    void oneCommandRunsAnExampleAndLeavesNothingBehind(@TempDir Path temporary) throws Exception {
        Map<String, String> build =
                Map.of("KINDLING_JAR", System.getProperty("kindling.jar"), "TMPDIR", temporary.toString());

        String output =
                new Program(directory, build, List.of(EXAMPLES.resolve("run").toString(), "computing")).output();

        assertThat(output).contains("The tracker is killed").contains(documented("computing"));
        assertThat(temporary).isDirectoryNotContaining("glob:**/tmp.*");
    }

    /** @param output of both runs */
    private record Result(String output, List<Long> gains) {}

    private Result killedAt(String words, String... command) throws Exception {
        Program program = new Program(directory, variables, List.of(command));
        List<Long> before = balances();
        Kindling first = program.start();
        try (first) {
            Patience.until(
                    "it prints" + words, () -> !first.isAlive() || first.story().contains(words));
        }
        assertThat(first.story()).contains(words);
        String output = first.story() + program.output();
        List<Long> after = balances();
        return new Result(
                output,
                IntStream.range(0, after.size())
                        .mapToObj(i -> after.get(i) - before.get(i))
                        .toList());
    }

    private List<Long> balances() throws IOException {
        List<Long> balances = new ArrayList<>();
        for (int account = 1; account <= ExampleNetwork.MEMBERS.size(); account++) {
            balances.add(network.peer(0).client().balance(network.wallet(account)));
        }
        return balances;
    }

    /** The lines of its output in the manual. */
    private static List<String> documented(String example) throws IOException {
        String page = Files.readString(Program.ROOT.resolve("docs/examples.md"));
        int from = page.indexOf("$ deploy/examples/run " + example);
        return page.substring(from, page.indexOf("```", from))
                .lines()
                .skip(1)
                .filter(line -> !line.equals("…"))
                .toList();
    }
}
