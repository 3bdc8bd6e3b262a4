package org.kindling.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/**
 * The archive, the Debian package and the image in a new Debian system, which has Java but neither the source tree nor
 * Maven. Needs root and debootstrap. Each test has its own copy of the system, and each command its own network.
 */
@Tag("interop")
final class PackagesIT {
    private static final Path PACKAGES = Path.of(System.getProperty("kindling.packages"));

    /** The first release of Debian with Java 25. */
    private static final String DEBIAN_13 = "trixie";

    /**
     * Enters the system whose directory is the first argument, with the loopback device as its only network and a
     * read-only temporary directory.
     */
    private static final String ENTER = "ip link set lo up && mount -t proc proc \"$0/proc\""
            + " && mount -t tmpfs -o ro none \"$0/tmp\" && exec chroot \"$@\"";

    /**
     * Ends the JVM that creates the class archives at once. Rationale: they are most of the work of an installation,
     * and the operating page already creates them at a first installation and at an upgrade.
     */
    private static final String UNTRAINED = "KINDLING_JAVA_OPTS=-version";

    /** Starts both services as their units do, and prints the node of the peer once it makes blocks. */
    private static final String RUN_SERVICES = """
            cd /var/lib/kindling
            rm -f tracker.log peer.log
            KINDLING_CONFIG=/etc/kindling/tracker.properties kindling tracker >tracker.log 2>&1 &
            KINDLING_CONFIG=/etc/kindling/peer.properties kindling peer >peer.log 2>&1 &
            until grep -qs '^node ' peer.log && grep -qs '^tracker at ' tracker.log &&
                kindling status --data peer --ready --links 0 >status.log 2>&1; do
                kill -0 $! || { cat peer.log; exit 1; }
                sleep 0.2
            done
            grep '^tracker at ' tracker.log
            grep '^node ' peer.log
            kill $!
            wait $!
            """;

    /** Settings of the first peer of a network. */
    private static final String VALIDATOR = """
            network=/var/lib/kindling/village
            validator=/var/lib/kindling/village/validator-1.wallet
            tracker=http://127.0.0.1:7070
            """;

    private static final String PAGE_SERVICE = """
            [Unit]
            SuccessAction=exit
            SuccessActionExitStatus=0
            FailureAction=exit
            FailureActionExitStatus=1
            [Service]
            Type=oneshot
            WorkingDirectory=/opt/operator
            Environment=HOME=/opt/operator
            StandardOutput=file:/opt/operator/page.log
            StandardError=inherit
            ExecStart=/bin/bash -ex /opt/operator/page.sh
            [Install]
            WantedBy=multi-user.target
            """;

    /** Continues the operating page, which leaves both services enabled and running. */
    private static final String ADMINISTRATION = """
            value() { systemctl show --value --property "$1" kindling-tracker; }
            cp --archive /usr/share/kindling/classes-*-{peer,tracker,short}.jsa .
            reinstall() { UNTRAINED dpkg --install kindling.deb; cp --archive classes-* /usr/share/kindling; }
            mkdir /etc/systemd/system/kindling-tracker.service.d
            printf '[Service]\\nLimitNOFILE=4321\\n' >/etc/systemd/system/kindling-tracker.service.d/override.conf
            before=$(value MainPID)
            printf '#!/bin/sh\\nexit 101\\n' | install /dev/stdin /usr/sbin/policy-rc.d
            reinstall
            rm /usr/sbin/policy-rc.d
            test "$(value MainPID)" = "$before"
            reinstall
            test "$(value MainPID)" != "$before"
            test "$(value LimitNOFILE) $(value User) $(value UnitFileState)" = '4321 kindling enabled'
            systemctl stop kindling-tracker kindling-peer
            systemctl enable --now kindling-host
            curl --silent --fail --retry 30 --retry-connrefused http://127.0.0.1:7070/readyz
            systemctl stop kindling-host
            systemctl start kindling-tracker
            dpkg --purge kindling
            test ! -e /usr/share/kindling
            test "$(value MainPID)" = 0
            test -z "$(find /etc/systemd/system -type l -name 'kindling-*')"
            """.replace("UNTRAINED", UNTRAINED);

