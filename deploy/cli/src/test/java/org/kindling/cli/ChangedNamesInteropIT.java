package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;
import org.kindling.tracker.foreign.ExternalProgram;

/** A peer knows its tracker by name; the name's address and the machine's DNS server change while the peer runs. */
@Tag("interop")
final class ChangedNamesInteropIT {
    private static final Path DNSMASQ = Path.of("/usr/sbin/dnsmasq");
    private static final String NAME = "tracker.test";
    private static final int TRACKER = 0;
    private static final int FIRST_DNS = 1;
    private static final int SECOND_DNS = 2;
    private static final int PEER = 3;

    @TempDir
    private Path directory;

    private final List<AutoCloseable> running = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        Collections.reverse(running);
        for (AutoCloseable program : running) {
            program.close();
        }
        running.clear();
    }

    @Test
    void aRunningPeerFollowsTheNameOfItsTrackerAndTheDnsServersOfItsMachine() throws Exception {
        try (NetworkNamespaces machines = NetworkNamespaces.lan(4)) {
            try {
                String home = machines.address(TRACKER);
                startDns(machines, FIRST_DNS, home);
                useDns(machines, FIRST_DNS);
                startTracker(machines);
                Kindling peer = startPeer(machines);
                awaitTracker(peer, 1);

                moveTracker(machines, home, "192.168.78.101");
                setAddress(FIRST_DNS, "192.168.78.101");
                awaitTracker(peer, 2);

                moveTracker(machines, "192.168.78.101", "192.168.78.102");
                startDns(machines, SECOND_DNS, "192.168.78.102");
                useDns(machines, SECOND_DNS);
                awaitTracker(peer, 3);
            } finally {
                stop();
            }
        }
    }

    /** A DNS server that knows one name. It reads its directory again after each change of a file in it. */
    private void startDns(NetworkNamespaces machines, int machine, String address) throws IOException {
        assertThat(DNSMASQ).as("apt-get install dnsmasq-base").isExecutable();
        Files.createDirectory(zone(machine));
        setAddress(machine, address);
        List<String> command = new ArrayList<>(machines.on(machine));
        command.addAll(List.of(
                DNSMASQ.toString(),
                "--keep-in-foreground",
                "--conf-file=/dev/null",
                "--pid-file=",
                "--user=" + System.getProperty("user.name"),
                "--no-resolv",
                "--no-hosts",
                "--hostsdir=" + zone(machine)));
        running.add(ExternalProgram.start("dnsmasq-base", directory, command));
    }

    private Path zone(int machine) {
        return directory.resolve("zone-" + machine);
    }

    private void setAddress(int machine, String address) throws IOException {
        Files.writeString(zone(machine).resolve("hosts"), address + " " + NAME + "\n");
    }

    /** Written in place, because the machine of the peer sees this very file as its configuration. */
    private Path useDns(NetworkNamespaces machines, int machine) throws IOException {
        return Files.writeString(
                directory.resolve("resolv.conf"), "nameserver " + machines.address(machine) + "\noptions timeout:1\n");
    }

    private void startTracker(NetworkNamespaces machines) throws Exception {
        Kindling tracker =
                Kindling.start(machines.on(TRACKER), directory, "tracker", "--listen", "0.0.0.0:7070", "--json");
        running.add(tracker);
        tracker.ready();
    }

    private static void moveTracker(NetworkNamespaces machines, String from, String to) throws Exception {
        machines.removeAddress(TRACKER, from);
        machines.addAddress(TRACKER, to);
    }

    private Kindling startPeer(NetworkNamespaces machines) throws Exception {
        List<String> through = new ArrayList<>(machines.on(PEER));
        through.addAll(List.of(
                "sh",
                "-c",
                "mount --bind \"$0\" /etc/resolv.conf && exec \"$@\"",
                directory.resolve("resolv.conf").toString()));
        CommandOutput.by("network", "create", "club", "--out=" + directory.resolve("club"))
                .ok();
        Kindling peer = Kindling.start(
                through,
                directory,
                "peer",
                "--network",
                "club",
                "--data",
                "peer",
                "--listen",
                "0.0.0.0:7000",
                "--tracker",
                "http://" + NAME + ":7070",
                "--json");
        running.add(peer);
        peer.ready();
        return peer;
    }

    /** The peer reports a tracker at the first answer, and at the first one after a silence. */
    private static void awaitTracker(Kindling peer, int times) throws Exception {
        Patience.until(
                "the tracker has answered again",
                () -> peer.story()
                                .lines()
                                .filter(line -> line.contains("found-tracker"))
                                .count()
                        >= times);
    }
}
