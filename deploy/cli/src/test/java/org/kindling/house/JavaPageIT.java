package org.kindling.house;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.LocalNetwork;

/** The pom and the code of docs/java.md work as a project of their own, with the jars of this build. */
@Tag("processes")
final class JavaPageIT {
    private static final int JARS_MAX = 8;
    private static final long BYTES_MAX = 15_000_000;
    private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

    private static final Pattern CLASS = Pattern.compile("(?m)^(?:public )?class (\\w+)");

    /** Surrounds the blocks of the page that are no classes. */
    private static final String SNIPPETS = """
            import java.nio.file.Path;
            import java.time.Duration;
            import java.time.Instant;
            import java.util.ArrayList;
            import java.util.List;
            import java.util.Optional;
            import java.util.concurrent.CountDownLatch;
            import java.util.concurrent.Future;
            import org.kindling.api.books.*;
            import org.kindling.api.event.*;
            import org.kindling.api.ledger.*;
            import org.kindling.client.*;
            import org.kindling.client.file.*;
            import org.kindling.client.tab.*;
            import org.kindling.client.wallet.*;
            import org.kindling.protocol.ledger.*;

            public class Snippets {
                public static void main(String[] args) throws Exception {
                    KindlingClient client = KindlingClient.connect(Path.of(args[0]));
                    Wallet wallet = Wallet.open(Path.of(args[1]));
                    String recipient = args[2];
                    BLOCKS
                }
            }
            """;

    @TempDir
    private Path project;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void theExamplesRunWithFewJars() throws Exception {
        writeProject(Files.readString(SourceTree.root().resolve("docs/java.md")));

        run(List.of(
                "mvn",
                "-B",
                "--offline",
                // Accepts a library whichever mirror the build has fetched it from.
                "-Daether.enhancedLocalRepository.trackingFilename=untracked",
                "-Dmaven.repo.local=" + repository(),
                "-DargLine=" + QUICK_COMPILER,
                "test",
                "dependency:copy-dependencies",
                "-DincludeScope=runtime"));

        assertThat(project.resolve("target/surefire-reports/PayTest.txt"))
                .content(UTF_8)
                .contains("Tests run: 1, Failures: 0, Errors: 0");
        List<Path> jars = children(project.resolve("target/dependency"));
        assertThat(jars).hasSizeLessThanOrEqualTo(JARS_MAX);
        assertThat(jars.stream().mapToLong(jar -> jar.toFile().length()).sum())
                .as("bytes of %s", jars)
                .isLessThanOrEqualTo(BYTES_MAX);
        runPrograms();
    }

    private void runPrograms() throws Exception {
        try (LocalNetwork network = LocalNetwork.builder(project.resolve("network"))
                .peers(1)
                .membersOnly(true)
                .start()) {
            KindlingClient client = network.peer(0).client();
            WalletFile.create(project.resolve("alice.wallet"), network.wallet(0).key());
            Files.writeString(project.resolve("minutes.pdf"), "The meeting was short.");
            String bob = client.address(Wallet.generate());
            String data = network.peer(0).directory().toString();

            assertThat(java("Pay", data, bob)).matches("sent [0-9a-f]{64}\\Rfinal; \\d+ units are left\\R");
            assertThat(client.balance(bob)).isEqualTo(25);
            assertThat(java("Snippets", data, bob))
                    .contains(
                            "notarised in block",
                            "Refund 17",
                            "new block",
                            "Dinner is PAID",
                            "saved fetched",
                            "has earned 200");
            assertThat(client.balance(bob)).isEqualTo(150);
        }
    }

    private void writeProject(String page) throws Exception {
        Files.writeString(
                project.resolve("pom.xml"),
                blocks(page, "xml").get(0).replace("<build>", versionsOfThisBuild() + "<build>"));
        StringBuilder snippets = new StringBuilder();
        for (String block : blocks(page, "java")) {
            Matcher name = CLASS.matcher(block);
            if (name.find()) {
                writeClass(name.group(1), block);
            } else {
                snippets.append("{\n").append(block).append("}\n");
            }
        }
        writeClass("Snippets", SNIPPETS.replace("BLOCKS", snippets));
    }

