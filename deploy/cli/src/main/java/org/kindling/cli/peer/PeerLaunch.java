package org.kindling.cli.peer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.ValidatorKey;
import org.kindling.cli.lifecycle.MemoryBudget;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.lifecycle.StopRequest;
import org.kindling.cli.monitor.Monitoring;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.option.PublicOption;
import org.kindling.cli.option.file.StorageOption;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.InheritanceFile;
import org.kindling.files.DirectoryLock;
import org.kindling.files.FileFailure;
import org.kindling.files.NewerFormat;
import org.kindling.http.AllowedOrigins;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.Leftovers;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.RunningPeer.ApiAddress;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.boundary.TrackerService;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.api.MonitoredPeer;
import org.kindling.peer.shell.api.wallet.PublicOptions;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options of a peer apart from its directory and its port, and the peer that they describe. */
public final class PeerLaunch {
    private static final String BETWEEN_TRACKERS = "[\\s,]+(?=[a-zA-Z]+://)";

    @Option(names = "--network", paramLabel = "DIR|FILE", description = "Network spec, as 'network create' wrote it.")
    private @Nullable Path network;

    @Option(names = "--join", paramLabel = "CAPSULE|FILE", description = "Capsule of the network to join.")
    private @Nullable String join;

    @Option(
            names = "--tracker",
            split = BETWEEN_TRACKERS,
            splitSynopsisLabel = ",",
            paramLabel = "URL",
            description = "Tracker to ask for peers: http(s)://HOST:PORT for a Kindling tracker; udp://HOST:PORT or"
                    + " http(s)://HOST:PORT/announce for any BitTorrent tracker. Several are separated by commas.")
    private @Nullable List<String> trackers;

    @Option(
            names = "--advertise",
            split = Settings.LIST,
            splitSynopsisLabel = ",",
            paramLabel = "HOST:PORT",
            description =
                    "Address to announce to other peers, if it differs from --listen; several are separated by commas.")
    private @Nullable List<String> advertise;

    @Option(
            names = "--api-listen",
            defaultValue = "127.0.0.1:0",
            paramLabel = "HOST:PORT",
            description = "Address of the API; port 0 selects a free port (default: ${DEFAULT-VALUE}).")
    private String api;

    @Option(
            names = "--api-host",
            split = Settings.LIST,
            splitSynopsisLabel = ",",
            paramLabel = "NAME",
            description = "Further host name that requests to the API may use; several are separated by commas.")
    private @Nullable List<String> apiNames;

    @Option(
            names = "--api-origin",
            split = Settings.LIST,
            splitSynopsisLabel = ",",
            paramLabel = "URL",
            description = "Web site whose pages may use the API, such as https://wallet.example; may be repeated.")
    private @Nullable List<String> apiOrigins;

    @Mixin
    private ProductionOption production;

    @Option(
            names = "--serve-tracker",
            defaultValue = "standby",
            paramLabel = "off|standby|active",
            description =
                    "Answer announces like a tracker, at the peer's own port: never (off), when all trackers are silent"
                            + " and this peer is drawn (standby), or always (active) (default: ${DEFAULT-VALUE}).")
    private String service;

    @Mixin
    private SeedOption seeds;

    @Mixin
    private PublicOption wallets;

    @Mixin
    private StorageOption storage;

    private boolean servesWallets = true;
    private Monitoring monitoring = Monitoring.off();

    void apply(PeerRun.Network chosen, PeerRun.Choices choices) {
        if (chosen instanceof PeerRun.Network.Founded founded) {
            network = founded.keys();
            production.validateWith(founded.validator());
            List<String> urls = founded.trackers().stream()
                    .flatMap(Pattern.compile(BETWEEN_TRACKERS)::splitAsStream)
                    .toList();
            trackers = urls.isEmpty() ? trackers : urls;
        } else if (chosen instanceof PeerRun.Network.Joined joined) {
            join = joined.invitation();
        }
        advertise = choices.advertised().isEmpty() ? advertise : choices.advertised();
        seeds.apply(choices);
        storage.apply(choices.storage());
        wallets.apply(choices.publicListen(), choices.publicUrl(), choices.https());
        servesWallets = !choices.isOnlySetUp();
    }

