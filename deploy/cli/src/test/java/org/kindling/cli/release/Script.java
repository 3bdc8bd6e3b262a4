package org.kindling.cli.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.kindling.tracker.Patience;

/** A running program for Node or bash. */
final class Script implements AutoCloseable {
    /** A refusal fails the script. Of an endless stream only the status is read. */
    private static final String STRICT_CURL = """
            set -ex
            curl() {
                if [ "$1" = -sN ]; then
                    command curl --noproxy '*' -i "$@" | head -n 1 | grep ' 200'
                else
                    command curl --noproxy '*' --fail-with-body "$@"
                fi
            }
            """;

    private final Path log;
    private final Process process;

    private Script(Path directory, Map<String, String> variables, List<String> command) throws IOException {
        log = Files.createTempFile(directory, "output", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(variables);
        process = builder.start();
    }

    static Script bash(Path directory, Map<String, String> variables, String code) throws IOException {
        return new Script(directory, variables, List.of("bash", "-c", STRICT_CURL + code));
    }

    /** With the package of this build, which needs {@code npm install} in shared-protocol/web. */
    static Script node(Path directory, Map<String, String> variables, String code, String... arguments)
            throws IOException {
        Path installed =
                Files.createDirectories(directory.resolve("node_modules")).resolve("kindling-client");
        if (!Files.exists(installed)) {
            Files.createSymbolicLink(
                    installed, Path.of("../../shared-protocol/web").toRealPath());
        }
        Path file = Files.writeString(Files.createTempFile(directory, "program", ".mjs"), code);
        return new Script(
                directory,
                variables,
                Stream.concat(Stream.of("node", file.toString()), Stream.of(arguments))
                        .toList());
    }

    String output() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8);
    }

    /** Fails at once if the program ends before. */
    void await(String what, Patience.Condition<IOException> condition) throws IOException {
        Patience.until(what, () -> {
            assertThat(process.isAlive())
                    .as("runs until %s: %s", what, output())
                    .isTrue();
            return condition.holds();
        });
    }

    /** Waits for its success, and returns its output. */
    String finish() throws IOException {
        try {
            Patience.until("the program ends", () -> !process.isAlive());
            assertThat(process.exitValue()).as("exit code after: %s", output()).isZero();
            return output();
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
