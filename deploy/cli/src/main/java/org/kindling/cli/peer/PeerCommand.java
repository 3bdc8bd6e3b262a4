package org.kindling.cli.peer;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.key.ValidatorKey;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.lifecycle.StopRequest;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.option.VerboseOption;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.files.DirectoryLock;
import org.kindling.files.NewerFormat;
import org.kindling.http.AllowedOrigins;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.RunningPeer.ApiAddress;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.TrackerService;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.api.route.CapsuleMint;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.NetworkSpec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kindling peer}: runs one peer. */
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
            "  kindling peer --join village.capsule --data me --listen 0.0.0.0:7000 --advertise 203.0.113.7:7000",
            "  kindling peer --join kindling:… --data me --lan --listen 192.168.1.7:7000",
            "  kindling peer --join kindling:… --data me --dns-seed seed.example",
            "  kindling peer --join kindling:… --data me --tracker udp://tracker.example:6969 --listen 0.0.0.0:7000",
            "  kindling peer --join kindling:… --data me --proxy socks5://127.0.0.1:9050",
            "  kindling peer --data me                  resume",
            "  kindling peer --data me --mine           resume as a miner",
            "  kindling peer --validator my.wallet --tracker http://127.0.0.1:7070 --remember",
            "  kindling peer                            resume with the remembered options",
            "",
            "The data directory keeps the network, the key, the port and known peers; other options only with"
                    + " --remember. 'kindling options --data DIR' shows them, and forgets them with --forget."
        })
public final class PeerCommand implements Runnable {
    private static final String ANY_LOOPBACK_PORT = "127.0.0.1:0";

    @Spec
    private CommandSpec spec;

    @Mixin
    private DirectoryOption directory;

    @Option(
            names = "--remember",
            description = "Store the options of this start in the data directory, for all later starts.")
    private boolean isRemembering;

    @Option(names = "--network", paramLabel = "DIR|FILE", description = "Network spec, as 'network create' wrote it.")
    private @Nullable Path network;

    @Option(names = "--join", paramLabel = "CAPSULE|FILE", description = "Capsule of the network to join.")
    private @Nullable String join;

    @Option(
            names = "--tracker",
            split = "[\\s,]+(?=[a-zA-Z]+://)",
            splitSynopsisLabel = ",",
            paramLabel = "URL",
            description = "Tracker to ask for peers: http(s)://HOST:PORT for a Kindling tracker; udp://HOST:PORT or"
                    + " http(s)://HOST:PORT/announce for any BitTorrent tracker. Several are separated by commas.")
    private @Nullable List<String> trackers;

    @Option(
            names = "--listen",
            defaultValue = ANY_LOOPBACK_PORT,
            paramLabel = "HOST:PORT",
            description =
                    "Address for connections of other peers; port 0 selects a free port (default: ${DEFAULT-VALUE}).")
    private String listen;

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
    private VerboseOption verbosity;

    @Option(names = "--json", description = "Print one JSON object when ready.")
    private boolean isJson;

    @Override
    public void run() {
        verbosity.apply();
        Optional<ValidatorKey> key = production.openKey();
        try {
            run(production.addTo(options(), key));
        } finally {
            key.ifPresent(ValidatorKey::close);
        }
    }

    private void run(PeerOptions locked) {
        Path data = locked.directory();
        StartCheck.requireNetwork(locked).ifPresent(production::requireSupported);
        PeerOptions options = production.unlock(locked);
        ApiAddress apiAddress = apiAddress();
        ShutdownSignal.prepareToStart();
        Facilities facilities = Facilities.open(seeds.wayOut());
        AdaptiveHeap heap = AdaptiveHeap.start(facilities.vertx());
        try (RunningPeer peer = RunningPeer.start(facilities, options, apiAddress)) {
            ShutdownSignal.started();
            production.requireSupported(peer.node().spec());
            production.requireHistory(ownValidator(peer), canFindPeers(peer, options), data);
            if (isRemembering) {
                remember(new StoredOptions(data));
            }
            Stopper watch = new StopRequest(data).watch(ShutdownSignal::stop);
            announce(peer, trackersOf(options));
            peer.node().stopped().onFailure(failure -> ShutdownSignal.stop());
            peer.node().listen(heap::count);
            ShutdownSignal.await();
            watch.stop();
        } catch (StartFailed e) {
            ShutdownSignal.started();
            boolean isRefused = e.getCause() instanceof NewerFormat || DirectoryLock.isHeldElsewhere(data);
            ExitCode code = isRefused ? ExitCode.REFUSED : ExitCode.FAILED;
            throw new CommandFailed(code, String.valueOf(e.getMessage()), e);
        } finally {
            Await.result(facilities.close(), "the workers did not stop");
        }
    }

