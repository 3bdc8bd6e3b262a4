package org.kindling.cli.tracker;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.lifecycle.Service;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.monitor.MonitorOption;
import org.kindling.cli.monitor.Monitoring;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.option.VerboseOption;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.tracker.Tracker;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kindling tracker}: runs a tracker. */
@Service(Service.Kind.SINGLE)
@Command(
        name = "tracker",
        description = {
            "Run a tracker until Ctrl-C, SIGTERM or, with --data, 'kindling stop'.",
            "It stores only its key and the list of networks it serves. After a restart it knows all peers again within a"
                    + " minute."
        },
        mixinStandardHelpOptions = true,
        subcommands = TrackerNetworksCommand.class,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling tracker                          for this machine only, at port 7070",
            "  kindling tracker --listen 0.0.0.0:7070    for all networks and machines",
            "  kindling tracker --listen 127.0.0.1:0     at a free port, which is printed",
            "  kindling tracker --only village/network.spec --data t   for one network only",
            "  kindling tracker --listen 10.0.0.1:7070 --cluster 10.0.0.1,10.0.0.2,10.0.0.3 --cluster-secret FILE   in a cluster of three",
            "  kindling tracker networks --data t        list the networks it knows"
        })
public final class TrackerCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--listen",
            defaultValue = "127.0.0.1:7070",
            paramLabel = "HOST:PORT",
            description = "Address to listen at; port 0 selects a free port (default: ${DEFAULT-VALUE}).")
    private String listen;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "Data directory for the tracker's key, by which peers recognise it, and the list of networks it"
                            + " serves (default: none, with a new key at each start).")
    private @Nullable Path data;

    @Mixin
    private TrackerOption service;

    @Mixin
    private VerboseOption verbosity;

    @Mixin
    private MonitorOption monitor;

    @Option(names = "--json", description = "Print one JSON object when ready.")
    private boolean isJson;

    @Override
    public void run() {
        verbosity.apply();
        monitor.formatLog(spec);
        HostPort at = HostPort.parse(listen, "--listen");
        Printer printer = new Printer(spec);
        try (Monitoring monitoring = monitor.open(1)) {
            service.reportTo(monitoring);
            service.run(new TrackerOption.Place(data, at, "--listen"), printer, running -> {
                String url = running.tracker().url();
                announce(running, printer);
                printer.message(running.served());
                printer.message("peers use it with: kindling peer --network SPEC --tracker " + url + " --data DIR");
                scope(TrackerUrl.parse(url), at.host()).ifPresent(printer::message);
                ShutdownSignal.await();
            });
        }
    }

    /** From where the URL can be used; empty if it works everywhere. */
    static Optional<String> scope(TrackerUrl url, String listening) {
        if (!url.isOnThisMachine()) {
            return IpAddress.parse(url.host())
                    .filter(address -> !address.isPublic())
                    .map(address -> "from outside this network, replace " + address.text()
                            + " by the public address whose port " + url.port() + " leads here");
        }
        boolean isWildcard =
                IpAddress.parse(listening).filter(IpAddress::isUnspecified).isPresent();
        return Optional.of(
                isWildcard
                        ? "this machine has no network address yet; others use its later one in place of " + url.host()
                        : "only for this machine; for others, start it with --listen 0.0.0.0:" + url.port());
    }

    private record Started(
            String tracker,
            Optional<String> udp,
            Optional<String> admin,
            Optional<Path> adminToken,
            Optional<String> metrics) {}

    private void announce(TrackerOption.Running running, Printer printer) {
        Tracker tracker = running.tracker();
        Optional<TrackerAdministration.Opened> administration = running.administration();
        if (isJson) {
            printer.json(new Started(
                    tracker.url(),
                    tracker.udpUrl(),
                    administration.map(TrackerAdministration.Opened::url),
                    administration.map(TrackerAdministration.Opened::token),
                    running.metrics()));
            return;
        }
        printer.line("tracker at " + tracker.url());
        printer.line("BitTorrent clients announce to " + tracker.url() + "/announce"
                + tracker.udpUrl().map(url -> " or " + url).orElse(""));
        administration.ifPresent(at -> printer.line("admin API at " + at.url() + "; the token is in " + at.token()));
        running.metrics().ifPresent(url -> printer.line("metrics at " + url));
    }
}
