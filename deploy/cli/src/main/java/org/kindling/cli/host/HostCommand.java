package org.kindling.cli.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.lifecycle.Service;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.monitor.MonitorOption;
import org.kindling.cli.monitor.Monitoring;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.option.VerboseOption;
import org.kindling.cli.peer.PeerLaunch;
import org.kindling.cli.peer.StartReport;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.Printer;
import org.kindling.cli.tracker.TrackerOption;
import org.kindling.files.Draft;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.SpecUnavailableException;
import org.kindling.tracker.Tracker;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kindling host}: runs a tracker, and beside it a peer that members behind any router can dial. */
@Service(Service.Kind.SINGLE)
@Command(
        name = "host",
        description = {
            "Run a tracker and a peer on a small public server, for members at home.",
            "The tracker introduces the members to each other. The peer links those whose routers allow no direct"
                    + " link; it runs once it has a network, by --join or --network."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling host                        at first the tracker alone; prints its URL",
            "  kindling host --join kindling:…      once the network exists; later starts need no invitation",
            "  kindling host --public-address club.example --data host --remember",
            "",
            "The firewall must admit TCP ports 7070 and 7000. 'kindling status', 'doctor' and 'stop' take the same --data."
        })
public final class HostCommand implements Runnable {
    private static final long JOIN_PAUSE_MILLIS = 3_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private DirectoryOption directory;

    @Option(
            names = "--public-address",
            paramLabel = "HOST",
            description = "Name or IP address at which members reach this machine (default: that of its network"
                    + " interface).")
    private @Nullable String publicAddress;

    @Option(
            names = "--listen",
            defaultValue = "0.0.0.0:7000",
            paramLabel = "HOST:PORT",
            description = "Address of the peer for connections of other peers (default: ${DEFAULT-VALUE}).")
    private String listen;

    @Option(
            names = "--tracker-listen",
            defaultValue = "0.0.0.0:7070",
            paramLabel = "HOST:PORT",
            description = "Address of the tracker; port 0 selects a free port (default: ${DEFAULT-VALUE}).")
    private String trackerListen;

    @Option(
            names = "--remember",
            description = "Store the options of this start in the data directory, for all later starts.")
    private boolean isRemembering;

    @Mixin
    private PeerLaunch peer;

    @Mixin
    private TrackerOption tracker;

    @Mixin
    private VerboseOption verbosity;

    @Mixin
    private MonitorOption monitor;

    @Option(names = "--json", description = "Print one JSON object when ready.")
    private boolean isJson;

    /** @param peer empty while it has no network */
    private record Started(String tracker, Path data, Optional<StartReport.Started> peer) {}

    @Override
    public void run() {
        verbosity.apply();
        monitor.formatLog(spec);
        HostPort peerAt = HostPort.parse(listen, "--listen");
        HostPort trackerAt = HostPort.parse(trackerListen, "--tracker-listen");
        Optional<String> told = Optional.ofNullable(publicAddress).map(PublicAddress::parse);
        told.ifPresent(peer::reachedAt);
        if (peer.isProxied()) {
            throw new CommandFailed(ExitCode.USAGE, "a host is public, which --proxy would prevent; leave it out");
        }
        Path data = directory.directory();
        PeerOptions options = peer.options(data).listeningOn(peerAt.host(), peerAt.port());
        if (told.isPresent() && peerAt.port() == 0 && options.advertised().isEmpty()) {
            throw new CommandFailed(ExitCode.USAGE, "--public-address needs a port other than 0 in --listen");
        }
        // A peer refuses a directory that others can read, once it has the files of the tracker.
        PeerLaunch.prepare(data);
        Printer printer = new Printer(spec);
        warnAboutIgnored(options, printer);
        TrackerOption.Place place =
                new TrackerOption.Place(DirectoryProbe.trackerOf(data), trackerAt, "--tracker-listen");
        try (Monitoring monitoring = monitor.open(hasNetwork(options) ? 2 : 1)) {
            tracker.reportTo(monitoring);
            peer.reportTo(monitoring);
            tracker.run(place, printer, running -> {
                PublicAddress address = PublicAddress.of(running.tracker().url(), told);
                note(data, address.trackerUrl());
                if (isRemembering) {
                    new StoredOptions(data, StoredOptions.HOST)
                            .remember(spec, warning -> printer.message("warning: " + warning));
                }
                address.warning().ifPresent(printer::message);
                if (!isJson) {
                    printer.line("tracker   " + address.trackerUrl() + "  (" + running.served() + ")");
                }
                if (hasNetwork(options)) {
                    join(address.addTo(options), running.tracker(), address.trackerUrl(), printer);
                } else {
                    announceAlone(address.trackerUrl(), data, printer);
                    ShutdownSignal.await();
                }
            });
        }
    }

