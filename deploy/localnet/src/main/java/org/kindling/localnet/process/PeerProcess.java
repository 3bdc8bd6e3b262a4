package org.kindling.localnet.process;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A peer in its own operating-system process, started from the class path of this one. */
public record PeerProcess(Process process) {
    private static final long EXIT_TIMEOUT_SECONDS = 15;
    private static final long HEAP_MIB_MAX = 256;
    /** The launcher's options for a peer where the cryptography is native code (decision 19). */
    public static final List<String> COMPILER_OPTIONS = JvmOptions.NATIVE.read();

    /**
     * Starts {@code kindling} with these arguments and the options of this JVM. Its output goes to {@code peer.log} in
     * the data directory; the log of the previous run is kept as {@code peer.log.old}.
     *
     * @param mainClass main class of the command
     */
    public static PeerProcess start(String mainClass, Path directory, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Xmx" + Math.min(HEAP_MIB_MAX, Runtime.getRuntime().maxMemory() >> 20) + "m");
        command.add("-XX:+ExitOnOutOfMemoryError");
        // As in the launcher, the options of an operator replace the defaults, with which they could conflict.
        if (System.getenv("KINDLING_JAVA_OPTS") == null) {
            command.addAll(GarbageCollector.isChosenForThisJvm() ? List.of() : JvmOptions.PEER.read());
            command.addAll(NativeCode.loads() ? COMPILER_OPTIONS : List.of());
        }
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.add("-D" + Leftovers.PARENT + "=" + ProcessHandle.current().pid());
        ClassArchives.ofLauncher()
                .map(ClassArchives::peer)
                .filter(Files::isReadable)
                .ifPresent(archive -> command.add("-XX:SharedArchiveFile=" + archive));
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.add(mainClass);
        command.addAll(arguments);
        File log = directory.resolve("peer.log").toFile();
        try {
            Files.createDirectories(directory);
            if (log.exists()) {
                Files.move(log.toPath(), directory.resolve("peer.log.old"), StandardCopyOption.REPLACE_EXISTING);
            }
            return new PeerProcess(Leftovers.start(
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log)));
        } catch (IOException e) {
            throw new StartFailed("cannot start a process for the peer in " + directory + ": " + e.getMessage(), e);
        }
    }

    /** Calls the listener when the process ends for any reason; on another thread. */
    public void onExit(Runnable listener) {
        Daemons.named("watch-" + process.pid())
                .newThread(() -> awaitExit(listener))
                .start();
    }

    private void awaitExit(Runnable listener) {
        try {
            process.waitFor();
            listener.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends SIGTERM, and SIGKILL after 15 seconds. Windows ends the process at once, which a peer survives. */
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
