package org.kindling.cli.start;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.monitor.MonitorOption;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.option.HttpsOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.option.file.StorageOption;
import org.kindling.cli.peer.PeerRun;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.Redaction;
import org.kindling.cli.support.ShellWord;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.peer.shell.PeerNode;
import org.kindling.protocol.Fault;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** What {@code init} and {@code join} share: they run a peer that remembers its options. */
final class FirstStart {
    private static final Duration SET_UP_TIMEOUT = Duration.ofMinutes(2);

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
            names = "--advertise",
            split = Settings.LIST,
            splitSynopsisLabel = ",",
            paramLabel = "HOST:PORT",
            description =
                    "Address to announce to other peers, if it differs from --listen; several are separated by commas.")
    private List<String> advertised = List.of();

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

    @Option(
            names = "--public-url",
            paramLabel = "URL",
            description = "URL under which phones reach that address (default: from the address).")
    private @Nullable String publicUrl;

    @Mixin
    private StorageOption storage;

    /** {@link PeerRun#first} finds it. */
    @Mixin
    private MonitorOption monitor;

    @Option(
            names = "--then-stop",
            description = "End once the peer is a member and its options are stored, so that a service can run it.")
    private boolean isOnlySetUp;

    @Option(names = "--lan", description = "Find peers in the local network, and be found there.")
    private @Nullable Boolean isLan;

    @Option(names = "--json", description = "Print one JSON object when ready, that of 'kindling peer'.")
    private boolean isJson;

    /** Rejects wrong options before anything is created. */
    void check() {
        monitor.formatLog(command.commandLine().getCommandSpec());
        https.check();
        FileSettings _ = storage.settings();
    }

    Path directory() {
        return directory.directory();
    }

    boolean servesWallets() {
        return publicListen != null || https.isGiven();
    }

    /** Sets the address for other peers, unless this start or an earlier one has named it. */
    void listenByDefault(String address) {
        if (listen == null && new StoredOptions(directory()).value("listen").isEmpty()) {
            listen = address;
        }
    }

    boolean isOnlySetUp() {
        return isOnlySetUp;
    }

    /** What other commands need to find this peer. */
    String dataOption() {
        return directory.isDefault() ? "" : " --data " + ShellWord.of(directory());
    }

    /**
     * Runs the peer until it is stopped.
     *
     * @param steps runs once the peer does, and returns what its user may do next
     */
    void runPeer(PeerRun.Network network, Function<RunningPeer, List<String>> steps) {
        withPeer(network, (peer, options) -> {
            Settings.of(options)
                    .storedWarnings(options)
                    .forEach(warning -> printer().message(Redaction.of("kindling: warning: " + warning)));
            peer.warnAboutIgnored(command);
            peer.run(options, isOnlySetUp ? running -> onceMember(running, steps.apply(running)) : steps);
        });
    }

    void withPeer(PeerRun.Network network, BiConsumer<PeerRun, CommandSpec> work) {
        PeerRun.Choices choices = new PeerRun.Choices(
                directory,
                Optional.ofNullable(listen),
                Optional.ofNullable(isMapping),
                Optional.ofNullable(isPunching),
                advertised,
                Optional.ofNullable(isLan),
                Optional.ofNullable(publicListen),
                Optional.ofNullable(publicUrl),
                https,
                storage,
                isJson,
                isOnlySetUp);
        PeerRun.first(network, choices, command, work);
    }

    /** Rationale: later starts have no invitation. */
    private List<String> onceMember(RunningPeer peer, List<String> nextSteps) {
        await("this peer to become a member", peer.node(), FirstStart::whyNoMember);
        List<String> lines = new ArrayList<>(nextSteps);
        lines.add("The peer is set up, and stops now. Let a service run: kindling peer" + dataOption());
        return lines;
    }

    /** @param missing says why the set-up is not complete; empty once it is */
    void await(String what, PeerNode peer, Function<PeerView, Optional<String>> missing) {
        WaitOption.untilNothingMissing(what, SET_UP_TIMEOUT, () -> {
            if (ShutdownSignal.isRequestedWithin(0)) {
                throw new CommandFailed(ExitCode.FAILED, "stopped while waiting for " + what + "; repeat the command");
            }
            return Await.result(peer.ask(missing), "the peer does not answer");
        });
    }

    private static Optional<String> whyNoMember(PeerView view) {
        if (!view.spec().membership().isOn() || view.membership().role().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(view.membership().refusal().map(Fault::text).orElse("no validator has admitted it yet"));
    }

    Printer printer() {
        return new Printer(command);
    }
}
