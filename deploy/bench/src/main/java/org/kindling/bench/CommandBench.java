package org.kindling.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.process.Leftovers;
import org.kindling.localnet.process.PeerProcess;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.NetworkDirectory;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.internal.Resources;
import org.kindling.protocol.internal.Wait;
import org.kindling.protocol.ledger.Address;

/**
 * Measures how long short commands take, from the start of the launcher to the end of the process, against a running
 * validator. The limit is an empty Java program, started without options. All take turns, so that a change in the speed
 * of the machine affects them alike.
 */
public final class CommandBench {
    private static final String MAIN_CLASS = "org.kindling.cli.Main";
    private static final String NETWORK = "commands";
    private static final String DATA = "peer";
    private static final String WALLET = "payer.wallet";
    private static final String EMPTY = "emptyJava";
    private static final long SLOT_MILLIS = 1_000;
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final Path launcher;
    private final int runs;
    private final Path directory;
    private final Consumer<String> progress;

    /** @param commands by name, after the empty program */
    public record Result(int runs, Map<String, Time> commands) {}

    /** @param timesEmptyJava the ratio of the medians */
    public record Time(long medianMillis, long minMillis, long maxMillis, double timesEmptyJava) {}

    /** The empty program. */
    static final class Empty {
        private Empty() {}

        public static void main(String[] none) {}
    }

    /**
     * @param launcher the script that starts {@code kindling}
     * @param directory for the peer and the wallet; not deleted
     */
    public CommandBench(Path launcher, int runs, Path directory, Consumer<String> progress) {
        this.launcher = launcher.toAbsolutePath();
        this.runs = runs;
        this.directory = directory.toAbsolutePath();
        this.progress = progress;
    }

    public Result run() throws IOException {
        KeyPair payer = DevKeys.key(NETWORK, 0);
        WalletFile.create(directory.resolve(WALLET), payer);
        String payment = Address.of(payer.publicKey()).text(StakeNetwork.PREFIX) + "=1";
        List<String> send = kindling("wallet", "send", WALLET, "--to", payment, "--data", DATA);
        Map<String, List<String>> commands = new LinkedHashMap<>();
        commands.put(EMPTY, emptyProgram());
        commands.put("version", kindling("--version"));
        commands.put("help", kindling("--help"));
        commands.put("status", kindling("status", "--data", DATA));
        commands.put("walletBalance", kindling("wallet", "balance", WALLET, "--data", DATA));
        commands.put("walletSend", send);

        progress.accept("starting a validator");
        PeerProcess peer = startValidator();
        try {
            awaitSuccess(send, peer);
            progress.accept("running each command " + runs + " times");
            return measure(commands);
        } finally {
            peer.close();
        }
    }

    private Result measure(Map<String, List<String>> commands) throws IOException {
        Map<String, List<Double>> millis = new LinkedHashMap<>();
        for (int run = 0; run < runs; run++) {
            for (Map.Entry<String, List<String>> command : commands.entrySet()) {
                long startNanos = System.nanoTime();
                if (!succeeds(command.getValue())) {
                    throw failure(command.getValue());
                }
                millis.computeIfAbsent(command.getKey(), name -> new ArrayList<>())
                        .add((System.nanoTime() - startNanos) / 1e6);
            }
        }
        double emptyMillis = new Distribution(Objects.requireNonNull(millis.get(EMPTY))).median();
        Map<String, Time> times = new LinkedHashMap<>();
        millis.forEach((name, values) -> times.put(name, time(new Distribution(values), emptyMillis)));
        return new Result(runs, times);
    }

    private static Time time(Distribution millis, double emptyMillis) {
        return new Time(
                Math.round(millis.median()),
                Math.round(millis.ascending().get(0)),
                Math.round(millis.max()),
                Math.round(10 * millis.median() / emptyMillis) / 10.0);
    }

    private PeerProcess startValidator() {
        List<KeyPair> validators = StakeNetwork.freshKeys(1);
        NetworkDirectory.writeSpecIfAbsent(directory, StakeNetwork.development(NETWORK, validators, SLOT_MILLIS, 1));
        StakeNetwork.writeKeys(directory, validators);
        Path data = directory.resolve(DATA);
        String key = StakeNetwork.keyFile(directory, 1).toString();
        return PeerProcess.start(
                MAIN_CLASS,
                data,
                List.of("peer", "--data", data.toString(), "--network", directory.toString(), "--validator", key));
    }

    private void awaitSuccess(List<String> command, PeerProcess peer) throws IOException {
        Wait wait = Wait.upTo(START_TIMEOUT, POLL, POLL);
        while (!succeeds(command)) {
            if (!peer.process().isAlive() || !wait.again()) {
                throw failure(command);
            }
        }
    }

    /** Its class is copied, so that its class path is one small directory. */
    private List<String> emptyProgram() throws IOException {
        String name = Empty.class.getName().replace('.', '/') + ".class";
        Path classes = directory.resolve("classes");
        Files.createDirectories(classes.resolve(name).getParent());
        Files.write(classes.resolve(name), Resources.bytes(Empty.class, "/" + name));
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        return List.of(java.toString(), "-cp", classes.toString(), Empty.class.getName());
    }

    private List<String> kindling(String... arguments) {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Runs it without the user's settings, which could name another peer. */
    private boolean succeeds(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(errorFile().toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("KINDLING_") && !name.endsWith("_JAVA_OPTS"));
        Process process = Leftovers.start(builder);
        try {
            return process.waitFor() == 0;
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new StartFailed("interrupted", e);
        }
    }

    private StartFailed failure(List<String> command) throws IOException {
        return new StartFailed("'" + String.join(" ", command) + "' failed: "
                + Files.readString(errorFile()).strip());
    }

    private Path errorFile() {
        return directory.resolve("stderr.txt");
    }
}
