package org.kindling.bench.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.kindling.localnet.process.Leftovers;
import org.kindling.localnet.process.StartFailed;

/** A process of another project's program. It is ended after an hour, so that a stuck one ends the benchmark. */
final class Rival implements AutoCloseable {
    private static final long LIFE_MINUTES = 60;

    private final String failure;
    private final Path errors;
    private final Process process;
    private final BufferedReader output;

    /** @param failure what to say and to advise if it ends too early */
    Rival(ProcessBuilder program, Path directory, String failure) throws IOException {
        this.failure = failure;
        errors = Files.createTempFile(directory, "errors-", ".txt");
        process = Leftovers.start(program.redirectError(errors.toFile()));
        output = process.inputReader(UTF_8);
        CompletableFuture.delayedExecutor(LIFE_MINUTES, TimeUnit.MINUTES).execute(process::destroyForcibly);
    }

    ProcessHandle process() {
        return process.toHandle();
    }

    /** Waits for the next line of its output. */
    String line() throws IOException {
        String line = output.readLine();
        if (line == null) {
            throw failed();
        }
        return line;
    }

    /** Waits for its end, and returns the rest of its output. */
    List<String> result() throws IOException {
        List<String> lines = output.lines().toList();
        if (process.onExit().join().exitValue() != 0) {
            throw failed();
        }
        return lines;
    }

    private StartFailed failed() throws IOException {
        List<String> lines =
                new String(Files.readAllBytes(errors), UTF_8).strip().lines().toList();
        return new StartFailed(failure + (lines.isEmpty() ? "" : ". Its last message: " + lines.getLast()));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
