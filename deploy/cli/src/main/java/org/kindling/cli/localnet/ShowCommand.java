package org.kindling.cli.localnet;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.lifecycle.Service;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.Printer;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.Directories;
import org.kindling.localnet.process.Stopper;
import org.kindling.localnet.show.NetworkPage;
import org.kindling.peer.lab.compare.Design;
import org.kindling.peer.shell.Facilities;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kindling show}: compares live networks under the same failures, on a page. */
@Service(Service.Kind.NETWORK)
@Command(
        name = "show",
        description = {
            "Compare client-server, pure P2P and hybrid networks under the same failures, on a live page.",
            "Starts the three networks on this machine. Members pay each other all the time; buttons on the page add"
                    + " members, kill servers and peers, split the networks, pay the same money twice,"
                    + " make the tracker lie, censor a payer, withhold votes, send a file to all members, pay by tab"
                    + " while all are killed, and restore everything. The page explains each failure."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling show",
            "  kindling show --only hybrid --peers 50",
            "  kindling show --homes                    members behind simulated routers",
            "  kindling show --listen 192.0.2.7:8080    let other machines watch and join"
        })
public final class ShowCommand implements Runnable {
    private static final int PEERS_MAX = 50;
    private static final long SLOT_MILLIS_MIN = 1_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private Printer printer;

    @Mixin
    private SlotOption slot;

    @Option(
            names = "--peers",
            defaultValue = "12",
            paramLabel = "N",
            description = "Members of each network at the start, 4 to 50 (default: ${DEFAULT-VALUE}).")
    private int peers;

    @Option(
            names = "--only",
            paramLabel = "NETWORK",
            converter = DesignNames.Shown.class,
            completionCandidates = DesignNames.Shown.class,
            description = "Show one network: server, pure or hybrid.")
    private @Nullable Design only;

    @Option(
            names = "--listen",
            defaultValue = "127.0.0.1:0",
            paramLabel = "HOST:PORT",
            description =
                    "Address of the page. With an address that other machines reach, they can watch, and their peers"
                            + " can join (default: any free port on loopback).")
    private String listen;

    @Option(
            names = "--homes",
            description = "Put the members behind simulated routers that refuse unsolicited connections, so that their"
                    + " peers link by hole punching. Peers of other machines cannot join then.")
    private boolean hasHomes;

    @Option(
            names = "--reachable",
            paramLabel = "N",
            description = "With --homes: so many members accept connections, as with a forwarded port (default: 0).")
    private @Nullable Integer reachable;

    @Override
    public void run() {
        Count.require("--peers", peers, 4, PEERS_MAX);
        HostPort at = HostPort.parse(listen, "--listen");
        Optional<Integer> firstAtHome = firstAtHome();
        if (only == Design.CLIENT_SERVER) {
            Stream.of("--homes", "--reachable")
                    .forEach(option -> IgnoredOption.warn(spec, option, "the members of a server run no peers"));
        }
        boolean isOpenToOthers = !isLoopback(at.host()) && !hasHomes;
        List<Design> designs = only == null ? new DesignNames.Shown().designs() : List.of(only);
        int peerCount = designs.stream()
                .mapToInt(design -> design == Design.CLIENT_SERVER ? 1 : peers)
                .sum();
        Duration interval = Duration.ofMillis(slot.millis(peerCount, SLOT_MILLIS_MIN));
        Path directory = Directories.temporary("show");
        Facilities facilities = Facilities.open();
        Stopper stopper = new Stopper();
        ShutdownSignal.prepare(stopper::stop);
        try (NetworkPage page = NetworkPage.of(
                new NetworkPage.Plan(designs, peers, interval, directory, firstAtHome),
                new NetworkPage.Site(at.host(), at.port(), isOpenToOthers),
                facilities,
                stopper)) {
            printer.result(
                    new Served(page.url(), page.watchUrl()),
                    "page     " + page.url() + "\nwatch    " + page.watchUrl()
                            + "    without buttons, for others\nuntil Ctrl-C");
            page.start(printer::message);
            ShutdownSignal.await();
        } finally {
            Await.result(facilities.close(), "the event loops did not stop");
            Directories.delete(directory);
        }
    }

    private Optional<Integer> firstAtHome() {
        if (reachable == null) {
            return hasHomes ? Optional.of(0) : Optional.empty();
        }
        if (!hasHomes) {
            throw new CommandFailed(ExitCode.USAGE, "--reachable needs --homes; without it all members are reachable");
        }
        Count.require("--reachable", reachable, 0, peers);
        return Optional.of(reachable);
    }

    /** The output of {@code --json}. */
    private record Served(String page, String watch) {}

    private static boolean isLoopback(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            if (address.isAnyLocalAddress()) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "--listen is '" + host
                                + "', which names no address; give the one at which other machines reach this one");
            }
            return address.isLoopbackAddress();
        } catch (UnknownHostException e) {
            throw new CommandFailed(ExitCode.USAGE, "--listen: unknown host '" + host + "'", e);
        }
    }
}
