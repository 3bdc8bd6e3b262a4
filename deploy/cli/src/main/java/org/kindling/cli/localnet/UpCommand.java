package org.kindling.cli.localnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.ValidatorKey;
import org.kindling.cli.lifecycle.Failures;
import org.kindling.cli.lifecycle.Service;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.lifecycle.StopRequest;
import org.kindling.cli.network.ConsensusOption;
import org.kindling.cli.network.StakeOption;
import org.kindling.cli.option.file.StorageOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.DirectoryLock;
import org.kindling.files.FileFailure;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalTracker;
import org.kindling.localnet.PartnerClubs;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.localnet.show.NetworkPage;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.MinedNetwork;
import org.kindling.localnet.spec.NetworkDirectory;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kindling up}: runs a tracker and peers on this machine. */
@Service(Service.Kind.NETWORK)
@Command(
        name = "up",
        description = {
            "Run a network on this machine until Ctrl-C, SIGTERM or 'kindling stop'.",
            "Starts a tracker and peers. The next start on the same directory resumes the network."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling up                                    a tracker and four peers in the directory net",
            "  kindling up --peers 4 --data net               all peers in this process",
            "  kindling up --peers 4 --data net --processes   one process per peer",
            "  kindling up --peers 4 --data net --no-tracker  without a tracker",
            "  kindling up --data net --consensus pow         a new network with miners",
            "  kindling up --ledgers 3 --data clubs           clubs that are partners of each other"
        })