    /** Has the next run report to this listener. */
    public void reportTo(Monitoring listener) {
        monitoring = listener;
    }

    /** Links for phones name this host. */
    public void reachedAt(String host) {
        wallets.reachedAt(host);
    }

    void keepValidatorKey() {
        production.keepKey();
    }

    public boolean isProxied() {
        return seeds.isProxied();
    }

    /** Warns about options that others leave without an effect. */
    public void warnAboutIgnored(CommandSpec command) {
        seeds.warnAboutIgnored(command);
        if (wallets.options().flatMap(PublicOptions::acme).isEmpty()) {
            IgnoredOption.warn(command, "--accept-terms", "it belongs to --https NAME");
        }
    }

    /** Creates a data directory, or checks that a peer can use it. */
    public static void prepare(Path data) {
        DirectoryProbe.rejectFile(data);
        DirectoryProbe.rejectForbidden(data);
        try {
            PeerFiles.open(data, report -> {}).close();
        } catch (DirectoryLock.InUse | NewerFormat e) {
            throw new CommandFailed(ExitCode.REFUSED, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "'" + data + "' cannot be used: " + FileFailure.reason(e), e);
        }
    }

    void check(PeerOptions options) {
        if (Files.exists(options.directory())) {
            prepare(options.directory());
        }
        DirectoryProbe.rejectForbidden(options.directory());
        try {
            RunningPeer.requireFreePorts(
                    options, apiAddress(), wallets.options().filter(given -> servesWallets));
        } catch (StartFailed e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    /** Runs the peer until the process is asked to end. */
    public void run(PeerOptions options, CommandSpec command, Consumer<RunningPeer> whenReady) {
        Optional<ValidatorKey> key = Optional.empty();
        try {
            key = production.openKey(options.directory(), command);
            serve(production.addTo(options, key), command, whenReady);
        } finally {
            key.ifPresent(ValidatorKey::close);
            production.releaseCopy();
        }
    }

    /** @param printer receives the warnings */
    public StartReport report(RunningPeer peer, PeerOptions options, Printer printer) {
        return new StartReport(peer, options, production, monitoring, printer);
    }

    private void serve(PeerOptions locked, CommandSpec command, Consumer<RunningPeer> whenReady) {
        Path data = locked.directory();
        StartCheck.requireNetwork(locked).ifPresent(production::requireSupported);
        PeerOptions options = MemoryBudget.of(command).fit(production.unlock(locked, command));
        ApiAddress apiAddress = apiAddress();
        Optional<PublicOptions> forWallets = wallets.options();
        if (isProxied() && forWallets.flatMap(PublicOptions::acme).isPresent()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--https would reach its authority without --proxy; leave one of them out");
        }
        ShutdownSignal.prepareToStart();
        Leftovers.whenParentEnds(ShutdownSignal::terminate);
        Facilities facilities = Facilities.open(seeds.wayOut());
        AdaptiveHeap heap = AdaptiveHeap.start(facilities.vertx());
        Stopper watch = new StopRequest(data).watch(ShutdownSignal::terminate);
        try (InheritanceFile inheritance = InheritanceFile.read(network);
                RunningPeer peer = RunningPeer.start(facilities, options, apiAddress)) {
            ShutdownSignal.started();
            forWallets.ifPresent(given -> {
                if (servesWallets) {
                    peer.serveWallets(facilities, given);
                } else {
                    peer.planWallets(given);
                }
            });
            inheritance.submitTo(peer.node());
            production.requireSupported(peer.node().spec());
            production.requireHistory(StartReport.ownValidator(peer), canFindPeers(peer, options), data);
            monitoring.during(() -> new MonitoredPeer(facilities.vertx(), peer.node()), () -> {
                whenReady.accept(peer);
                peer.node().stopped().onFailure(failure -> ShutdownSignal.stop());
                peer.node().listen(heap::count);
                ShutdownSignal.await();
            });
        } catch (StartFailed e) {
            ShutdownSignal.started();
            boolean isRefused = e.getCause() instanceof NewerFormat || DirectoryLock.isHeldElsewhere(data);
            ExitCode code = isRefused ? ExitCode.REFUSED : ExitCode.FAILED;
            throw new CommandFailed(code, String.valueOf(e.getMessage()), e);
        } finally {
            watch.stop();
            Await.result(facilities.close(), "the workers did not stop");
        }
    }

    private ApiAddress apiAddress() {
        HostPort at = HostPort.parse(api, "--api-listen");
        try {
            AllowedOrigins origins = new AllowedOrigins(apiOrigins == null ? List.of() : apiOrigins);
            return new ApiAddress(at.host(), at.port(), apiNames == null ? List.of() : apiNames, origins);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--api-origin: " + e.getMessage(), e);
        }
    }

    /** The options of a peer in this directory, which listens on loopback and makes no blocks yet. */
    public PeerOptions options(Path directory) {
        PeerOptions options = optionsWithoutNetwork(directory);
        if (network != null) {
            options = options.of(NetworkFiles.read(network));
            Optional<Path> founders = join == null ? NetworkFiles.foundersInvitation(network) : Optional.empty();
            if (founders.isPresent()) {
                options = options.invitedBy(CapsuleArgument.read(founders.get().toString()));
            }
        }
        if (join != null) {
            Optional<NetworkSpec> given = options.spec();
            options = CapsuleArgument.accept(options, join);
            requireSameNetwork(given, options.capsule());
        }
        return options;
    }

    PeerOptions optionsWithoutNetwork(Path directory) {
        PeerOptions options = PeerOptions.in(directory)
                .seeking(seeds.seeds())
                .serving(service())
                .storing(storage.settings());
        if (trackers != null) {
            options =
                    options.asking(trackers.stream().map(PeerLaunch::trackerUrl).toList());
        }
        if (advertise != null) {
            options = options.reachableAt(
                    advertise.stream().map(PeerLaunch::endpoint).toList());
        }
        return options;
    }

    private static void requireSameNetwork(Optional<NetworkSpec> given, Optional<Capsule> invitation) {
        if (given.isPresent()
                && invitation
                        .filter(capsule -> !capsule.network().equals(given.get().id()))
                        .isPresent()) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "--network and --join name different networks: '"
                            + given.get().name() + "' ("
                            + given.get().id() + ") and "
                            + invitation.get().network() + "; leave one of them out");
        }
    }

    private TrackerService service() {
        try {
            return TrackerService.valueOf(service.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--serve-tracker is '" + service + "'; it must be off, standby or active", e);
        }
    }

    private static Endpoint endpoint(String text) {
        return HostPort.endpoint(text)
                .orElseThrow(() ->
                        new CommandFailed(ExitCode.USAGE, "--advertise is '" + text + "', which is not HOST:PORT"));
    }

    private static String trackerUrl(String text) {
        if (text.length() > Capsule.TRACKER_CHARACTERS_MAX) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--tracker is longer than " + Capsule.TRACKER_CHARACTERS_MAX + " characters");
        }
        try {
            return TrackerUrl.parse(text).text();
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--tracker is '" + TrackerUrl.withoutKey(text) + "': " + e.getMessage(), e);
        }
    }

    private static boolean canFindPeers(RunningPeer peer, PeerOptions options) {
        int known = Await.result(
                peer.node().ask(view -> view.neighbourhood().known()), "the peer does not report its neighbourhood");
        return known > 0
                || options.capsule().isPresent()
                || !options.trackers().isEmpty()
                || !options.seeds().seeds().isEmpty();
    }
}
