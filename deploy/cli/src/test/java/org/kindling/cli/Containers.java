package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.cli.FleetTools.attempt;
import static org.kindling.cli.FleetTools.succeeded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.tracker.Patience;

/**
 * Stands in for a container engine: runs the launcher as the image has it, each container with its own user, mounts and
 * network namespace. Machine 0 is the node, which runs dnsmasq. A limit of memory is told to the JVM, but not enforced.
 */
final class Containers implements AutoCloseable {
    static final String USER = "10001:10001";
    static final String ENTRYPOINT = "/opt/kindling/bin/kindling";
    static final String TMPFS = "tmpfs";

    private static final Path SCRIPT =
            Path.of("src/test/resources/container.sh").toAbsolutePath();
    private static final String INSTALL = """
            mkdir -p root image/bin local
            cp -pr "$1" "${1%/*}/lib" image
            find "${1%/*}" -maxdepth 1 -name '*.jsa' -exec cp -p {} image \\;
            cp "$2/kindling" image/bin
            cp "$2/image/kindling" "$2/image/kindling-keys" local
            printf 'nameserver %s\\n' "$3" >resolv.conf
            printf 'search default.svc.cluster.local svc.cluster.local cluster.local\\noptions ndots:5\\n' >>resolv.conf
            chmod -R a+rx image local resolv.conf
            touch zone
            """;

    /** @param source a path, or {@link #TMPFS} */
    record Mount(String source, String target, String options) {}

    /** @param capabilities as {@code setpriv} adds them, such as {@code ,+chown} */
    record Container(
            List<String> command,
            Map<String, String> variables,
            List<Mount> mounts,
            String user,
            String capabilities) {}

    private final Path directory;
    private final NetworkNamespaces network;
    private final Process dns;
    private final Map<String, Integer> machines = new HashMap<>();
    private final Map<String, String> addresses = new HashMap<>();
    private final Map<String, String> zone = new TreeMap<>();
    private final Map<String, Process> running = new TreeMap<>();
    private int lastAddress;

    Containers(Path directory, int machinesMax) throws Exception {
        assertThat(Path.of("/usr/sbin/dnsmasq"))
                .as("apt-get install dnsmasq-base")
                .isExecutable();
        this.directory = directory;
        this.network = NetworkNamespaces.lan(machinesMax + 1);
        this.lastAddress = network.count();
        shell(INSTALL, ClassArchive.JAR, FleetTools.PACKAGE, network.address(0));
        List<String> command =
                Namespaces.concat(onNode(), "/usr/sbin/dnsmasq", "--addn-hosts=" + directory.resolve("zone"));
        command.addAll(List.of("--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts", "--local=/#/"));
        this.dns = logged("dns", new ProcessBuilder(command));
        Patience.until("dnsmasq has started", () -> log("dns").contains("zone"));
    }