    /** Runs the peer of the Compose file, whose command line is in the arguments, until its status has the address. */
    private static final String RUN_CONTAINER = """
            cd /data
            mkdir keys && kindling-keys /opt keys || exit 1
            export KINDLING_ADVERTISE=203.0.113.80:7000 KINDLING_NETWORK=/opt/network.spec
            "$@" &
            until test -e peer/api.url && kindling status --data /data/peer --json | grep "$KINDLING_ADVERTISE"; do
                kill -0 $! || exit 1
                sleep 0.2
            done
            kill $!
            wait $!
            """;

    private static Path original;

    /** The copy of {@link #original} that belongs to this test. */
    private Path system;

    @BeforeAll
    static void createSystem(@TempDir Path temporary) throws Exception {
        // Unlike the temporary directory, this one is accessible to all users.
        original = temporary.resolve("debian");
        // The mirror of this system's release, not of its updates, whose code name continues with a hyphen.
        String release = run("apt-get", "indextargets", "--format", "$(CODENAME) $(REPO_URI)", "Created-By: Packages")
                .lines()
                .filter(line -> line.matches("[a-z]+ .*"))
                .findFirst()
                .orElseThrow();
        run(
                "debootstrap",
                "--variant=minbase",
                "--include=openjdk-25-jre-headless,adduser,systemd-sysv,dbus,curl,nftables",
                DEBIAN_13,
                original.toString(),
                release.split(" ", 2)[1]);
    }

    @BeforeEach
    void copySystem(@TempDir Path temporary) throws Exception {
        system = temporary.resolve("debian");
        run("cp", "--archive", original.toString(), system.toString());
    }

    /** JUnit would warn about each of its symbolic links. */
    @AfterEach
    void deleteCopy() throws Exception {
        run("rm", "-r", system.toString());
    }

    @AfterAll
    static void deleteSystem() throws Exception {
        run("rm", "-r", original.toString());
    }

    @Test
    void theArchiveRunsWhereverItIsUnpacked() throws Exception {
        Path directory = Files.createDirectories(system.resolve("opt/my programs"));
        run("tar", "-xzf", packaged(".tar.gz").toString(), "-C", directory.toString(), "--strip-components=1");

        String result = inSystem(
                "nobody",
                "env",
                "KINDLING_JAVA_OPTS=-Djava.io.tmpdir=/var/tmp -XX:+UseSerialGC",
                "/opt/my programs/bin/kindling",
                "demo",
                "--peers=3",
                "--duration=5s");

        assertThat(result).contains("ok");
        assertThat(directory.resolve("bin/kindling.cmd")).content().contains("\r\n");
        assertThat(directory.resolve("LICENSE")).exists();
        assertThat(directory.resolve("share/man/man1/kindling-peer.1")).exists();
    }

    @Test
    void thePackageKeepsDataAndSettings() throws Exception {
        Files.copy(packaged(".deb"), system.resolve("kindling.deb"));
        inSystem("root", "env", UNTRAINED, "dpkg", "--install", "/kindling.deb");
        inSystem("kindling", "kindling", "network", "create", "village", "--out", "/var/lib/kindling/village");
        Path settings = system.resolve("etc/kindling/peer.properties");
        Files.writeString(settings, VALIDATOR, StandardOpenOption.APPEND);
        String before = inSystem("kindling", "sh", "-c", RUN_SERVICES);

        inSystem("root", "env", UNTRAINED, "dpkg", "--install", "/kindling.deb");

        assertThat(inSystem("kindling", "sh", "-c", RUN_SERVICES)).isEqualTo(before);
        assertThat(inSystem("root", "dpkg", "--purge", "kindling")).contains("/var/lib/kindling is kept");
        assertThat(system.resolve("var/lib/kindling/village/validator-1.wallet"))
                .exists();
        assertThat(settings).doesNotExist();
        assertThat(system.resolve("usr/share/kindling")).doesNotExist();
    }

