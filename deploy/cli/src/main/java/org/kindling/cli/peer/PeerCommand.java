package org.kindling.cli.peer;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.kindling.cli.lifecycle.Service;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.option.VerboseOption;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.protocol.identity.Capsule;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kindling peer}: runs one peer. */
@Service(Service.Kind.SINGLE)
@Command(
        name = "peer",
        description = {
            "Run a peer until Ctrl-C, SIGTERM or 'kindling stop'.",
            "Started again on the same data directory, the peer resumes; it needs neither a tracker nor other peers for that."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling peer --network village --tracker http://127.0.0.1:7070 --data me --validator village/validator-1.wallet",
            "  kindling peer --join kindling:… --data me",
            "  kindling peer --join kindling:… --data me --no-map-port",
            "  kindling peer --join village.capsule --data me --listen 0.0.0.0:7000 --advertise 203.0.113.7:7000",
            "  kindling peer --join kindling:… --data me --lan",
            "  kindling peer --join kindling:… --data me --dns-seed seed.example",
            "  kindling peer --join kindling:… --data me --tracker udp://tracker.example:6969 --listen 0.0.0.0:7000",
            "  kindling peer --join kindling:… --data me --proxy socks5://127.0.0.1:9050",
            "  kindling peer --data me                  resume",
            "  kindling peer --data me --mine           resume as a miner",
            "  kindling peer --validator my.wallet --tracker http://127.0.0.1:7070 --remember",
            "  kindling peer                            resume with the remembered options",
            "",
            "The data directory keeps the network, the key, the port, known peers and how a peer with --listen auto"
                    + " has joined; other options only with --remember. 'kindling options --data DIR' shows them, and forgets them with --forget."
        })
public final class PeerCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Mixin
    private DirectoryOption directory;

    @Option(
            names = "--remember",
            description = "Store the options of this start in the data directory, for all later starts.")
    private boolean isRemembering;

    @Mixin
    private ListenOption listening;

    @Mixin
    private PeerService service;

    @Mixin
    private VerboseOption verbosity;

    @Option(names = "--json", description = "Print one JSON object when ready.")
    private boolean isJson;

    private Function<RunningPeer, List<String>> firstSteps = peer -> List.of();
    private boolean isOnlySetUp;

    /** @param steps runs before the peer is reported as ready, and returns lines to print for people */
    public void then(Function<RunningPeer, List<String>> steps) {
        firstSteps = steps;
    }

    /** Stops the peer once it was reported as ready. It serves no wallets, whose port may be that of a service. */
    public void onlySetUp() {
        isOnlySetUp = true;
        service.withoutWallets();
    }

    /** Fails if an option is wrong, or if the directory or a port cannot be used. Needs no network. */
    public void check() {
        service.check(listening
                .choose(service.optionsWithoutNetwork(directory.directory()), service.isProxied())
                .options());
    }

    @Override
    public void run() {
        verbosity.apply();
        Printer printer = new Printer(spec);
        service.warnAboutIgnored(spec);
        PeerOptions given = service.options(directory.directory());
        ListenOption.Choice choice = listening.choose(given, service.isProxied());
        try {
            service.run(choice.options(), spec, peer -> ready(peer, choice, printer));
        } catch (CommandFailed e) {
            // After a late failure the next start is no longer the first.
            if (!choice.settings().isEmpty() && DirectoryProbe.hasRun(given.directory())) {
                choice.store(new StoredOptions(given.directory()));
            }
            throw e;
        }
    }

    private void ready(RunningPeer peer, ListenOption.Choice choice, Printer printer) {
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
