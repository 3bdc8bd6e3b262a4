package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A user's program, as a process with one output. Node needs {@code npm install} in shared-protocol/web. */
record Program(Path directory, Map<String, String> variables, List<String> command) {
    static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();

    /** Does what {@code npm install} does with a package in a directory. */
    static void installClient(Path directory) throws IOException {
        Files.createSymbolicLink(
                Files.createDirectory(directory.resolve("node_modules")).resolve("kindling-client"),
                ROOT.resolve("shared-protocol/web"));
    }

    Kindling start() throws IOException {
        Path output = Files.createTempFile(directory, "output-", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(variables);
        return new Kindling(builder.start(), String.join(" ", command), output, output);
    }

    /** It must succeed. */
    String output() throws Exception {
        Kindling.Said said = start().end();
        assertThat(said.exitCode()).as(said.out()).isZero();
        return said.out();
    }
}
