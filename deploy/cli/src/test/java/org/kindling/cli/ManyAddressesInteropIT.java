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
import org.kindling.tracker.foreign.SharedFile;

/** A tracker on a machine with four IPv4 and two IPv6 addresses; each of the other machines knows another one. */
@Tag("interop")
final class ManyAddressesInteropIT {
    private static final int PORT = 7070;
    private static final List<List<String>> MACHINES = List.of(
            List.of("10.9.0.1", "10.9.0.101", "10.9.0.102", "10.9.0.103", "fd00:9::1", "fd00:9::101"),
            List.of("10.9.0.2"),
            List.of("10.9.0.3"),
            List.of("10.9.0.4"),
            List.of("fd00:9::5"),
            List.of("fd00:9::6"));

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
    void bitTorrentClientsExchangeAFile() throws Exception {
        try (NetworkNamespaces machines = NetworkNamespaces.lan(MACHINES)) {
            try {
                startTracker(machines);
                SharedFile file = new SharedFile();
                List<Path> complete = new ArrayList<>();
                file.complete(Files.createDirectory(directory.resolve("udp")));
                file.complete(Files.createDirectory(directory.resolve("udp6")));

                libtorrent(machines, 1, file, "udp", "udp://10.9.0.101");
                complete.add(aria2(machines, 2, file, "http://10.9.0.102"));
                complete.add(transmission(machines, 3, file, "http://10.9.0.1"));
                libtorrent(machines, 4, file, "udp6", "udp://[fd00:9::1]");
                complete.add(libtorrent(machines, 5, file, "http6", "http://[fd00:9::101]"));

                for (Path copy : complete) {
                    Patience.until(copy.getFileName() + " has the file", () -> file.isWhole(copy));
                }
            } finally {
                stop();
            }
        }
    }

    private void startTracker(NetworkNamespaces machines) throws Exception {
        Kindling tracker = Kindling.start(machines.on(0), directory, "tracker", "--listen", "[::]:" + PORT, "--json");
        running.add(tracker);
        tracker.ready();
    }

    private Path torrent(SharedFile file, String name, String tracker) throws IOException {
        return file.torrent(
                Files.createDirectory(directory.resolve(name + "-torrent")), tracker + ":" + PORT + "/announce");
    }

    private Path libtorrent(NetworkNamespaces machines, int machine, SharedFile file, String name, String tracker)
            throws IOException {
        Path shared = Files.createDirectories(directory.resolve(name));
        String own = machines.address(machine);
        String listen = (own.contains(":") ? "[" + own + "]" : own) + ":6881";
        running.add(ExternalProgram.libtorrent(
                machines.on(machine), directory, torrent(file, name, tracker), shared, listen));
        return shared;
    }

    private Path aria2(NetworkNamespaces machines, int machine, SharedFile file, String tracker) throws IOException {
        Path shared = Files.createDirectory(directory.resolve("aria2"));
        start(
                machines,
                machine,
                "aria2",
                List.of(
                        "/usr/bin/aria2c",
                        "--no-conf",
                        "--dir=" + shared,
                        "--enable-dht=false",
                        "--seed-ratio=0",
                        "--file-allocation=none",
                        torrent(file, "aria2", tracker).toString()));
        return shared;
    }

    private Path transmission(NetworkNamespaces machines, int machine, SharedFile file, String tracker)
            throws IOException {
        Path shared = Files.createDirectory(directory.resolve("transmission"));
        start(
                machines,
                machine,
                "transmission-cli",
                List.of(
                        "/usr/bin/transmission-cli",
                        "--config-dir=" + directory.resolve("transmission-settings"),
                        "--download-dir=" + shared,
                        "--no-portmap",
                        torrent(file, "transmission", tracker).toString()));
        return shared;
    }

    private void start(NetworkNamespaces machines, int machine, String debian, List<String> command)
            throws IOException {
        assertThat(Path.of(command.get(0))).as("apt-get install " + debian).isExecutable();
        List<String> whole = new ArrayList<>(machines.on(machine));
        whole.addAll(command);
        running.add(ExternalProgram.start(debian, directory, whole));
    }

    @Test
    void peersLinkAndKeepTheirLinkWhenTheirAddressesChange() throws Exception {
        CommandOutput.by("network", "create", "club", "--out=" + directory.resolve("club"))
                .ok();
        try (NetworkNamespaces machines = NetworkNamespaces.lan(MACHINES)) {
            try {
                startTracker(machines);
                Kindling moved = startPeer(machines, 1, "http://10.9.0.101", "--validator", "club/validator-1.wallet");
                startPeer(machines, 2, "http://10.9.0.103");
                awaitLink(machines, 2, "10.9.0.2");

                machines.removeAddress(1, "10.9.0.2");
                machines.addAddress(1, "10.9.0.22");

                Patience.until(
                        "the peer notices that its address is gone",
                        () -> moved.story().contains("this machine no longer has the address that the link used"));
                awaitLink(machines, 2, "10.9.0.22");
            } finally {
                stop();
            }
        }
    }

    private Kindling startPeer(NetworkNamespaces machines, int machine, String tracker, String... more)
            throws Exception {
        List<String> line = new ArrayList<>(List.of(
                "peer",
                "--network",
                "club",
                "--data",
                "peer-" + machine,
                "--listen",
                "0.0.0.0:7000",
                "--tracker",
                tracker + ":" + PORT,
                "--json"));
        line.addAll(List.of(more));
        Kindling peer = Kindling.start(machines.on(machine), directory, line.toArray(String[]::new));
        running.add(peer);
        peer.ready();
        return peer;
    }

    private void awaitLink(NetworkNamespaces machines, int machine, String other) throws Exception {
        Curl.awaitOnlyLink(machines.on(machine), directory.resolve("peer-" + machine), other);
    }
}