    private void remember(StoredOptions stored) {
        Printer printer = new Printer(spec);
        stored.remember(spec, warning -> printer.message("warning: " + warning));
        printer.message((stored.exists() ? "options stored in '" + stored.file() + "'" : "no options need to be stored")
                + "; the next start: kindling peer"
                + (directory.isDefault() ? "" : " --data " + ShellWord.of(stored.directory())));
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

    private PeerOptions options() {
        HostPort address = HostPort.parse(listen, "--listen");
        PeerOptions options = PeerOptions.in(directory.directory())
                .listeningOn(address.host(), address.port())
                .seeking(seeds.seeds())
                .serving(service());
        if (seeds.isProxied() && !isListenNamed()) {
            options = options.notListening();
        }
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
        if (trackers != null) {
            options = options.asking(
                    trackers.stream().map(PeerCommand::trackerUrl).toList());
        }
        if (advertise != null) {
            options = options.reachableAt(
                    advertise.stream().map(PeerCommand::endpoint).toList());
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

    private boolean isListenNamed() {
        return !listen.equals(ANY_LOOPBACK_PORT)
                || spec.commandLine().getParseResult().hasMatchedOption("--listen")
                || Settings.of(spec)
                        .find(spec.findOption("--listen"))
                        .filter(setting -> setting.source() == Settings.Source.DATA_DIRECTORY)
                        .isPresent();
    }

    private static Endpoint endpoint(String text) {
        try {
            return Endpoint.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--advertise is '" + text + "', which is not HOST:PORT", e);
        }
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

    /** All trackers, those of the command line first, without personal keys. Rationale: the output is often logged. */
    private static List<String> trackersOf(PeerOptions options) {
        return Stream.concat(
                        options.trackers().stream(),
                        options.capsule().stream().flatMap(capsule -> capsule.trackers().stream()))
                .distinct()
                .map(TrackerUrl::withoutKey)
                .toList();
    }

    private static PeerView.OwnValidator ownValidator(RunningPeer peer) {
        return Await.result(peer.node().ask(PeerView::ownValidator), "the peer does not report its validator");
    }

    private static boolean canFindPeers(RunningPeer peer, PeerOptions options) {
        int known = Await.result(
                peer.node().ask(view -> view.neighbourhood().known()), "the peer does not report its neighbourhood");
        return known > 0
                || options.capsule().isPresent()
                || !trackersOf(options).isEmpty()
                || !options.seeds().seeds().isEmpty();
    }

    /**
     * What {@code --json} prints once the peer runs.
     *
     * @param endpoint empty if the peer does not listen
     */
    private record Started(
            NodeId node,
            NetworkId network,
            String endpoint,
            String api,
            Path data,
            boolean mining,
            Optional<ProductionOption.Validator> validator,
            Optional<Path> storedOptions,
            List<String> trackers,
            Optional<String> capsule,
            Optional<StatusAnswer.MissingKey> missingKey) {}

    private void announce(RunningPeer peer, List<String> trackersOf) {
        Path data = peer.directory();
        Printer printer = new Printer(spec);
        Optional<Capsule> capsule = isPrivate(peer) ? Optional.empty() : capsule(peer, printer);
        capsule.flatMap(invitation -> CapsuleArgument.warning(invitation.text()))
                .ifPresent(printer::message);
        PeerView.OwnValidator status = ownValidator(peer);
        Optional<StatusAnswer.MissingKey> missingKey = missingKey(peer);
        if (isJson) {
            StoredOptions stored = new StoredOptions(data);
            printer.json(new Started(
                    peer.node().node(),
                    peer.node().spec().id(),
                    peer.node().isListening() ? peer.endpoint().toString() : "",
                    peer.apiUrl(),
                    data,
                    production.isMining(),
                    production.isValidating()
                            ? Optional.of(production.validator(peer.node().spec(), status))
                            : Optional.empty(),
                    stored.exists() ? Optional.of(stored.file()) : Optional.empty(),
                    trackersOf,
                    capsule.map(Capsule::text),
                    missingKey));
            return;
        }
        printer.line("node      " + peer.node().node().hex());
        printer.line("network   " + peer.node().spec().name() + "  "
                + peer.node().spec().id().hex());
        printer.line("peers     " + listening(peer));
        printer.line("API       " + peer.apiUrl() + "  (also a status page; the token is in "
                + data.resolve("api.token") + ")");
        printer.line("trackers  "
                + (trackersOf.isEmpty() ? "none; add one with --tracker URL" : String.join(", ", trackersOf)));
        printer.line(production.describe(peer.node().spec(), status, data, missingKey.isPresent()));
        boolean hasMembers = peer.node().spec().membership().isOn();
        if (hasMembers) {
            printer.line("invite    kindling invite create --data " + ShellWord.of(data) + " --admin-key FILE");
        }
        capsule.ifPresent(
                invitation -> printer.line((hasMembers ? "read only " : "invite    ") + invitation(invitation)));
    }

    private static Optional<StatusAnswer.MissingKey> missingKey(RunningPeer peer) {
        return peer.node()
                .absentKey()
                .flatMap(absent ->
                        Await.result(peer.node().ask(absent::report), "the peer does not report its validator"));
    }

    private static boolean isPrivate(RunningPeer peer) {
        return peer.node().spec().membership().isPrivate();
    }

    private static String listening(RunningPeer peer) {
        if (!peer.node().isListening()) {
            return "outbound connections only";
        }
        boolean isWildcard =
                peer.endpoint().ip().filter(IpAddress::isUnspecified).isPresent();
        return isWildcard
                ? "port " + peer.endpoint().port() + " at all addresses of this machine"
                : peer.endpoint().toString();
    }

    /** A capsule that names neither a peer nor a tracker would lead nowhere. */
    static String invitation(Capsule capsule) {
        return capsule.doors().isEmpty() && capsule.trackers().isEmpty()
                ? "none yet: no address is known at which other peers reach this one; use --advertise HOST:PORT"
                : "kindling peer --join " + capsule.text() + " --data DIR";
    }

    /** The capsule of the peer; empty if it has none, which is not an error. */
    private static Optional<Capsule> capsule(RunningPeer peer, Printer printer) {
        try {
            return Optional.of(Await.result(peer.node().ask(new CapsuleMint()::capsule), "cannot create a capsule"));
        } catch (StartFailed e) {
            printer.message(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }
}
