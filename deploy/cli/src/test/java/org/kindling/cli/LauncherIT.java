package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.kindling.localnet.process.GarbageCollector;
import org.kindling.localnet.process.JvmOptions;
import org.kindling.tracker.Patience;

/**
 * The scripts {@code deploy/kindling} and {@code deploy/package/kindling} in a temporary source tree, with a fake
 * {@code java} that prints its arguments and runs until its input ends, and a fake Maven that builds nothing.
 */
final class LauncherIT {
    private static final String LAUNCHER = "deploy/kindling";
    private static final String RUNNING = "running ";

    private static final List<String> JAVA_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    @TempDir
    private Path temporary;

    private Path root;

    @BeforeEach
    void createSourceTree() throws Exception {
        root = temporary.resolve("Häuser am See");
        for (String module : List.of("shared-protocol/protocol", "tracker", "peer/core", "deploy/cli")) {
            Files.createDirectories(root.resolve(module).resolve("src/main"));
            Files.createFile(root.resolve(module).resolve("pom.xml"));
        }
        Files.createFile(root.resolve("pom.xml"));
        Files.createFile(root.resolve("LICENSE"));
        for (String script : List.of(LAUNCHER, "deploy/install", "deploy/package/kindling")) {
            Files.createDirectories(root.resolve(script).getParent());
            Files.copy(sources().resolve(script), root.resolve(script));
        }
        program(
                "jdk/bin/java",
                "[ \"$1\" != -XshowSettings:properties ] || { echo \"    java.home = ${0%/bin/java}\"; exit; }",
                "case $* in *' completion') echo '# kindling Bash Completion'; exit; esac",
                "echo \"" + RUNNING + "$*\"",
                "cat");
        program("jdk/bin/javac", "echo javac 25.0.1");
        Files.writeString(root.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
        maven("");
    }

    @Test
    void runningProcessKeepsItsJarsAcrossBuilds() throws Exception {
        Process running = start("version");
        assertThat(firstLine(running)).startsWith(RUNNING);
        Path jars = builds().get(0);

        touchSources();
        for (int i = 0; i < 4; i++) {
            runToItsEnd("build");
        }

        assertThat(jars.resolve("kindling.jar")).exists();
        assertThat(builds()).hasSize(3);
        stop(running);
        runToItsEnd("build");
        assertThat(jars).doesNotExist();
        assertThat(builds()).hasSize(2);
    }

    @Test
    void interruptedBuildLeavesNothingAndTheNextOneWorks() throws Exception {
        Path pid = root.resolve("maven.pid");
        maven("echo $$ >pid.new; mv pid.new maven.pid; exec sleep 300");
        Process building = start("version");
        Patience.until("Maven runs", () -> Files.exists(pid));
        ProcessHandle maven =
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();

        building.destroy();

        assertThat(building.waitFor(120, TimeUnit.SECONDS)).isTrue();
        Patience.until("Maven has ended", () -> !maven.isAlive());
        assertThat(builds()).isEmpty();
        maven("");
        runToItsEnd("version");
        assertThat(builds()).hasSize(1);
    }

    @Test
    void simultaneousFirstStartsBuildOnce() throws Exception {
        List<Process> starts = List.of(start("version"), start("version"), start("version"));

        for (Process process : starts) {
            stop(process);
        }

        assertThat(Files.readAllLines(root.resolve("maven.runs"))).hasSize(1);
        assertThat(builds()).hasSize(1);
    }

    @Test
    void aKilledBuildDoesNotBlockTheNext() throws Exception {
        Process ended = new ProcessBuilder("true").start();
        ended.waitFor();
        Files.createDirectories(root.resolve("deploy/cli/target"));
        Files.createSymbolicLink(root.resolve("deploy/cli/target/building"), Path.of(Long.toString(ended.pid())));

        runToItsEnd("version");

        assertThat(builds()).hasSize(1);
    }

    @Test
    void newerSourcesAreReportedButNotBuilt() throws Exception {
        runToItsEnd("version");
        touchSources();

        String output = runToItsEnd("version");

        assertThat(output.lines()).hasSize(2).first().asString().contains("newer", "deploy/kindling build");
        assertThat(Files.readAllLines(root.resolve("maven.runs"))).hasSize(1);
    }

    @Test
    void anInstallationIsUpgradedInPlaceAndRemoved() throws Exception {
        String prefix = temporary.resolve("my programs").toString();
        String program = prefix + "/bin/kindling";
        String install = root.resolve("deploy/install").toString();

        assertThat(stop(start(Map.of(), install, "--prefix", prefix))).contains(prefix + "/bin' is not on your PATH");
        Process running = start(Map.of(), program, "peer");
        String jar = firstLine(running).replaceFirst(".* -cp (.*/kindling.jar) .*", "$1");
        touchSources();
        stop(start(Map.of(), install, "--prefix", prefix));

        assertThat(Path.of(jar)).exists();
        assertThat(output(start(Map.of(), program, "peer"))).doesNotContain(jar);
        assertThat(output(start(Map.of(), install, "--prefix", prefix, "--uninstall")))
                .contains("stop it first");
        stop(running);
        stop(start(Map.of(), install, "--prefix", prefix, "--uninstall"));
        try (Stream<Path> left = Files.walk(Path.of(prefix))) {
            assertThat(left.filter(file -> !Files.isDirectory(file))).isEmpty();
        }
    }

    @Test
    void installingAndRemovingLeaveOtherFilesAlone() throws Exception {
        Path prefix = temporary.resolve("programs");
        String install = root.resolve("deploy/install").toString();
        List<Path> others = Stream.of(
                        "bin/kindling.new",
                        "lib/kindling/notes",
                        "lib/kindling/app-of-mine/notes",
                        "share/man/man1/kindling-club.1")
                .map(prefix::resolve)
                .toList();
        for (Path other : others) {
            Files.createDirectories(other.getParent());
            Files.writeString(other, "mine");
        }

        stop(start(Map.of(), install, "--prefix", prefix.toString()));
        stop(start(Map.of(), install, "--prefix", prefix.toString(), "--uninstall"));

        try (Stream<Path> left = Files.walk(prefix)) {
            assertThat(left.filter(file -> !Files.isDirectory(file))).containsExactlyInAnyOrderElementsOf(others);
        }
    }

    @Test
    void aServiceSurvivesHangUpAndReadsFileNamesAsUtf8() throws Exception {
        runToItsEnd("version");
        program("jdk/bin/java", "kill -HUP $$", "echo \"survived with $LC_ALL\"");

        assertThat(runToItsEnd("peer")).endsWith("survived with C.UTF-8\n");
    }

    @Test
    void anInstallationIsFoundThroughSymbolicLinks() throws Exception {
        runToItsEnd("version");
        Path home = builds().get(0);
        Path absolute = Files.createSymbolicLink(temporary.resolve("absolute"), home.resolve("bin/kindling"));
        Path relative = Files.createSymbolicLink(temporary.resolve("relative"), absolute.getFileName());

        String output = output(start(Map.of("LANG", "C"), relative.toString(), "status", "--data", "a b"));

        assertThat(output).contains(" -cp " + home + "/kindling.jar org.kindling.cli.Main status --data a b\n");
    }

    @Test
    void theFirstJavaThatIsNewEnoughIsUsed() throws Exception {
        runToItsEnd("version");
        program("old/bin/java", "echo old");
        Files.writeString(root.resolve("old/release"), "JAVA_VERSION=\"21.0.2\"\n");
        String launcher = builds().get(0).resolve("bin/kindling").toString();
        String old = root.resolve("old").toString();

        Map<String, String> bothJavas = Map.of("JAVA_HOME", old, "PATH", root.resolve("jdk/bin") + ":/usr/bin:/bin");
        Map<String, String> onlyOldJava = Map.of("JAVA_HOME", old, "PATH", old + "/bin");

        assertThat(output(start(bothJavas, launcher, "version"))).startsWith(RUNNING);
        Process refused = start(onlyOldJava, launcher, "version");
        assertThat(output(refused)).contains("Java 25 or newer is missing", old + "/bin/java is Java 21.0.2");
        assertThat(refused.waitFor()).isEqualTo(1);
    }

    @Test
    void aBuildNamesTheToolThatIsTooOld() throws Exception {
        program("bin/mvn", "echo 'Apache Maven 3.9.16'");
        assertThat(output(start("build"))).contains("Maven 3.9 is too old; Kindling needs 3.10 or newer");

        program("jdk/bin/javac", "echo javac 21.0.2");
        assertThat(output(start("build"))).contains("jdk is too old; Kindling needs JDK 25 or newer");
    }

    @Test
    void optionsForJavaAreReplacedAndTheClassArchiveIsUsed() throws Exception {
        runToItsEnd("version");
        Path archive = Files.createFile(builds().get(0).resolve("classes-25.0.1-tracker.jsa"));
        String launcher = builds().get(0).resolve("bin/kindling").toString();

        assertThat(output(start(Map.of(), launcher, "tracker")))
                .contains(" -XX:SharedArchiveFile=" + archive, argumentFile(JvmOptions.TRACKER));
        assertThat(output(start(Map.of("KINDLING_JAVA_OPTS", "-Xmx1g -Da=*"), launcher, "tracker")))
                .contains(" -Xmx1g -Da=* -cp ")
                .doesNotContain(".args");
    }

    @Test
    void theHeapSizeOfAnOperatorWins() throws Exception {
        runToItsEnd("version");
        String launcher = builds().get(0).resolve("bin/kindling").toString();

        assertThat(output(start(Map.of(), launcher, "tracker"))).contains("MaxRAMPercentage");
        assertThat(output(start(Map.of("JDK_JAVA_OPTIONS", "-XX:MaxRAMPercentage=70"), launcher, "tracker")))
                .doesNotContain("RAMPercentage");
    }

    @Test
    void aTrackerWithLittleMemoryHasNoOptimisingCompiler() throws Exception {
        runToItsEnd("version");
        String launcher = builds().get(0).resolve("bin/kindling").toString();

        for (String size : List.of("64m", "134217728", "512M", "1g")) {
            String line =
                    output(start(Map.of("JDK_JAVA_OPTIONS", "-XX:MaxRAM=" + size + " -Da=b"), launcher, "tracker"));

            assertThat(line.contains("TieredStopAtLevel")).as(line).isEqualTo(size.matches("64m|134217728"));
        }
    }

    @Test
    void everyCommandHasTheOptionsAndTheArchiveOfItsRole() throws Exception {
        runToItsEnd("version");
        Path home = builds().get(0);
        for (String role : List.of("peer", "tracker", "short")) {
            Files.createFile(home.resolve("classes-25.0.1-" + role + ".jsa"));
        }
        program("jdk/bin/java", "echo \"$*\"");
        String launcher = home.resolve("bin/kindling").toString();

        for (TopCommand command : TopCommand.values()) {
            JvmOptions role = command.isService()
                    ? command == TopCommand.TRACKER ? JvmOptions.TRACKER : JvmOptions.PEER
                    : command.isShort() ? JvmOptions.SHORT : JvmOptions.OTHER;
            String archive = (role == JvmOptions.OTHER ? JvmOptions.PEER : role)
                    .fileName()
                    .replace(".args", ".jsa");

            String line = output(start(Map.of(), launcher, command.word()));

            assertThat(line).contains(argumentFile(role));
            assertThat(line.contains("+ExitOnOutOfMemoryError"))
                    .as(line)
                    .isEqualTo(command.service().isPresent());
            assertThat(line.contains("-" + archive + " ")).as(line).isEqualTo(command != TopCommand.SHARE_CLASSES);
        }
        assertThat(output(start(Map.of(), launcher, "--help"))).contains(argumentFile(JvmOptions.SHORT));
        assertThat(output(start(Map.of(), launcher, "@arguments"))).contains(argumentFile(JvmOptions.OTHER));
    }

    @ParameterizedTest
    @EnumSource(JvmOptions.class)
    void theJvmAcceptsEveryArgumentFile(JvmOptions options) throws Exception {
        Path file = Path.of(JvmOptions.class.getPackageName().replace('.', '/'), options.fileName());
        Path source = sources().resolve("deploy/localnet/src/main/resources").resolve(file);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        assertThat(stop(start(Map.of(), java, "@" + source, "-XX:+PrintVMOptions", "-version")))
                .contains(options.read().stream()
                        .filter(option -> option.startsWith("-XX:"))
                        .map(option -> "'" + option.substring("-XX:".length()) + "'")
                        .toList());
    }

    @Test
    void anOperatorCanTurnOnTheOptimisingCompiler() throws Exception {
        Path file = Path.of(JvmOptions.class.getPackageName().replace('.', '/'), JvmOptions.NATIVE.fileName());
        Path source = sources().resolve("deploy/localnet/src/main/resources").resolve(file);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Map<String, String> busy = Map.of("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=4");

        assertThat(stop(start(busy, java, "@" + source, "-XX:+PrintFlagsFinal", "-version")))
                .containsPattern("TieredStopAtLevel += 4 ")
                .containsPattern("MaxInlineLevel += 6 ");
    }

    @ParameterizedTest
    @CsvSource({"sync, true", "throughput, true", "propagation, true", "signatures, false", "tracker, false"})
    void benchmarksOfPeersCompileLikeAPeer(String benchmark, boolean isLikeAPeer) throws Exception {
        runToItsEnd("version");
        String launcher = builds().get(0).resolve("bin/kindling").toString();

        String command = output(start(Map.of(), launcher, "bench", benchmark));

        assertThat(command.contains(argumentFile(JvmOptions.NATIVE)))
                .as(command)
                .isEqualTo(isLikeAPeer);
        assertThat(command).doesNotContain(argumentFile(JvmOptions.PEER));
    }

    @Test
    void aPeerKeepsTheOptimisingCompilerWhereNativeCodeDoesNotLoad() throws Exception {
        runToItsEnd("version");
        program("jdk/bin/java", "case $* in *.NativeCode) exit 1; esac", "echo \"$*\"");
        String launcher = builds().get(0).resolve("bin/kindling").toString();
        String quickOnly = argumentFile(JvmOptions.NATIVE);

        String afterTrial = output(start(Map.of(), launcher, "peer"));
        Files.createFile(builds().get(0).resolve("classes-25.0.1.native"));

        assertThat(afterTrial).contains("Main peer").doesNotContain(quickOnly);
        assertThat(output(start(Map.of(), launcher, "peer"))).contains(quickOnly);
        assertThat(output(start(Map.of("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=other"), launcher, "peer")))
                .doesNotContain(quickOnly);
    }

    @ParameterizedTest
    @CsvSource({
        "-XX:+UseG1GC, true",
        "-Xmx1g -XX:+UseZGC, true",
        "@options, true",
        "-XX:+UseSerialGC, false",
        "-XX:+UseCompressedOops -XX:+DisableExplicitGC -Dmail=a@b, false"
    })
    void aCollectorOfTheUserWinsInCommandsAndTheirChildren(String options, boolean isChosen) throws Exception {
        runToItsEnd("version");
        String launcher = builds().get(0).resolve("bin/kindling").toString();

        for (String variable : JAVA_VARIABLES) {
            String command = output(start(Map.of(variable, options), launcher, "peer"));

            assertThat(command.contains(argumentFile(JvmOptions.PEER)))
                    .as(command)
                    .isNotEqualTo(isChosen);
            assertThat(GarbageCollector.isChosenIn(Map.of(variable, options))).isEqualTo(isChosen);
        }
    }

    /** With a real JVM, which warns about a young generation that is larger than its heap, and fails with no heap. */
    @ParameterizedTest
    @CsvSource({"-XX:+UseSerialGC -Xmx32m -Xmn64m, [warning]", "-Xmx1k, Error occurred"})
    void messagesOfTheJvmStayOutOfStandardOutput(String options, String message) throws Exception {
        runToItsEnd("version");
        String launcher = builds().get(0).resolve("bin/kindling").toString();
        Map<String, String> settings =
                Map.of("JAVA_HOME", System.getProperty("java.home"), "KINDLING_JAVA_OPTS", options);

        assertThat(output(start(settings, "sh", "-c", "\"$0\" version 2>/dev/null", launcher)))
                .isEmpty();
        assertThat(output(start(settings, launcher, "version"))).contains(message);
    }

    @ParameterizedTest
    @CsvSource({"LANG, xx_XX.UTF-8, C.UTF-8", "LC_ALL, xx_XX.UTF-8, C.UTF-8", "LANG, C.UTF-8, unchanged"})
    void aLocaleThatIsNotInstalledCountsAsNone(String variable, String locale, String used) throws Exception {
        runToItsEnd("version");
        program("jdk/bin/java", "echo \"${LC_ALL:-unchanged}\"");
        String launcher = builds().get(0).resolve("bin/kindling").toString();

        assertThat(output(start(Map.of(variable, locale), launcher, "version"))).endsWith(used + "\n");
    }

    @Test
    void theLauncherForWindowsGivesCommandsTheSameRoles() throws IOException {
        String others = Stream.of(TopCommand.values())
                .filter(command -> !command.isShort() && !command.isService())
                .map(TopCommand::word)
                .collect(Collectors.joining(" ", "(", ")"));

        assertThat(Files.readString(sources().resolve("deploy/package/kindling.cmd")))
                .contains(others, "\\lib\\%k_role%.args");
    }

    private String argumentFile(JvmOptions options) throws IOException {
        return " @" + builds().get(0).resolve("lib").resolve(options.fileName()) + " ";
    }

    private void touchSources() throws IOException {
        Files.setLastModifiedTime(
                root.resolve("pom.xml"), FileTime.from(Instant.now().plus(Duration.ofDays(1))));
    }

    private List<Path> builds() throws IOException {
        Path target = root.resolve("deploy/cli/target");
        try (Stream<Path> files = Files.list(target)) {
            return files.filter(file -> file.getFileName().toString().startsWith("app-"))
                    .sorted()
                    .toList();
        }
    }

    private String runToItsEnd(String command) throws Exception {
        return stop(start(command));
    }

    private static String stop(Process process) throws Exception {
        String output = output(process);
        assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(output).isZero();
        return output;
    }

    private static String output(Process process) throws IOException {
        process.getOutputStream().close();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static String firstLine(Process process) throws IOException {
        BufferedReader output = process.inputReader();
        String line = output.readLine();
        while (line != null && !line.startsWith(RUNNING)) {
            line = output.readLine();
        }
        return String.valueOf(line);
    }

    private Process start(String command) throws IOException {
        return start(Map.of(), root.resolve(LAUNCHER).toString(), command);
    }

    /** Runs a command as a service manager does: without a terminal and without a locale. */
    private Process start(Map<String, String> settings, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        Map<String, String> environment = builder.environment();
        environment.keySet().removeAll(List.of("LC_ALL", "LC_CTYPE", "LANG", "KINDLING_JAVA_OPTS"));
        environment.keySet().removeAll(JAVA_VARIABLES);
        environment.put("JAVA_HOME", root.resolve("jdk").toString());
        environment.put("PATH", root.resolve("bin") + ":" + environment.get("PATH"));
        environment.putAll(settings);
        return builder.start();
    }

    /** A Maven that runs a line first. */
    private void maven(String line) throws IOException {
        program(
                "bin/mvn",
                "[ \"$1\" != --version ] || { echo 'Apache Maven 3.10.0'; exit; }",
                "echo run >>maven.runs",
                line,
                "mkdir -p deploy/cli/target/quick/lib",
                "touch deploy/cli/target/quick/kindling.jar");
    }

    private void program(String name, String... lines) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + String.join("\n", lines) + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static Path sources() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.exists(directory.resolve("LICENSE"))) {
            directory = directory.getParent();
        }
        return directory;
    }
}