public final class UpCommand implements Runnable {
    static final int DEV_ACCOUNTS = 4;
    private static final int PEERS = 4;
    private static final long REWARD = 50;
    private static final long INTERVAL_MILLIS = 2_000;
    private static final Duration REST = Duration.ofHours(1);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--peers",
            paramLabel = "N",
            description = "Number of peers, 1 to 200 (default: as many as the directory has, or 4 in a new one; with"
                    + " --ledgers, 1 for each).")
    private @Nullable Integer requested;

    @Option(
            names = "--ledgers",
            paramLabel = "N",
            description = "Run 2 to 8 clubs with members, which are all partners of each other (default: as many as the"
                    + " directory has).")
    private @Nullable Integer ledgers;

    private int peers;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data directory of the network (default: net, with --rest).")
    private @Nullable Path named;

    private Path data = Path.of("net");

    @Option(
            names = "--rest",
            description = "A new network with validators makes blocks only for transactions, and once an hour.")
    private boolean rests;

    @Mixin
    private ConsensusOption consensus;

    @Mixin
    private SlotOption slot;

    @Mixin
    private StorageOption storage;

    @Option(names = "--processes", description = "Run each peer in its own process.")
    private boolean isProcesses;

    @Option(names = "--no-tracker", description = "Do not start a tracker.")
    private boolean isTrackerless;

    @Option(names = "--json", description = "Print one JSON object when the network is ready.")
    private boolean isJson;

    /** When the progress was last printed. */
    private long progressNanos = System.nanoTime();

    @Override
    public void run() {
        data = named == null ? data : named;
        List<Path> clubs = PartnerClubs.directories(data);
        boolean hasClubs = ledgers != null || !clubs.isEmpty();
        int existing = peerDirectories(clubs.isEmpty() ? data : clubs.get(0)).size();
        peers = requested != null ? requested : existing > 0 ? existing : hasClubs ? 1 : PEERS;
        Count.require("--peers", peers, 1, 200);
        if (DirectoryLock.isHeldElsewhere(lockDirectory(data))
                || DirectoryLock.isHeldElsewhere(NetworkDirectory.peer(data, 0))) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the network in '" + data
                            + "' is already running; choose another directory, or stop it first: kindling stop --data "
                            + ShellWord.of(data));
        }
        FileSettings files = storage.settings();
        Consumer<Stopper> running = hasClubs ? clubs(clubs, files) : single(network(), files);
        Stopper stopper = new Stopper();
        ShutdownSignal.prepare(stopper::stop);
        try {
            Path own = Files.createDirectories(lockDirectory(data));
            DirectoryLock lock = DirectoryLock.take(own, "network", () -> {});
            Stopper watch = new StopRequest(own).watch(() -> {
                ShutdownSignal.stop();
                stopper.stop();
            });
            try (lock) {
                running.accept(stopper);
            } finally {
                watch.stop();
            }
        } catch (DirectoryLock.InUse e) {
            throw new CommandFailed(ExitCode.REFUSED, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "'" + data + "' cannot be used: " + FileFailure.reason(e), e);
        }
    }

    /** The directory that is locked while the network runs, also if none of its peers does. */
    public static Path lockDirectory(Path data) {
        return data.resolve(".up");
    }

    /** The data directories of the peers of a network, or of all its clubs. */
    public static List<Path> peerDirectories(Path data) {
        return Stream.concat(Stream.of(data), PartnerClubs.directories(data).stream())
                .flatMap(network -> Stream.iterate(0, number -> number + 1)
                        .map(number -> NetworkDirectory.peer(network, number))
                        .takeWhile(Files::exists))
                .toList();
    }

    private Consumer<Stopper> clubs(List<Path> existing, FileSettings files) {
        int count = ledgers == null ? Math.max(2, existing.size()) : ledgers;
        Count.require("--ledgers", count, 2, PartnerClubs.NAMES.size());
        if (isProcesses || !consensus.isStake()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "several ledgers run in one process, and have validators; leave out --processes and --consensus");
        }
        if (Files.exists(data.resolve(NetworkFiles.SPEC_FILE))) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + data + "' has a single network; leave out --ledgers, or choose another directory");
        }
        existing.forEach(club -> slot.requireSame(NetworkFiles.read(club), club));
        Printer printer = new Printer(spec);
        PartnerClubs.Plan plan = new PartnerClubs.Plan(
                data,
                count,
                peers,
                slot.millis(count * peers, PartnerClubs.SLOT_MILLIS),
                club -> club.tracker(peers > 1 && !isTrackerless).files(files).onExit(printer::message));
        return stopper -> UpLedgers.run(plan, stopper, printer, isJson);
    }

    private Consumer<Stopper> single(NetworkSpec network, FileSettings files) {
        return stopper -> run(network, files, stopper);
    }

    private void run(NetworkSpec network, FileSettings files, Stopper stopper) {
        Printer printer = new Printer(spec);
        List<ValidatorKey> keys = new ArrayList<>();
        try (LocalNetwork up = LocalNetwork.builder(data)
                .spec(network)
                .peers(peers)
                .tracker(!isTrackerless)
                .processes(isProcesses)
                .files(files)
                .keyReader(file -> {
                    keys.add(ValidatorKey.open(file));
                    return keys.getLast().key();
                })
                .onExit(printer::message)
                .build()) {
            start(up, stopper, printer);
            if (stopper.isStopped()) {
                Failures.interrupted();
                return;
            }
            warnIfTooFew(network);
            try (NetworkPage page = isProcesses ? null : NetworkPage.of(up)) {
                announce(up, Optional.ofNullable(page).map(NetworkPage::url));
                ShutdownSignal.await();
            }
        } finally {
            keys.forEach(ValidatorKey::close);
        }
    }

    /** If only links are missing, the network keeps running with a warning. */
    private void start(LocalNetwork up, Stopper stopper, Printer printer) {
        Consumer<String> progress = message -> printProgress(message, printer);
        try {
            up.start(progress, stopper);
        } catch (StartFailed failure) {
            if (up.peers().size() < peers) {
                throw failure;
            }
            printer.message("warning: " + failure.getMessage());
        }
        up.awaitAnswers(progress, stopper);
    }

    private void printProgress(String message, Printer printer) {
        long now = System.nanoTime();
        if (now - progressNanos >= PROGRESS_INTERVAL.toNanos()) {
            progressNanos = now;
            printer.message(message);
        }
    }

    /** Reads the network in the data directory, or creates one with funded development accounts. */
    private NetworkSpec network() {
        if (Files.exists(data.resolve(NetworkFiles.SPEC_FILE))) {
            NetworkSpec existing = NetworkFiles.read(data);
            consensus.requireKind(existing, data);
            slot.requireSame(existing, data);
            if (!existing.firstRules().rests()) {
                IgnoredOption.warn(spec, "--rest", "this network was founded without it");
            }
            return existing;
        }
        consensus.rejectExplicit(ConsensusOption.Consensus.STAKE, StakeOption.FLAGS);
        consensus.rejectExplicit(ConsensusOption.Consensus.STAKE, List.of("--rest"));
        Path last = data.toAbsolutePath().normalize().getFileName();
        if (last == null) {
            throw new CommandFailed(ExitCode.USAGE, "--data is '" + data + "'; name a directory for the network");
        }
        String name = last.toString().replaceAll("[^a-zA-Z0-9-]", "-");
        String cut = name.substring(0, Math.min(32, name.length()));
        NewFile.writeAll(data, NetworkFiles.SPEC_FILE, directoryPath -> {
            NetworkFiles.write(directoryPath, consensus.isStake() ? onStake(cut, directoryPath) : onWork(cut));
            for (int i = 0; i < DEV_ACCOUNTS; i++) {
                WalletFile.create(NetworkDirectory.wallet(directoryPath, i), DevKeys.key(cut, i));
            }
        });
        return NetworkFiles.read(data);
    }

    /** Warns if too few peers were started for blocks to become final. */
    private void warnIfTooFew(NetworkSpec network) {
        int validators = network.voting().founders().size();
        if (validators > 0 && 3 * Math.min(peers, validators) <= 2 * validators) {
            new Printer(spec)
                    .message("warning: " + Math.min(peers, validators) + " of " + validators
                            + " validators run here, so no block becomes final; --peers " + validators
                            + " starts them all");
        }
    }

    private NetworkSpec onStake(String name, Path keyDirectory) {
        List<KeyPair> validators = StakeNetwork.freshKeys(Math.min(peers, StakeNetwork.VALIDATORS_MAX));
        StakeNetwork.writeKeys(keyDirectory, validators);
        NetworkSpec network =
                StakeNetwork.development(name, validators, slot.millis(peers, INTERVAL_MILLIS), DEV_ACCOUNTS);
        long restMillis = Math.max(REST.toMillis(), 2 * network.blockIntervalMillis());
        return rests || named == null ? network.with(new RuleSet(RuleSet.LATEST_VERSION, restMillis, 0)) : network;
    }

    private NetworkSpec onWork(String name) {
        return MinedNetwork.spec(new MinedNetwork.Plan(
                name,
                StakeNetwork.PREFIX,
                System.currentTimeMillis(),
                INTERVAL_MILLIS,
                INTERVAL_MILLIS * 20,
                peers * 1000.0,
                REWARD,
                DevKeys.allocations(name, DEV_ACCOUNTS, StakeNetwork.DEVELOPMENT_UNITS)));
    }

    /** The output of {@code --json}. */
    private record Ready(NetworkId network, Optional<String> tracker, Optional<String> page, List<Peer> peers) {
        record Peer(Path data, String api, long pid) {}
    }

    private void announce(LocalNetwork up, Optional<String> page) {
        Printer printer = new Printer(spec);
        NetworkSpec network = up.spec();
        Optional<String> tracker = up.tracker().map(LocalTracker::url);
        List<Ready.Peer> members = up.peers().stream()
                .map(peer -> new Ready.Peer(
                        peer.directory(), peer.apiUrl(), peer.process().pid()))
                .toList();
        if (isJson) {
            printer.json(new Ready(network.id(), tracker, page, members));
            return;
        }
        printer.line("network " + network.name() + "  " + network.id().hex());
        tracker.ifPresent(url -> printer.line("tracker " + url));
        page.ifPresent(url -> printer.line("page    " + url));
        List<List<String>> rows = new ArrayList<>();
        for (Ready.Peer member : members) {
            rows.add(List.of(member.data().toString(), member.api(), Long.toString(member.pid())));
        }
        printer.line("");
        printer.table(List.of("data", "API and page", "process"), rows);
        printer.line("");
        for (int i = 0; i < DEV_ACCOUNTS; i++) {
            Path wallet = NetworkDirectory.wallet(data, i);
            if (Files.exists(wallet)) {
                printer.line(
                        wallet + "  " + Address.of(WalletFile.publicKey(wallet)).text(network.addressPrefix()));
            }
        }
        printer.line("");
        printer.line("until Ctrl-C or 'kindling stop --data " + ShellWord.of(data)
                + "'; in another terminal: kindling status --data " + ShellWord.of(NetworkDirectory.peer(data, 0)));
    }
}
