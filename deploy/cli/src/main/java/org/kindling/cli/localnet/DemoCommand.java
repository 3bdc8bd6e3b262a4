package org.kindling.cli.localnet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.kindling.cli.lifecycle.ReaderWatch;
import org.kindling.cli.lifecycle.Service;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.lifecycle.StopRequest;
import org.kindling.cli.network.ConsensusOption;
import org.kindling.cli.network.StakeOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalNetworkBuilder;
import org.kindling.localnet.demo.DemoOutput;
import org.kindling.localnet.demo.DemoResult;
import org.kindling.localnet.demo.Demonstration;
import org.kindling.localnet.process.Directories;
import org.kindling.localnet.process.MachineShare;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.localnet.show.NetworkPage;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.MinedNetwork;
import org.kindling.localnet.spec.NetworkDirectory;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.lab.compare.Design;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kindling demo}: shows that a network survives the loss of its tracker. */
@Service(Service.Kind.NETWORK)
@Command(
        name = "demo",
        description = {
            "Show that a network keeps working after its tracker is killed.",
            "Starts a tracker and peers, kills the tracker, adds new peers without one, and kills and restarts a peer."
                    + " At the end it compares the ledgers of all peers and what is final in them."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling demo",
            "  kindling demo --peers 50 --duration 60s",
            "  kindling demo --peers 150 --slot 5s",
            "  kindling demo --mode pure            without a tracker from the start",
            "  kindling demo --consensus pow        with miners; no block ever becomes final",
            "  kindling demo --json > verdict.json",
            "",
            "Exit codes: 0 verdict ok, 1 any other verdict."
        })
