package org.kindling.cli.peer;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.monitor.MonitorOption;
import org.kindling.cli.monitor.Monitoring;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.option.HttpsOption;
import org.kindling.cli.option.VerboseOption;
import org.kindling.cli.option.file.StorageOption;
import org.kindling.cli.settings.BorrowedOptions;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Mixins;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.protocol.identity.Capsule;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Runs a peer that remembers its options: the work and the options of {@code peer}, {@code init} and {@code join}. */
public final class PeerRun {
    @Mixin
    private DirectoryOption directory;

    @Option(
            names = "--remember",
            description = "Store the options of this start in the data directory, for all later starts.")
    private boolean isRemembering;

    @Mixin
    private ListenOption listening;

    @Mixin
    private PeerLaunch service;

    @Mixin
    private VerboseOption verbosity;

    @Mixin
    private MonitorOption monitor;

    @Option(names = "--json", description = "Print one JSON object when ready.")
    private boolean isJson;

    /**
     * What a first start decides for its peer. The settings decide what is empty here.
     *
     * @param isOnlySetUp the peer stops once it is ready. It serves no wallets, whose port may be that of a service
     */
    public record Choices(
            DirectoryOption directory,
            Optional<String> listen,
            Optional<Boolean> isMapping,
            Optional<Boolean> isPunching,
            List<String> advertised,
            Optional<Boolean> isLan,
            Optional<String> publicListen,
            Optional<String> publicUrl,
            HttpsOption https,
            StorageOption storage,
            boolean isJson,
            boolean isOnlySetUp) {}

    /** The network of a first start. */
    public sealed interface Network {
        /** @param keys the directory with the network spec */
        record Founded(Path keys, Path validator, List<String> trackers) implements Network {}

        /** @param invitation as {@code --join} takes it */
        record Joined(String invitation) implements Network {}
    }

    private boolean isOnlySetUp;

    /** Prepares the first start of a peer for a command that lacks most of these options. */
    public static void first(
            Network network, Choices choices, CommandSpec command, BiConsumer<PeerRun, CommandSpec> work) {
        PeerRun peer = new PeerRun();
        List<String> chosen =
                network instanceof Network.Joined ? List.of("--join") : List.of("--network", "--validator");
        new BorrowedOptions("kindling peer", command, chosen).use(peer, options -> {
            peer.directory = choices.directory();
            peer.isRemembering = true;
            peer.isJson = choices.isJson();
            peer.isOnlySetUp = choices.isOnlySetUp();
            peer.listening.apply(choices);
            Mixins.find(command, MonitorOption.class).ifPresent(peer.monitor::apply);
            peer.service.apply(network, choices);
            work.accept(peer, options);
        });
    }

    /** Fails if an option is wrong, or if the directory or a port cannot be used. Needs no network. */
    public void check() {
        monitor.open(1).close();
        service.check(listening
                .choose(service.optionsWithoutNetwork(directory.directory()), service.isProxied())
                .options());
    }

    /** @param typed the command whose command line may have options without an effect */
    public void warnAboutIgnored(CommandSpec typed) {
        service.warnAboutIgnored(typed);
    }

    /**
     * Runs the peer until it is stopped.
     *
     * @param spec describes these options
     * @param firstSteps runs before the peer is reported as ready, and returns lines to print for people
     */
    public void run(CommandSpec spec, Function<RunningPeer, List<String>> firstSteps) {
        verbosity.apply();
        monitor.formatLog(spec);
        if (isRemembering) {
            service.keepValidatorKey();
        }
        PeerOptions given = service.options(directory.directory());
        ListenOption.Choice choice = listening.choose(given, service.isProxied());
        try (Monitoring monitoring = monitor.open(1)) {
            service.reportTo(monitoring);
            service.run(choice.options(), spec, peer -> ready(peer, choice, spec, firstSteps));
        } catch (CommandFailed e) {
            // After a late failure the next start is no longer the first.
            if (!choice.settings().isEmpty() && DirectoryProbe.hasRun(given.directory())) {
                choice.store(new StoredOptions(given.directory()));
            }
            throw e;
        }
    }

    private void ready(
            RunningPeer peer,
            ListenOption.Choice choice,
            CommandSpec spec,
            Function<RunningPeer, List<String>> firstSteps) {
        Printer printer = new Printer(spec);
        StoredOptions stored = new StoredOptions(peer.directory());
        if (isRemembering) {
            stored.remember(spec, warning -> printer.message("warning: " + warning));
            stored.add(
                    Map.of(), choice.options().capsule().map(Capsule::trackers).orElse(List.of()));
        }
        choice.store(stored);
        if (isRemembering) {
            printer.message(
                    (stored.exists() ? "options stored in '" + stored.file() + "'" : "no options need to be stored")
                            + "; the next start: kindling peer"
                            + (directory.isDefault() ? "" : " --data " + ShellWord.of(stored.directory())));
        }
        choice.advice().ifPresent(printer::message);
        List<String> nextSteps = firstSteps.apply(peer);
        StartReport report = service.report(peer, choice.options(), printer);
        if (isJson) {
            printer.json(report.json());
        } else {
            report.lines().forEach(printer::line);
            nextSteps.forEach(printer::line);
        }
        if (isOnlySetUp) {
            ShutdownSignal.stop();
        }
    }
}