    String shell(String script, Object... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("sh", "-euc", script, "sh"));
        Stream.of(arguments).map(String::valueOf).forEach(command::add);
        return succeeded(attempt(directory, command));
    }

    /** A directory that belongs to root and to this group; it is created at the first call. */
    Path volume(String name, int group, String mode) throws Exception {
        Path volume = directory.resolve("volumes").resolve(name);
        if (Files.notExists(volume)) {
            shell("install -d -g $1 -m $2 \"$3\"", group, mode, volume);
        }
        return volume;
    }

    List<String> onNode() {
        return network.on(0);
    }

    /** The prefix of a command in the network of a container, which reaches what a forwarded port does. */
    List<String> on(String name) {
        return network.on(machine(name));
    }

    /** The prefix of a command that sees the files of a running container. */
    List<String> within(String name) {
        return List.of(
                "nsenter", "--target", String.valueOf(running.get(name).pid()), "--net", "--mount", "--root", "--wd");
    }

    private int machine(String name) {
        machines.putIfAbsent(name, machines.size() + 1);
        return machines.get(name);
    }

    String address(String name) {
        return addresses.getOrDefault(name, network.address(machine(name)));
    }

    /** Starts a container at an address that none had before, and only then puts its names into DNS. */
    void start(String name, Container container, String... hostNames) throws Exception {
        network.removeAddress(machine(name), address(name));
        addresses.put(name, network.address(0).replaceFirst("\\d+$", String.valueOf(++lastAddress)));
        network.addAddress(machine(name), address(name));
        running.put(name, launch(name, on(name), container));
        zone.put(name, address(name) + " " + String.join(" ", hostNames));
        publish();
    }

    /** Runs a container without a network to its end, which must be a success. */
    void complete(String name, Container container) throws Exception {
        int exitCode = launch(name, List.of("unshare", "--net"), container).waitFor();
        assertThat(exitCode).as(log(name)).isZero();
    }

    private Process launch(String name, List<String> through, Container container) throws IOException {
        List<String> command = Namespaces.concat(through, "unshare", "--mount", "sh", SCRIPT.toString());
        command.addAll(List.of(directory.resolve("root").toString(), container.user(), container.capabilities()));
        Map.of("image", "/opt/kindling", "local", "/usr/local/bin", "resolv.conf", "/etc/resolv.conf")
                .forEach((from, to) ->
                        command.addAll(List.of(directory.resolve(from).toString(), to, "ro")));
        container.mounts().forEach(mount -> command.addAll(List.of(mount.source(), mount.target(), mount.options())));
        // The class archive of the tests names the jars by their original paths.
        command.addAll(List.of(
                directory.resolve("image").toString(),
                ClassArchive.JAR.getParent().toString(),
                "ro"));
        command.add("--");
        command.addAll(container.command());
        ProcessBuilder builder = new ProcessBuilder(command);
        Map<String, String> variables = builder.environment();
        variables.clear();
        variables.put("PATH", "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        variables.put("XDG_DATA_HOME", "/data");
        variables.putAll(container.variables());
        return logged(name, builder);
    }

    /** Variables for a JVM with so much memory, which shares two cores with many others. */
    static Map<String, String> limitedTo(String memory) {
        String archive = ClassArchive.options().stream()
                .filter(option -> !option.startsWith("-Xlog"))
                .map(option -> '"' + option + "\" ")
                .collect(Collectors.joining());
        return new HashMap<>(Map.of(
                "JDK_JAVA_OPTIONS",
                archive
                        + "-XX:TieredStopAtLevel=1 -XX:Tier3InvocationThreshold=1000 -XX:Tier3MinInvocationThreshold=500 -XX:MaxRAM="
                        + memory));
    }

    private Process logged(String name, ProcessBuilder builder) throws IOException {
        return builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(name + ".log").toFile()))
                .start();
    }

    String log(String name) throws IOException {
        return Files.readString(directory.resolve(name + ".log"));
    }

    /** Sends SIGTERM, and expects an orderly end. */
    void stop(String name) throws Exception {
        Process process = running.get(name);
        process.destroy();
        Patience.until(name + " has ended", () -> !process.isAlive());
        assertThat(process.exitValue()).as(log(name)).isZero();
        kill(name);
    }

    void kill(String name) throws Exception {
        running.remove(name).destroyForcibly().waitFor();
        removeNames(name);
    }

    void removeNames(String name) throws Exception {
        zone.remove(name);
        publish();
    }

    private void publish() throws Exception {
        Files.write(directory.resolve("zone.new"), zone.values());
        shell("mv zone.new zone; kill -HUP $1", dns.pid());
    }

    /** The bodies of these URLs; empty if one of them fails. */
    Optional<String> get(List<String> from, String... urls) throws Exception {
        List<String> curl =
                Namespaces.concat(from, "curl", "--silent", "--noproxy", "*", "--fail", "--fail-early", "-m5");
        CommandOutput output = attempt(directory, Namespaces.concat(curl, urls));
        return output.exitCode() == 0 ? Optional.of(output.out()) : Optional.empty();
    }

    /** Waits until a condition has held so often in a row. Fails with the logs, at once if a container has ended. */
    void await(String what, Duration period, int times, Patience.Condition<Exception> condition) throws Exception {
        AtomicInteger successes = new AtomicInteger();
        AtomicLong dueNanos = new AtomicLong(System.nanoTime());
        try {
            Patience.within(Duration.ofMinutes(5)).until(what, () -> {
                running.forEach((name, process) ->
                        assertThat(process.isAlive()).as("%s runs", name).isTrue());
                if (System.nanoTime() - dueNanos.get() >= 0) {
                    dueNanos.set(System.nanoTime() + period.toNanos());
                    successes.set(condition.holds() ? successes.get() + 1 : 0);
                }
                return successes.get() >= times;
            });
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + shell("tail -n 12 ./*.log | cut -c -300"), e);
        }
    }

    void await(String what, Patience.Condition<Exception> condition) throws Exception {
        await(what, Duration.ofMillis(500), 1, condition);
    }

    /** Waits until the metrics of a container have a line that matches. */
    void awaitMetric(String name, String line) throws Exception {
        await(
                name + " reports " + line,
                () -> get(onNode(), "http://" + address(name) + ":9100/metrics")
                        .orElse("")
                        .lines()
                        .anyMatch(each -> each.matches(line)));
    }

    @Override
    public void close() throws InterruptedException {
        for (Process process : running.values()) {
            process.destroyForcibly().waitFor();
        }
        dns.destroyForcibly().waitFor();
        network.close();
    }
}
