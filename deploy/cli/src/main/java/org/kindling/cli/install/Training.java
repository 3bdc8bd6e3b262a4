package org.kindling.cli.install;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.process.GarbageCollector;
import org.kindling.localnet.process.Leftovers;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;

/**
 * Runs a tracker, two peers and the usual short commands, which record the classes they load: until the tracker has
 * answered an announce and the peers have run for some slots. All listen on loopback only.
 */
final class Training {
    private static final String READY = "tracker at ";
    private static final String ANNOUNCE =
            "/announce?info_hash=aaaaaaaaaaaaaaaaaaaa&peer_id=-KD0001-aaaaaaaaaaaa&port=7001&left=1";
    private static final String NETWORK = "training";
    private static final String WALLET = "payer.wallet";
    private static final int SLOT_MILLIS = 1_000;

    private static final int EXIT_SECONDS = 60;

    /** Files that list classes. */
    record Lists(Path tracker, List<Path> peers, List<Path> shortCommands) {}

    private final Path launcher;
    private final Path directoryPath;

    /**
     * @param directoryPath working directory; paths in JVM options are relative to it, because the launcher splits
     *     these at
     * blanks
     */
    Training(Path launcher, Path directoryPath) {
        this.launcher = launcher;
        this.directoryPath = directoryPath;
    }

    Path directory() {
        return directoryPath;
    }

    Lists run() throws IOException {
        List<KeyPair> validators = StakeNetwork.freshKeys(1);
        NetworkFiles.write(directoryPath, StakeNetwork.development(NETWORK, validators, SLOT_MILLIS, 1));
        StakeNetwork.writeKeys(directoryPath, validators);
        String validator = StakeNetwork.keyFile(directoryPath, 1).toString();
        KeyPair payer = DevKeys.key(NETWORK, 0);
        WalletFile.create(directoryPath.resolve(WALLET), payer);
        Map<String, String> commands = shortCommands(Address.of(payer.publicKey()));

        Process tracker = recording(Redirect.PIPE, "tracker", "tracker", "--listen", "127.0.0.1:0");
        try (BufferedReader output = tracker.inputReader()) {
            String ready = output.readLine();
            if (ready == null || !ready.startsWith(READY)) {
                throw new IOException("the tracker did not start");
            }
            String url = ready.substring(READY.length());
            announceTo(url);
            runPeers(url, validator, commands);
        } finally {
            stop(tracker);
        }
        return new Lists(
                list("tracker"),
                List.of(list("validator"), list("follower")),
                commands.keySet().stream().map(this::list).toList());
    }

    /** Command lines, by the name of their list. */
    private static Map<String, String> shortCommands(Address recipient) {
        return new TreeMap<>(Map.of(
                "status", "status --data a",
                "balance", "wallet balance " + WALLET + " --data a --json",
                "send",
                        "wallet send " + WALLET + " --data a --to " + recipient.text(StakeNetwork.PREFIX)
                                + "=1 --wait final",
                "help", "help wallet",
                "options", "options"));
    }

    private void runPeers(String tracker, String key, Map<String, String> commands) throws IOException {
        List<Process> running = new ArrayList<>();
        try {
            running.add(recording(
                    Redirect.PIPE,
                    "validator",
                    "peer",
                    "--network",
                    ".",
                    "--data",
                    "a",
                    "--tracker",
                    tracker,
                    "--validator",
                    key));
            running.add(recording(
                    Redirect.PIPE,
                    "follower",
                    "peer",
                    "--network",
                    ".",
                    "--data",
                    "b",
                    "--tracker",
                    tracker,
                    "--json"));
            for (Process peer : running) {
                if (peer.getInputStream().read() < 0) {
                    throw new IOException("a peer did not start");
                }
            }
            for (Map.Entry<String, String> command : commands.entrySet()) {
                Process process = recording(
                        Redirect.DISCARD, command.getKey(), command.getValue().split(" ", -1));
                running.add(process);
                awaitExit(process, EXIT_SECONDS);
            }
        } finally {
            running.forEach(Training::stop);
        }
    }

    /** Runs the JVM of a command with these options. */
    void runToItsEnd(String command, List<String> options) throws IOException {
        Process process = start(options, Redirect.DISCARD, command);
        try {
            if (process.waitFor() != 0) {
                throw new IOException("Java ended with " + process.exitValue());
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    /** @param name of the list of its classes */
    private Process recording(Redirect output, String name, String... arguments) throws IOException {
        List<String> options = new ArrayList<>(GarbageCollector.options());
        options.add("-XX:DumpLoadedClassList=" + list(name).getFileName());
        options.add("-XX:TieredStopAtLevel=1");
        return start(options, output, arguments);
    }

    private Path list(String name) {
        return directoryPath.resolve(name + ".classes");
    }

    /** Starts the launcher without the user's settings, so that it cannot change the user's data. */
    private Process start(List<String> options, Redirect output, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directoryPath.toFile())
                .redirectOutput(output)
                .redirectError(Redirect.DISCARD);
        builder.environment().keySet().removeIf(name -> name.startsWith("KINDLING_"));
        builder.environment().put("KINDLING_JAVA_OPTS", String.join(" ", options));
        return Leftovers.start(builder);
    }

    private static void announceTo(String tracker) throws IOException {
        try (InputStream answer = URI.create(tracker + ANNOUNCE).toURL().openStream()) {
            answer.readAllBytes();
        }
    }

    /** The class list is complete once the process has ended. */
    private static void stop(Process process) {
        process.destroy();
        if (!awaitExit(process, EXIT_SECONDS)) {
            process.destroyForcibly();
        }
    }

    private static boolean awaitExit(Process process, int seconds) {
        try {
            return process.waitFor(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