    private void warnAboutIgnored(PeerOptions options, Printer printer) {
        if (hasNetwork(options)) {
            peer.warnAboutIgnored(spec);
        } else {
            Stream.concat(
                            Stream.of("--listen"),
                            Objects.requireNonNull(spec.mixins().get("peer")).options().stream()
                                    .map(Settings::name))
                    .forEach(option ->
                            IgnoredOption.warn(spec, option, "the host runs no peer without --join or --network"));
        }
        StoredOptions stored = new StoredOptions(options.directory());
        if (stored.exists() && !isRemembering && !new StoredOptions(options.directory(), StoredOptions.HOST).exists()) {
            printer.message("warning: only 'kindling peer' reads the options in '" + stored.file()
                    + "'; give those that the host needs on its command line, with --remember");
        }
    }

    private static void note(Path data, String url) {
        Path file = data.resolve(DirectoryProbe.HOST_FILE);
        try {
            Draft.rewrite(file, (url + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw CommandFailed.unwritable(file, e);
        }
    }

    private static boolean hasNetwork(PeerOptions options) {
        return options.spec().isPresent()
                || options.capsule().isPresent()
                || Files.exists(options.directory().resolve(NetworkFiles.SPEC_FILE));
    }

    private void announceAlone(String url, Path data, Printer printer) {
        if (isJson) {
            printer.json(new Started(url, data, Optional.empty()));
            return;
        }
        printer.line("peer      none yet");
        printer.line("");
        printer.line("next, on the founder's computer:");
        printer.line("      kindling init NAME --tracker " + url);
        printer.line("then start this command again with an invitation for its peer: --join kindling:…");
    }

    /**
     * Keeps trying while no member answers. Rationale: members at home are found only through this tracker, which has
     * just started and must keep running for them.
     */
    private void join(PeerOptions options, Tracker own, String url, Printer printer) {
        String reported = "";
        do {
            try {
                peer.run(options, spec, running -> {
                    OwnListing.keep(running.node(), own);
                    announce(peer.report(running, options, printer), url, options.directory(), printer);
                });
                return;
            } catch (CommandFailed e) {
                String reason = unavailableSpec(e).orElseThrow(() -> e);
                if (!reason.equals(reported)) {
                    printer.message("the tracker runs; its peer keeps trying to join: " + reason
                            + ". If no member can be reached from here, copy the founder's network.spec to this"
                            + " machine, and add --network FILE");
                }
                reported = reason;
            }
        } while (!ShutdownSignal.isRequestedWithin(JOIN_PAUSE_MILLIS));
    }

    private static Optional<String> unavailableSpec(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SpecUnavailableException) {
                return Optional.of(String.valueOf(cause.getMessage()));
            }
        }
        return Optional.empty();
    }

    private void announce(StartReport report, String url, Path data, Printer printer) {
        if (isJson) {
            printer.json(new Started(url, data, Optional.of(report.json())));
        } else {
            report.lines().forEach(printer::line);
        }
    }
}
