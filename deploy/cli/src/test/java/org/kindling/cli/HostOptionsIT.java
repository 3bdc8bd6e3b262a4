package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;
import org.kindling.tracker.foreign.ExternalProgram;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Walks every argument of the command tree that takes a host. Real processes get names that appear late and then move,
 * and IPv6 addresses in unusual spellings.
 */
final class HostOptionsIT {
    private static final Pattern LABEL = Pattern.compile("HOST|URL|PORT\\b|CIDR");
    private static final Pattern DESCRIPTION = Pattern.compile("host name|[dD]omain|IP address|://");

    /** In their values, OWN stands for the machine of the processes and FAR for the other one. */
    private static final List<Use> USES = List.of(
            new Use("host", "--listen=OWN:7000", Proof.LISTENS),
            new Use("host", "--tracker-listen=OWN:7070", Proof.SERVES),
            new Use("host", "--api-listen=OWN:7001", Proof.SERVES),
            new Use("host", "--public-listen=OWN:7002", Proof.SERVES),
            new Use("host", "--metrics-listen=OWN:7003", Proof.SERVES),
            new Use("host", "--admin=OWN:7004", Proof.SERVES),
            new Use("host", "--public-address=203.0.113.10", Proof.ACCEPTED),
            new Use("host", "--trusted-proxy=[FD00:0::02]/64", Proof.ACCEPTED),
            new Use("host", "--cluster=OWN,FAR", Proof.ACCEPTED),
            new Use("host", "--cluster-listen=OWN:5701", Proof.LISTENS),
            new Use("host", "--dns-seed=Far_1:8001", Proof.DIALS),
            new Use("direct", "--tracker=http://FAR:8002", Proof.DIALS),
            new Use("direct", "--tracker=udp://FAR:8003", Proof.DIALS),
            new Use("direct", "--dht-node=FAR:8004", Proof.DIALS_IPV4),
            new Use("direct", "--dns-seed=seed.test", Proof.ACCEPTED),
            new Use("direct", "--dns-server=FAR:8005", Proof.DIALS),
            new Use("direct", "--advertise=OWN:7005", Proof.ACCEPTED),
            new Use("direct", "--api-listen=[0:0::0]:7006", Proof.SERVES),
            new Use("direct", "--api-host=OWN", Proof.ACCEPTED),
            new Use("direct", "--api-origin=http://FAR", Proof.ACCEPTED),
            new Use("direct", "--public-listen=[::]:7007", Proof.SERVES),
            new Use("direct", "--public-url=http://[FD00:0::01]", Proof.ACCEPTED),
            new Use("direct", "--public-proxy=FD00:0::02", Proof.ACCEPTED),
            new Use("proxied", "--proxy=socks5://FAR:8006", Proof.DIALS),
            new Use("proxied", "--tracker=http://tracker.test", Proof.ACCEPTED),
            new Use("peers add", "--api=http://OWN:7006", Proof.ACCEPTED),
            new Use("peers add", "FAR:8007", Proof.DIALS));

    /** The arguments that are not run here, each with its reason. */
    private static final Map<String, String> OTHERS = Map.of(
            "--https, --https-authority", "names in certificates; see HttpsOptionTest",
            "--url, --page, partner locate", "passed on like --public-url",
            "move", "passed on like --advertise",
            "--dns-zone", "only printed",
            "--against", "resolved once, for one measurement",
            "peers remove, peers ban, peers unban", "select what the peer lists");

    /** Prints each address and port at which a connection or a datagram arrives. */
    private static final String WITNESS = """
            import select, socket, sys
            sockets = []
            for host in sys.argv[1:]:
                for port in range(8001, 8008):
                    family = socket.AF_INET6 if ":" in host else socket.AF_INET
                    sockets += [socket.create_server((host, port), family=family), socket.socket(family, socket.SOCK_DGRAM)]
                    sockets[-1].bind((host, port))
            while True:
                for one in select.select(sockets, [], [])[0]:
                    one.recv(9000) if one.type == socket.SOCK_DGRAM else one.accept()[0].close()
                    print(*one.getsockname()[:2], flush=True)
            """;

    @TempDir
    private Path directory;

    private NetworkNamespaces lan;

    private ExternalProgram witness;
    private final List<Kindling> running = new ArrayList<>();

    private enum Proof {
        ACCEPTED,
        LISTENS,
        SERVES,
        DIALS,
        DIALS_IPV4
    }

    private record Use(String process, String argument, Proof proof) {
        String name() {
            return argument.startsWith("--") ? argument.substring(0, argument.indexOf('=')) : process;
        }

        String port() {
            return argument.substring(argument.lastIndexOf(':') + 1);
        }
    }

    @AfterEach
    void stop() throws Exception {
        running.forEach(Kindling::kill);
        if (witness != null) {
            witness.close();
        }
        if (lan != null) {
            lan.close();
        }
    }

    @Test
    void everyArgumentThatTakesAHostIsWalked() {
        Stream<String> others = OTHERS.keySet().stream().flatMap(names -> Stream.of(names.split(", ")));

        assertThat(withHosts(Main.commandLine().getCommandSpec()).distinct())
                .hasSameElementsAs(
                        Stream.concat(USES.stream().map(Use::name), others).toList());
    }

