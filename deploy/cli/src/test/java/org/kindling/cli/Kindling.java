package org.kindling.cli;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.tracker.Patience;

/** Runs the {@code kindling} command as an operating-system process, with separate files for stdout and stderr. */
public final class Kindling implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 240;
    private static final ObjectMapper ONE_OBJECT =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final Process process;
    private final String line;
    private final Path out;
    private final Path err;

    Kindling(Process process, String line, Path out, Path err) {
        this.process = process;
        this.line = line;
        this.out = out;
        this.err = err;
    }

    /** Exit code and output of a finished command. */
    public record Said(String line, int exitCode, String out, String err) {
        /** Parses stdout, which must be one JSON object. */
        JsonNode json() throws IOException {
            try (JsonParser parser = ONE_OBJECT.createParser(out)) {
                return ONE_OBJECT.readValue(parser, JsonNode.class);
            } catch (IOException e) {
                throw new IOException(
                        "'" + line + "' did not print one JSON object but: " + out + "\nand said: " + err, e);
            }
        }
    }

    /** Starts a command in this directory. */
    public static Kindling start(Path directoryPath, String... arguments) throws IOException {
        return start(directoryPath, Map.of(), arguments);
    }

    public static Kindling start(Path directoryPath, Map<String, String> environment, String... arguments)
            throws IOException {
        return start(List.of(), directoryPath, environment, arguments);
    }

    /** Starts a command through another one that executes it, such as {@code ip netns exec NAME}. */
    public static Kindling start(List<String> through, Path directoryPath, String... arguments) throws IOException {
        return start(through, directoryPath, Map.of(), arguments);
    }

    /** Starts another program of these tests in the same way. */
    static Kindling startOther(List<String> through, Path directoryPath, Class<?> program, String... arguments)
            throws IOException {
        List<String> words = new ArrayList<>(ClassArchive.options());
        words.addAll(List.of(
                "-cp",
                ClassArchive.JAR + File.pathSeparator + System.getProperty("java.class.path"),
                program.getName()));
        return start(through, directoryPath, Map.of(), words, arguments);
    }

    /** Starts a command that writes an archive of its loaded classes when it ends. */
    static Kindling startForArchive(Path directoryPath, Path archive, String... arguments) throws IOException {
        List<String> program = List.of(
                "-XX:ArchiveClassesAtExit=" + archive, "-cp", ClassArchive.JAR.toString(), Main.class.getName());
        return start(List.of(), directoryPath, Map.of(), program, arguments);
    }

    private static Kindling start(
            List<String> through, Path directoryPath, Map<String, String> environment, String... arguments)
            throws IOException {
        List<String> program = new ArrayList<>(ClassArchive.options());
        program.addAll(List.of("-cp", ClassArchive.JAR.toString(), Main.class.getName()));
        return start(through, directoryPath, environment, program, arguments);
    }

    private static Kindling start(
            List<String> through,
            Path directoryPath,
            Map<String, String> environment,
            List<String> program,
            String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(through);
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xshare:auto",
                "-XX:MetaspaceSize=128m",
                "-XX:Tier3InvocationThreshold=1000",
                "-XX:Tier3MinInvocationThreshold=500",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:ArchiveRelocationMode=0",
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow"));
        command.addAll(program);
        command.addAll(List.of(arguments));
        Path out = Files.createTempFile(directoryPath, "stdout-", ".txt");
        Path err = Files.createTempFile(directoryPath, "stderr-", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directoryPath.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("KINDLING_"));
        // Not the default data directory of the user who runs the tests.
        builder.environment()
                .put("XDG_DATA_HOME", directoryPath.toAbsolutePath().toString());
        if (!through.contains("netns") && List.of(arguments).contains("peer")) {
            // Outside a network namespace the gateway is a real one.
            builder.environment().put("KINDLING_MAP_PORT", "false");
        }
        builder.environment().putAll(environment);
        return new Kindling(builder.start(), "kindling " + String.join(" ", arguments), out, err);
    }

    /** Runs a command and waits for its end. */
    public static Said run(Path directoryPath, String... arguments) throws Exception {
        return start(directoryPath, arguments).end();
    }

    /** Runs a command that must succeed, and returns the JSON object it prints. */
    static JsonNode ask(Path directoryPath, String... arguments) throws Exception {
        Said said = run(directoryPath, arguments);
        if (said.exitCode() != 0) {
            throw new IOException("'" + said.line() + "' ended with " + said.exitCode() + ": " + said.err());
        }
        return said.json();
    }

    /** Waits until the command ends. */
    public Said end() throws Exception {
        if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
            throw new IOException("'" + line + "' did not end; it said: " + Files.readString(err));
        }
        return new Said(line, process.exitValue(), Files.readString(out), Files.readString(err));
    }

    /** Waits for the JSON object that a long-running command prints when it is ready. */
    public JsonNode ready() throws Exception {
        Patience.until("'" + line + "' is ready", () -> printed().isPresent() || !process.isAlive());
        Optional<JsonNode> object = printed();
        if (object.isEmpty()) {
            throw new IOException("'" + line + "' ended: " + story());
        }
        return object.get();
    }

    private Optional<JsonNode> printed() throws IOException {
        String text = Files.readString(out, StandardCharsets.UTF_8);
        try {
            return text.isBlank() ? Optional.empty() : Optional.of(new Said(line, 0, text, "").json());
        } catch (IOException stillPrinting) {
            return Optional.empty();
        }
    }

    public long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Stderr so far. */
    public String story() throws IOException {
        return Files.readString(err);
    }

    /** Stdout and stderr so far. */
    String screen() throws IOException {
        return out.equals(err) ? story() : Files.readString(out) + story();
    }

    /** Sends SIGINT, like Ctrl-C in a terminal. */
    Said interrupt() throws Exception {
        process.destroy();
        return end();
    }

    /** Sends SIGKILL. */
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }

    /** API client of the running peer with this data directory. */
    static ApiClient api(Path data) throws IOException {
        String url = Files.readString(data.resolve("api.url"), StandardCharsets.US_ASCII)
                .strip();
        String token = Files.readString(data.resolve("api.token"), StandardCharsets.US_ASCII)
                .strip();
        return new ApiClient(url, token);
    }
}