    /** Boots the system, whose first service runs the commands of the page and then ends it. */
    @Test
    void theCommandsOfTheOperatingPageWork() throws Exception {
        Path directory = Files.createDirectories(system.resolve("opt/operator"));
        Files.copy(packaged(".deb"), directory.resolve("kindling.deb"));
        Files.writeString(directory.resolve("page.sh"), String.join("\n", commands()) + "\n" + ADMINISTRATION);
        Files.writeString(system.resolve("etc/systemd/system/page.service"), PAGE_SERVICE);
        run("chroot", system.toString(), "systemctl", "enable", "page.service");

        Process machine = new ProcessBuilder(
                        "systemd-nspawn",
                        "--directory=" + system,
                        "--boot",
                        "--private-network",
                        "--register=no",
                        "--keep-unit")
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();

        assertThat(machine.waitFor())
                .as(() -> read(directory.resolve("page.log")))
                .isZero();
    }

    /**
     * The layers of the image on top of this system, in place of a base image. Their {@code /data} is what a new volume
     * starts as.
     */
    @Test
    void theImageRunsThePeerOfTheComposeFileAsItsOwnUser(@TempDir Path image) throws Exception {
        assumeTrue(System.getProperty("kindling.image.base", "").equals("scratch"), "needs an image without a base");
        run("tar", "-xf", packaged("-image.tar").toString(), "-C", image.toString());
        Object manifest = ((List<?>) yaml(image.resolve("manifest.json"))).get(0);
        Object config = at(yaml(image.resolve(at(manifest, "Config").toString())), "config");
        Object peer = at(yaml(Path.of("image/compose.yaml")), "services", "peer");
        List<String> command = new ArrayList<>(List.of("sh", "-c", RUN_CONTAINER, "sh"));
        command.addAll(words(at(config, "Entrypoint")));
        command.addAll(words(at(peer, "command")));
        for (String layer : words(at(manifest, "Layers"))) {
            run("tar", "--numeric-owner", "-xzf", image.resolve(layer).toString(), "-C", system.toString());
        }
        inSystem("root", "kindling", "network", "create", "village", "--out", "/opt/village");
        inSystem("root", "install", "--mode=644", "/opt/village/network.spec", "/opt");

        inSystem(at(config, "User").toString(), command.toArray(String[]::new));

        assertThat(words(at(manifest, "RepoTags"))).contains(at(peer, "image").toString());
        assertThat(at(peer, "environment", "KINDLING_ADVERTISE")).isNotNull();
    }

    /** JSON is YAML too. */
    static Object yaml(Path file) throws IOException {
        return new Yaml().load(Files.readString(file));
    }

    static Object at(Object document, String... keys) {
        Object value = document;
        for (String key : keys) {
            value = ((Map<?, ?>) value).get(key);
        }
        return value;
    }

    private static List<String> words(Object list) {
        return ((List<?>) list).stream().map(Object::toString).toList();
    }

    private static List<String> commands() throws IOException {
        List<String> commands = new ArrayList<>();
        boolean isCode = false;
        for (String indented : Files.readAllLines(Path.of("../../docs/operate.md"))) {
            String line = indented.strip();
            if (line.startsWith("```")) {
                isCode = line.equals("```sh");
            } else if (isCode) {
                commands.add(line);
            } else if (line.startsWith("$ ")) {
                commands.add(line.substring(2));
            }
        }
        assertThat(commands).isNotEmpty();
        return commands;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return "no output: " + e;
        }
    }

    private static Path packaged(String ending) throws IOException {
        try (Stream<Path> files = Files.list(PACKAGES)) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private String inSystem(String user, String... command) throws Exception {
        List<String> line = new ArrayList<>(List.of("unshare", "--mount", "--pid", "--net", "--fork", "--kill-child"));
        line.addAll(List.of("sh", "-c", ENTER, system.toString(), "--userspec=" + user, system.toString()));
        // These processes end before the optimising compiler pays.
        line.addAll(List.of("env", "JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1"));
        line.addAll(List.of(command));
        return run(line.toArray(String[]::new));
    }

    /** Returns the output of a command that must succeed. */
    static String run(String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("KINDLING_") || name.equals("JAVA_HOME"));
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", List.of(command), output).isZero();
        return output;
    }
}