    private static Stream<String> withHosts(CommandSpec command) {
        Stream<String> own = command.args().stream()
                .filter(argument -> LABEL.matcher(argument.paramLabel()).find()
                        || DESCRIPTION
                                .matcher(String.join(" ", argument.description()))
                                .find())
                .map(argument -> argument instanceof OptionSpec option
                        ? option.longestName()
                        : command.qualifiedName().replace("kindling ", ""));
        return Stream.concat(
                own, command.subcommands().values().stream().flatMap(sub -> withHosts(sub.getCommandSpec())));
    }

    @Test
    @Tag("interop")
    void namesMayAppearLateAndMove() throws Exception {
        start("Own_1.Test", "Far_1.Test.");
        Patience.until(
                "a listener waits",
                () -> running.get(running.size() - 1).story().contains("waits for the name"));
        assertThat(missingReplicas("10.0.0.2")).isEqualTo("1.0");

        name("10.0.0.1", "10.0.0.2");
        addPeer("Own_1.Test", "Far_1.Test.");
        awaitAll("10.0.0.1", "10.0.0.2", "OWN_1.test.");

        name("10.0.0.11", "10.0.0.12");
        awaitAll("10.0.0.11", "10.0.0.12", "own_1.test");
        assertThat(run(0, "wallet link --data=host").end().out()).startsWith("http://203.0.113.10:7002/");
    }

    @Test
    @Tag("interop")
    void ipv6MayHaveAnySpelling() throws Exception {
        start("[FD00:0:0:0:0:0:0:01]", "[fd00::0.0.0.2]");
        name("fd00::1", "fd00::2");

        addPeer("[fd00:0::1]", "[FD00::0002]");

        awaitAll("[fd00::1]", "[fd00::2]", "[fd00::1]");
    }

    private void start(String own, String far) throws Exception {
        List<String> farAddresses = List.of("10.0.0.2", "10.0.0.12", "fd00::2");
        lan = NetworkNamespaces.lan(List.of(List.of("10.0.0.1", "10.0.0.11", "fd00::1"), farAddresses));
        Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n");
        Files.writeString(directory.resolve("resolv.conf"), "nameserver 127.0.0.1\n");
        List<String> python = Namespaces.concat(lan.on(1), "/usr/bin/python3", "-c", WITNESS);
        python.addAll(farAddresses);
        witness = ExternalProgram.start("python3", directory, python);
        CommandOutput.by("network", "create", "club", "--out=" + directory.resolve("club"))
                .ok();
        run(1, "tracker --json --listen=[::]:7070 --cluster=" + own + "," + far).ready();
        for (String peer : List.of("direct", "proxied")) {
            run(0, "peer --json --network=club --no-map-port --data=" + peer + arguments(peer, own, far))
                    .ready();
        }
        run(0, "host --json --network=club --data=host" + arguments("host", own, far));
    }

    private void addPeer(String own, String far) throws Exception {
        running.get(running.size() - 1).ready();
        run(0, "peers add --token-file=direct/api.token" + arguments("peers add", own, far));
    }

    private static String arguments(String process, String own, String far) {
        return USES.stream()
                .filter(use -> use.process().equals(process))
                .map(use -> " " + use.argument().replace("OWN", own).replace("FAR", far))
                .collect(Collectors.joining());
    }

    private Kindling run(int machine, String line) throws IOException {
        String mounts = "mount --bind hosts /etc/hosts && mount --bind resolv.conf /etc/resolv.conf && exec \"$@\"";
        Kindling started = Kindling.start(
                Namespaces.concat(lan.on(machine), "sh", "-c", mounts, "sh"), directory, line.split(" ", -1));
        running.add(started);
        return started;
    }

    private void name(String own, String far) throws IOException {
        Files.writeString(
                directory.resolve("hosts"),
                "127.0.0.1 localhost\n" + own + " own_1.test\n" + far + " far_1.test far_1\n");
    }

    private void awaitAll(String own, String far, String header) throws Exception {
        for (Use use : USES) {
            String arrival = far.replaceAll("[\\[\\]]", "") + " " + use.port();
            String url = "http://" + own + ":" + use.port() + "/livez";
            Patience.until(use + " between " + own + " and " + far, () -> switch (use.proof()) {
                case ACCEPTED -> true;
                case LISTENS -> isBound("-t", own + ":" + use.port());
                case SERVES -> curl("-i", "-H", "Host: " + header, url).matches("(?s)HTTP/1.1 (200|401|404).*");
                case DIALS -> witness.output().contains(arrival);
                case DIALS_IPV4 -> far.contains(":") || witness.output().contains(arrival);
            });
        }
        Patience.until("the tracker serves UDP", () -> isBound("-u", own + ":7070"));
        Patience.until(
                "the replicas meet",
                () -> missingReplicas(own).equals("0.0") && missingReplicas(far).equals("0.0"));
    }

    private boolean isBound(String protocol, String endpoint) throws Exception {
        return !Namespaces.run(Namespaces.concat(lan.on(0), "ss", "-Hln", protocol, "src", endpoint))
                .isBlank();
    }

    private String missingReplicas(String tracker) throws Exception {
        return curl("http://" + tracker + ":7070/metrics")
                .replaceFirst("(?s).*\nkindling_tracker_cluster_missing_members (\\S+).*", "$1");
    }

    private String curl(String... arguments) throws Exception {
        List<String> curl = Namespaces.concat(lan.on(1), "sh", "-c", "curl --noproxy '*' -gsm 5 \"$@\" || true", "sh");
        return Namespaces.run(Namespaces.concat(curl, arguments));
    }
}
