package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A program written against the public classes (docs/compatibility.md) compiles and runs with the delivered jar.
 *
 * <p>{@code Program.java} in the test resources is only ever extended: a line that has to change there breaks programs
 * of users.
 */
@Tag("processes")
final class PublicClassesIT {
    private static final long SECONDS_MAX = 240;

    @TempDir
    private Path directory;

    @Test
    void aProgramCompilesAndRuns() throws Exception {
        Path source = Path.of(getClass().getResource("Program.java").toURI());
        Path classes = Files.createDirectory(directory.resolve("classes"));
        int errors = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-cp",
                        ClassArchive.JAR.toString(),
                        "-d",
                        classes.toString(),
                        source.toString());
        assertThat(errors).as("compiler errors are on stderr").isZero();

        try (Kindling peer = InJvm.start(directory, "up", "--peers", "1", "--data", "net", "--json")) {
            Path data = directory.resolve(
                    peer.ready().path("peers").path(0).path("data").asText());
            Path out = directory.resolve("out.txt");
            Process program = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-cp",
                            classes + File.pathSeparator + ClassArchive.JAR,
                            "Program",
                            directory.toString(),
                            Files.readString(data.resolve("api.url")).strip(),
                            Files.readString(data.resolve("api.token")).strip())
                    .redirectErrorStream(true)
                    .redirectOutput(out.toFile())
                    .start();
            boolean hasEnded = program.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
            program.destroyForcibly();

            assertThat(Files.readString(out)).contains("node ");
            assertThat(hasEnded).isTrue();
            assertThat(program.exitValue()).isZero();
        }
    }
}
