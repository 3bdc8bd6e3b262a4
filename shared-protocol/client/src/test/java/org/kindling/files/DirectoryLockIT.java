package org.kindling.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One directory, and two processes that want it. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
final class DirectoryLockIT {
    @TempDir
    private Path directory;

    /** On Linux a process loses its lock when it closes any descriptor of the file. */
    @Test
    void aSecondAttemptInTheSameProcessKeepsTheLock() throws Exception {
        Path otherName = Files.createSymbolicLink(directory.resolve("other-name"), directory);
        try (DirectoryLock held = take(directory)) {
            assertThatThrownBy(() -> take(directory)).isInstanceOf(DirectoryLock.InUse.class);
            assertThatThrownBy(() -> take(otherName)).isInstanceOf(DirectoryLock.InUse.class);
            assertThat(DirectoryLock.isHeldElsewhere(directory)).isFalse();
            assertThat(DirectoryLock.isHeldElsewhere(otherName)).isFalse();

            try (Other other = new Other(directory)) {
                assertThat(other.says())
                        .contains("is in use by another test")
                        .contains("process " + ProcessHandle.current().pid());
            }
            assertThat(held).isNotNull();
        }
        try (Other other = new Other(directory)) {
            assertThat(other.says()).isEqualTo("tidies");
        }
    }

    @Test
    void aDirectoryIsSeenAsHeldOnlyOnceTidiedAndCannotBeTakenMeanwhile() throws Exception {
        try (Other other = new Other(directory)) {
            assertThat(other.says()).isEqualTo("tidies");
            assertThat(DirectoryLock.isHeldElsewhere(directory)).isFalse();
            assertThatThrownBy(() -> take(directory)).hasMessageContaining("process " + other.pid());

            other.letGoOn();

            assertThat(other.says()).isEqualTo("holds");
            assertThat(DirectoryLock.isHeldElsewhere(directory)).isTrue();
        }
        assertThat(DirectoryLock.isHeldElsewhere(directory)).isFalse();
        take(directory).close();
    }

    @Test
    void aDirectoryThatCannotBeTidiedIsFreeAgain() throws Exception {
        assertThatThrownBy(() -> DirectoryLock.take(directory, "test", () -> {
                    throw new IOException("full");
                }))
                .hasMessage("full");

        take(directory).close();
    }

    @Test
    void closingALockTwiceDoesNotReleaseALaterOne() throws Exception {
        DirectoryLock first = take(directory);
        first.close();
        try (DirectoryLock second = take(directory)) {
            first.close();

            assertThatThrownBy(() -> take(directory)).isInstanceOf(DirectoryLock.InUse.class);
            assertThat(second).isNotNull();
        }
    }

    private static DirectoryLock take(Path directory) throws IOException {
        return DirectoryLock.take(directory, "test", () -> {});
    }

    /** A process that holds the directory until it is closed. */
    private static final class Other implements AutoCloseable {
        private final Process process;
        private final BufferedReader out;

        Other(Path directory) throws IOException {
            process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            DirectoryLockProcess.class.getName(),
                            directory.toString())
                    .redirectErrorStream(true)
                    .start();
            out = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        }

        String says() throws IOException {
            return String.valueOf(out.readLine());
        }

        void letGoOn() throws IOException {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
        }

        long pid() {
            return process.pid();
        }

        @Override
        public void close() throws IOException {
            process.destroyForcibly().onExit().join();
            out.close();
        }
    }
}
