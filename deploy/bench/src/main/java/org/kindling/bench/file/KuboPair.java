package org.kindling.bench.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Two connected daemons of Kubo, the IPFS node, timed while the second pins what the first has added. They know
 * no other peer and no service.
 *
 * @param program path or name of {@code ipfs}
 */
record KuboPair(String program) implements Contender {
    private static final String FAILURE =
            "Kubo has failed; --kubo must name its program ipfs, in version 0.40 or later (conda-forge: kubo)";

    /** Loopback only, without bootstrap peers, mDNS and AutoConf; raw blocks of 1 MiB. */
    private static final String PROFILES = "test,autoconf-off,announce-off,unixfs-v1-2025";

    @Override
    public Round copy(Path source, Path directory) throws IOException {
        Path first = directory.resolve("first");
        Path second = directory.resolve("second");
        try (Rival sender = daemon(first);
                Rival receiver = daemon(second)) {
            awaitReady(sender);
            awaitReady(receiver);
            String root = run(first, "add", "--quieter", "--recursive", source.toString())
                    .get(0);
            Round.sync(first.resolve("blocks"));
            run(second, "swarm", "connect", run(first, "id", "--format=<addrs>").get(0));
            Round.Stopwatch watch = new Round.Stopwatch(sender.process(), receiver.process());
            run(second, "pin", "add", root);
            return watch.stop().synced(second.resolve("blocks"));
        }
    }

    private Rival daemon(Path home) throws IOException {
        Files.createDirectory(home);
        run(home, "init", "--profile", PROFILES);
        run(home, "config", "Routing.Type", "none");
        // This limit shares an uplink fairly among many peers, and slows a single one.
        run(home, "config", "--json", "Internal.Bitswap.MaxOutstandingBytesPerPeer", "0");
        return start(home, "daemon");
    }

    private static void awaitReady(Rival daemon) throws IOException {
        while (!daemon.line().equals("Daemon is ready")) {
            // Its addresses come first.
        }
    }

    private List<String> run(Path home, String... arguments) throws IOException {
        try (Rival command = start(home, arguments)) {
            return command.result();
        }
    }

    private Rival start(Path home, String... arguments) throws IOException {
        ProcessBuilder command = new ProcessBuilder(program);
        command.command().addAll(List.of(arguments));
        command.environment().put("IPFS_PATH", home.toString());
        command.environment().put("IPFS_TELEMETRY", "off");
        return new Rival(command, home, FAILURE);
    }
}