public final class DemoCommand implements Callable<Integer> {
    private static final long INTERVAL_MILLIS = 1_000;
    private static final long REWARD = 50;
    private static final int HALF_LIFE_BLOCKS = 20;
    private static final double HASHES_PER_SECOND_MAX = 12_000;
    private static final String NAME = "demo";

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--peers",
            defaultValue = "12",
            paramLabel = "N",
            description = "Number of peers, 3 to 200 (default: ${DEFAULT-VALUE}).")
    private int peers;

    @Option(
            names = "--duration",
            defaultValue = "40s",
            paramLabel = "TIME",
            description = "How long to submit transactions, such as 40s or 2m (default: ${DEFAULT-VALUE}).")
    private String duration;

    @Option(
            names = "--seed",
            defaultValue = "1",
            paramLabel = "N",
            description = "Seed that selects payers, amounts and the killed peer (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--mode",
            defaultValue = "hybrid",
            paramLabel = "MODE",
            converter = DesignNames.Demonstrated.class,
            completionCandidates = DesignNames.Demonstrated.class,
            description = "hybrid starts a tracker and kills it, pure never starts one (default: ${DEFAULT-VALUE}).")
    private Design mode;

    @Mixin
    private ConsensusOption consensus;

    @Mixin
    private SlotOption slot;

    @Option(
            names = "--keep",
            description = "Keep the network running after the verdict until Ctrl-C, and keep its data.")
    private boolean isKept;

    @Option(names = "--json", description = "Print one JSON object on stdout and the progress on stderr.")
    private boolean isJson;

    @Override
    @SuppressWarnings("try") // the watch acts by itself
    public Integer call() {
        Count.require("--peers", peers, 3, 200);
        Duration time = Durations.positive("--duration", duration);
        consensus.rejectExplicit(ConsensusOption.Consensus.STAKE, StakeOption.FLAGS);
        long slotMillis = consensus.isStake() ? slot.millis(peers, INTERVAL_MILLIS) : INTERVAL_MILLIS;
        Path directory = isKept ? Directories.kept("demo") : Directories.temporary("demo");
        LocalNetworkBuilder builder = LocalNetwork.builder(directory)
                .name(NAME)
                .peers(peers)
                .accounts(Demonstration.ACCOUNTS)
                .slot(Duration.ofMillis(slotMillis))
                .tracker(mode.hasTracker())
                .limits(limits());
        DemoOutput demoOutput = new DemoOutput(
                isJson ? spec.commandLine().getErr() : spec.commandLine().getOut(),
                !isJson && CommandLine.Help.Ansi.AUTO.enabled());
        Stopper stopper = new Stopper();
        ShutdownSignal.prepare(stopper::stop);
        Path own = UpCommand.lockDirectory(directory);
        Stopper watch = new StopRequest(own).watch(ShutdownSignal::terminate);
        try (ReaderWatch reader = ReaderWatch.start(isKept ? () -> {} : stopper::stop);
                LocalNetwork network = (consensus.isStake() ? builder : builder.spec(onWork())).build()) {
            Files.createDirectories(own);
            printPlan(demoOutput, network, directory);
            Demonstration demonstration = new Demonstration(network, time, seed, demoOutput, stopper);
            DemoResult demoResult = demonstration.run();
            printResult(demoOutput, demoResult);
            if (isKept) {
                demonstration.resumeBlocks();
                try (NetworkPage page = NetworkPage.of(network)) {
                    demoOutput.event("the network keeps running until Ctrl-C; its page is " + page.url());
                    ShutdownSignal.await();
                }
            }
            return demoResult.isOk() ? ExitCode.OK.code() : ExitCode.FAILED.code();
        } catch (StartFailed | IOException | UncheckedIOException e) {
            throw new CommandFailed(ExitCode.FAILED, "the demonstration broke off: " + e.getMessage(), e);
        } finally {
            watch.stop();
            if (!isKept) {
                Directories.delete(directory);
            }
        }
    }

    private NetworkSpec onWork() {
        double hashRate = peers * limits().mining().hashesPerSecond();
        return MinedNetwork.spec(new MinedNetwork.Plan(
                NAME,
                StakeNetwork.PREFIX,
                System.currentTimeMillis(),
                INTERVAL_MILLIS,
                INTERVAL_MILLIS * HALF_LIFE_BLOCKS,
                hashRate,
                REWARD,
                DevKeys.allocations(NAME, Demonstration.ACCOUNTS, StakeNetwork.DEVELOPMENT_UNITS)));
    }

    /** Caps the hash rate of all miners together at a tenth of a core. */
    private Limits limits() {
        Limits.Mining standard = Limits.standard().mining();
        double each = Math.min(standard.hashesPerSecond(), HASHES_PER_SECOND_MAX / peers);
        return MachineShare.limits(peers)
                .withMining(new Limits.Mining(each, standard.sliceMillis(), standard.templateMillis()));
    }

    private void printPlan(DemoOutput demoOutput, LocalNetwork local, Path directory) {
        NetworkSpec network = local.spec();
        demoOutput.plain("Kindling demonstration: " + peers + " peers, " + duration + ", seed " + seed + ", "
                + mode.shortName());
        demoOutput.plain("  network       " + network.id().hex());
        demoOutput.plain("  blocks        one every " + network.blockIntervalMillis() / 1_000.0 + " s");
        demoOutput.plain("  data          " + directory + (isKept ? "" : " (removed at the end)"));
        for (int i = 0; i < Demonstration.ACCOUNTS; i++) {
            KeyPair account = local.wallet(i).key();
            String address = Address.of(account.publicKey()).text(network.addressPrefix());
            String wallet = "";
            if (isKept) {
                Path file = NetworkDirectory.wallet(directory, i);
                WalletFile.create(file, account);
                wallet = "  " + file;
            }
            demoOutput.plain("  dev account   " + address + "  " + StakeNetwork.DEVELOPMENT_UNITS + " units" + wallet);
        }
    }

    private void printResult(DemoOutput demoOutput, DemoResult demoResult) {
        Printer printer = new Printer(spec);
        if (isJson) {
            printer.json(demoResult.figures());
        } else {
            demoOutput.verdict(demoResult);
        }
    }
}