    /**
     * Holds each library at the version on this class path. Rationale: some ask for other versions of theirs, or for
     * ranges, which the build has not fetched.
     */
    private static String versionsOfThisBuild() throws Exception {
        Path repository = usualRepository();
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(jar -> jar.startsWith(repository))
                .map(jar -> dependency(repository.relativize(jar).getParent()))
                .distinct()
                .collect(Collectors.joining(
                        "", "<dependencyManagement><dependencies>", "</dependencies></dependencyManagement>"));
    }

    /** @param version GROUP/ARTIFACT/VERSION in a repository */
    private static String dependency(Path version) {
        Path artifact = version.getParent();
        String group = artifact.getParent().toString().replace(File.separatorChar, '.');
        return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>"
                .formatted(group, artifact.getFileName(), version.getFileName());
    }

    private void writeClass(String name, String code) throws IOException {
        Path sources = project.resolve(name.endsWith("Test") ? "src/test/java" : "src/main/java");
        Files.writeString(Files.createDirectories(sources).resolve(name + ".java"), code);
    }

    private static List<String> blocks(String page, String language) {
        return groups("(?ms)^```" + language + "\n(.*?)^```", page);
    }

    private static List<String> groups(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** A repository with the modules of this build, and links to all other groups in the one that Maven uses. */
    private Path repository() throws Exception {
        Path repository = project.resolve("repository");
        Path own = Files.createDirectories(repository.resolve("org/kindling"));
        Path usual = usualRepository();
        for (Path group : Stream.concat(children(usual).stream(), children(usual.resolve("org")).stream())
                .toList()) {
            Path link = repository.resolve(usual.relativize(group));
            if (!Files.exists(link)) {
                Files.createSymbolicLink(link, group);
            }
        }
        Path root = SourceTree.root();
        String parent = Files.readString(root.resolve("pom.xml"));
        String version = groups("<version>(.*?)</version>", parent).get(0);
        Path target = root.resolve("deploy/cli")
                .relativize(Path.of(System.getProperty("kindling.jar")).getParent());
        install(own, root, version, target);
        for (String module : groups("<module>(.*?)</module>", parent)) {
            install(own, root.resolve(module), version, target);
        }
        return repository;
    }

    private static void install(Path group, Path module, String version, Path target) throws IOException {
        Path pom = module.resolve("pom.xml");
        String artifact = groups("(?m)^  <artifactId>(.*?)</artifactId>", Files.readString(pom))
                .get(0);
        String name = artifact + "-" + version;
        Path directory = Files.createDirectories(group.resolve(artifact).resolve(version));
        Files.copy(pom, directory.resolve(name + ".pom"));
        Path jar = module.resolve(target).resolve(name + ".jar");
        if (Files.exists(jar)) {
            Files.copy(jar, directory.resolve(name + ".jar"));
        }
    }

    /** The jar of JUnit is REPOSITORY/org/junit/jupiter/ARTIFACT/VERSION/NAME.jar. */
    private static Path usualRepository() throws Exception {
        Path jar = Path.of(
                Test.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        return jar.resolveSibling("../../../../..").normalize();
    }

    private static List<Path> children(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.toList();
        }
    }

    private String java(String program, String data, String recipient) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = "target/classes" + File.pathSeparator + "target/dependency/*";
        return run(List.of(java, QUICK_COMPILER, "-cp", classPath, program, data, "alice.wallet", recipient));
    }

    /** Both output streams of a command that must succeed. */
    private String run(List<String> command) throws Exception {
        Path output = project.resolve("output.txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS"));
        builder.environment().put("MAVEN_OPTS", QUICK_COMPILER);
        Process process = builder.start();
        try {
            int exitCode = process.waitFor();
            String text = new String(Files.readAllBytes(output), UTF_8);
            assertThat(exitCode)
                    .as("exit code of %s, which printed:%n%s", command, text)
                    .isZero();
            return text;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
