package org.kindling.cli.install;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.localnet.process.GarbageCollector;
import org.kindling.localnet.process.Leftovers;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.protocol.crypto.KeyPair;

/**
 * Runs a tracker, two peers and {@code kindling status}, which record the classes they load: until the tracker has
 * answered an announce and the peers have run for some slots. All listen on loopback only.
 */
final class Training {
    private static final String READY = "tracker at ";
    private static final String ANNOUNCE =
            "/announce?info_hash=aaaaaaaaaaaaaaaaaaaa&peer_id=-KD0001-aaaaaaaaaaaa&port=7001&left=1";
    private static final int SLOT_MILLIS = 1_000;

    /** How long the peers go on after they are ready, for classes that are first used then. */
    private static final int SETTLE_SECONDS = 3;

    private static final int EXIT_SECONDS = 60;

    /** Files that list classes. */
    record Lists(Path tracker, List<Path> peers, Path client) {
        List<Path> all() {
            List<Path> all = new ArrayList<>(List.of(tracker, client));
            all.addAll(peers);
            return all;
        }
    }

    private final Path launcher;
    private final Path folder;

    /**
     * @param folder working directory; paths in JVM options are relative to it, because the launcher splits these at
     * blanks
     */
    Training(Path launcher, Path folder) {
        this.launcher = launcher;
        this.folder = folder;
    }

    Path folder() {
        return folder;
    }

    Lists run() throws IOException {
        List<KeyPair> validators = StakeNetwork.freshKeys(1);
        NetworkFiles.write(folder, StakeNetwork.development("training", validators, SLOT_MILLIS, 0));
        StakeNetwork.writeKeys(folder, validators);
        String validator = StakeNetwork.keyFile(folder, 1).toString();

        Process tracker = recording("tracker", "tracker", "--listen", "127.0.0.1:0");
        try (BufferedReader output = tracker.inputReader()) {
            String ready = output.readLine();
            if (ready == null || !ready.startsWith(READY)) {
                throw new IOException("the tracker did not start");
            }
            String url = ready.substring(READY.length());
            announceTo(url);
            runPeers(url, validator);
        } finally {
            stop(tracker);
        }
        return new Lists(list("tracker"), List.of(list("validator"), list("follower")), list("status"));
    }

    private void runPeers(String tracker, String key) throws IOException {
        List<Process> running = new ArrayList<>();
        try {
            running.add(recording(
                    "validator", "peer", "--network", ".", "--data", "a", "--tracker", tracker, "--validator", key));
            running.add(recording("follower", "peer", "--network", ".", "--data", "b", "--tracker", tracker, "--json"));
            for (Process peer : running) {
                if (peer.getInputStream().read() < 0) {
                    throw new IOException("a peer did not start");
                }
            }
            Process status = recording("status", "status", "--data", "a", "--json");
            running.add(status);
            awaitExit(running.get(0), SETTLE_SECONDS);
            awaitExit(status, EXIT_SECONDS);
        } finally {
            running.forEach(Training::stop);
        }
    }

    /** Runs the JVM of a command with these options. */
    void runToItsEnd(String command, List<String> options) throws IOException {
        Process process = start(options, ProcessBuilder.Redirect.DISCARD, command);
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
    private Process recording(String name, String... arguments) throws IOException {
        List<String> options = new ArrayList<>(GarbageCollector.options());
        options.add("-XX:DumpLoadedClassList=" + list(name).getFileName());
        options.add("-XX:TieredStopAtLevel=1");
        return start(options, ProcessBuilder.Redirect.PIPE, arguments);
    }

    private Path list(String name) {
        return folder.resolve(name + ".classes");
    }

    /** Starts the launcher without the user's settings, so that it cannot change the user's data. */
    private Process start(List<String> options, ProcessBuilder.Redirect output, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(output)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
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
