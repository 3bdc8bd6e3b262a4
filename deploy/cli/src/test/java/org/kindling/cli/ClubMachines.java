package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.NodeKeyFile;
import org.kindling.files.PrivateFiles;

/** The machines of a club and its tracker, each a separate process. */
final class ClubMachines implements AutoCloseable {
    private final Path directory;
    private final Kindling tracker;
    private final String trackerUrl;
    private final List<Machine> all = new ArrayList<>();

    ClubMachines(Path directory) throws Exception {
        this.directory = directory;
        this.tracker = Kindling.start(directory, "tracker", "--listen", "127.0.0.1:0", "--json");
        this.trackerUrl = tracker.ready().path("tracker").asText();
    }

    /** One peer with its data directory. */
    final class Machine {
        final Path data;
        private final List<String> options;
        private final Optional<Path> validator;
        private Kindling process;

        private Machine(Path data, Optional<Path> validator, List<String> options) {
            this.data = data;
            this.validator = validator;
            this.options = options;
        }

        void start() throws Exception {
            List<String> line =
                    new ArrayList<>(List.of("peer", "--json", "--data", data.toString(), "--tracker", trackerUrl));
            line.addAll(options);
            validator.ifPresent(wallet -> line.addAll(List.of("--validator", wallet.toString())));
            process = Kindling.start(directory, line.toArray(String[]::new));
            process.ready();
        }

        void kill() {
            if (process != null) {
                process.kill();
                process = null;
            }
        }

        boolean isRunning() {
            return process != null;
        }

        String key() {
            return NodeKeyFile.in(data).publicKey().orElseThrow().hex();
        }

        /** The key with which it would vote. */
        String validatorKey() {
            return validator.map(wallet -> WalletFile.publicKey(wallet).hex()).orElseGet(this::key);
        }

        JsonNode read(String path) throws IOException {
            assertThat(process.isAlive())
                    .as("%s runs; it said: %s", this, process.isAlive() ? "" : process.story())
                    .isTrue();
            return Kindling.api(data).read(path);
        }

        Path backup() {
            return data.resolveSibling(this + "-backup");
        }

        /** Leaves only the node key. */
        void loseDisk() throws IOException {
            Path lost = setAside();
            PrivateFiles.createDirectory(data);
            Files.move(lost.resolve("node.key"), data.resolve("node.key"));
        }

        void restore() throws IOException {
            setAside();
            Files.move(backup(), data);
        }

        private Path setAside() throws IOException {
            return Files.move(
                    data, Files.createTempDirectory(directory, "lost-").resolve(toString()));
        }

        @Override
        public String toString() {
            return data.getFileName().toString();
        }
    }

    /** Starts a new machine. */
    Machine add(Optional<Path> validator, String... options) throws Exception {
        Machine machine = new Machine(directory.resolve("peer-" + (all.size() + 1)), validator, List.of(options));
        all.add(machine);
        machine.start();
        return machine;
    }

    Stream<Machine> all() {
        return all.stream();
    }

    List<Machine> running() {
        return all().filter(Machine::isRunning).toList();
    }

    /** The running machine with the longest chain. */
    Machine leader() throws IOException {
        Machine leader = null;
        long greatest = -1;
        for (Machine machine : running()) {
            long height = machine.read("/v1/head").path("height").asLong();
            if (height > greatest) {
                greatest = height;
                leader = machine;
            }
        }
        return leader;
    }

    @Override
    public void close() {
        all.forEach(Machine::kill);
        tracker.kill();
    }
}
