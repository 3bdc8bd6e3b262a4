package org.kindling.cli;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.option.HttpsOption;
import org.kindling.cli.peer.PeerCommand;
import org.kindling.cli.support.ShellWord;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** What {@code init} and {@code join} share: they run {@code kindling peer}, which stores its options. */
final class FirstStart {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Mixin
    private DirectoryOption directory;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "Address for connections of other peers (default: a free port at all addresses, unless an"
                    + " invitation names only this machine).")
    private @Nullable String listen;

    @Option(
            names = "--map-port",
            negatable = true,
            description = "Ask the router to forward that port (default: on, without --listen).")
    private @Nullable Boolean isMapping;

    @Option(
            names = "--punch",
            negatable = true,
            description = "Link directly to other peers behind routers (default: on).")
    private @Nullable Boolean isPunching;

    @Option(
            names = "--public-listen",
            paramLabel = "HOST:PORT",
            description = "Serve the wallet for phones at this address, such as 0.0.0.0:8080 (default: off).")
    private @Nullable String publicListen;

    @Mixin
    private HttpsOption https;

    @Option(names = "--lan", description = "Find peers in the local network, and be found there.")
    private boolean isLan;

    @Option(names = "--json", description = "Print one JSON object when ready, that of 'kindling peer'.")
    private boolean isJson;

    Path directory() {
        return directory.directory();
    }

    boolean servesWallets() {
        return publicListen != null || https.isGiven();
    }

    boolean hasAddress() {
        return listen != null;
    }

    /** What other commands need to find this peer. */
    String dataOption() {
        return directory.isDefault() ? "" : " --data " + ShellWord.of(directory());
    }

    /** Runs the peer until it is stopped, and returns its exit code. */
    int runPeer(List<String> arguments, List<String> nextSteps) {
        List<String> line = new ArrayList<>(List.of("peer", "--remember"));
        line.addAll(arguments);
        if (!directory.isDefault()) {
            line.add("--data=" + directory());
        }
        if (listen != null) {
            line.add("--listen=" + listen);
        }
        if (isMapping != null) {
            line.add(isMapping ? "--map-port" : "--no-map-port");
        }
        if (isPunching != null) {
            line.add(isPunching ? "--punch" : "--no-punch");
        }
        if (publicListen != null) {
            line.add("--public-listen=" + publicListen);
        }
        line.addAll(https.arguments());
        if (isLan) {
            line.add("--lan");
        }
        if (isJson) {
            line.add("--json");
        }
        CommandLine root = commandLine(line);
        Objects.requireNonNull(root.getSubcommands().get("peer"))
                .<PeerCommand>getCommand()
                .thenSay(nextSteps);
        return root.execute(line.toArray(String[]::new));
    }

    /** Runs another command without its output, and returns its exit code. */
    int runQuietly(List<String> line) {
        return commandLine(line)
                .setOut(new PrintWriter(Writer.nullWriter(), true))
                .execute(line.toArray(String[]::new));
    }

    private CommandLine commandLine(List<String> line) {
        CommandLine own = command.commandLine();
        return Main.commandLineFor(line).setOut(own.getOut()).setErr(own.getErr());
    }
}
