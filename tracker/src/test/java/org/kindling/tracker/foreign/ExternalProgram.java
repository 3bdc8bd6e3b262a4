package org.kindling.tracker.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** An external program that runs until the test ends it. */
public final class ExternalProgram implements AutoCloseable {
    private final String name;
    private final Process process;
    private final Path output;

    private ExternalProgram(String name, Process process, Path output) {
        this.name = name;
        this.process = process;
        this.output = output;
    }

    /** @param debian the Debian package of the program */
    public static ExternalProgram start(String debian, Path directoryPath, List<String> command) throws IOException {
        Path executable = Path.of(command.get(0));
        assertThat(executable).as("apt-get install " + debian).isExecutable();
        Path output = Files.createTempFile(directoryPath, executable.getFileName() + "-", ".txt");
        Process process = new ProcessBuilder(command)
                .directory(directoryPath.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        return new ExternalProgram(executable.getFileName().toString(), process, output);
    }

    /**
     * Shares a torrent with libtorrent.
     *
     * @param through a command that executes the program, such as {@code ip netns exec NAME}; may be empty
     * @param listen addresses with ports, separated by commas
     */
    public static ExternalProgram libtorrent(
            List<String> through, Path directoryPath, Path torrent, Path shared, String listen) throws IOException {
        Path script = Files.createTempFile(directoryPath, "share-", ".py");
        try (InputStream source = ExternalProgram.class.getResourceAsStream("share.py")) {
            Files.write(script, Objects.requireNonNull(source).readAllBytes());
        }
        List<String> command = new ArrayList<>(through);
        command.addAll(List.of("/usr/bin/python3", script.toString(), torrent.toString(), shared.toString(), listen));
        return start("python3-libtorrent", directoryPath, command);
    }

    /** Always true; if the program has ended, the test fails with its output. */
    public boolean isRunning() {
        assertThat(process.isAlive())
                .as("%s ended with output: %s", name, output())
                .isTrue();
        return true;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Sends SIGKILL to this process only. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    public String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new AssertionError("cannot read the output of " + name, e);
        }
    }

    @Override
    public void close() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(10, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
    }
}
