package org.kindling.cli.localnet;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.Folders;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.show.Architecture;
import org.kindling.localnet.show.NetworkPlan;
import org.kindling.localnet.show.Show;
import org.kindling.localnet.show.ShowRun;
import org.kindling.localnet.show.ShowServer;
import org.kindling.peer.shell.Facilities;
import org.kindling.tracker.gate.HostNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling show}: compares live networks under the same failures, on a page. */
@Command(
        name = "show",
        description = {
            "Compare client-server, pure P2P and hybrid networks under the same failures, on a live page.",
            "Starts the three networks on this machine. Members pay each other all the time; buttons on the page add"
                    + " members, kill servers and peers, split the networks, pay the same money twice,"
                    + " make the tracker lie, and restore everything."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling show",
            "  kindling show --only hybrid --peers 50",
            "  kindling show --listen 192.0.2.7:8080    let other machines watch and join"
        })
public final class ShowCommand implements Runnable {
    private static final int PEERS_MAX = 50;
    private static final long SLOT_MILLIS_MIN = 1_000;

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
            completionCandidates = Architecture.Slugs.class,
            description = "Show one network: server, pure or hybrid.")
    private @Nullable Architecture only;

    @Option(
            names = "--listen",
            defaultValue = "127.0.0.1:0",
            paramLabel = "HOST:PORT",
            description =
                    "Address of the page. With an address that other machines reach, they can watch, and their peers"
                            + " can join (default: any free port on loopback).")
    private String listen;

    @Override
    public void run() {
        if (peers < 4 || peers > PEERS_MAX) {
            throw new CommandFailed(ExitCode.USAGE, "--peers is " + peers + "; it must be 4 to " + PEERS_MAX);
        }
        HostPort at = HostPort.parse(listen, "--listen");
        boolean isOpenToOthers = !isLoopback(at.host());
        List<Architecture> kinds = only == null ? Arrays.asList(Architecture.values()) : List.of(only);
        int peerCount = kinds.stream()
                .mapToInt(kind -> kind == Architecture.SERVER ? 1 : peers)
                .sum();
        long slotMillis = slot.millis(peerCount, SLOT_MILLIS_MIN);
        Path folder = Folders.temporary("show");
        Facilities facilities = Facilities.open();
        AtomicReference<@Nullable ShowServer> server = new AtomicReference<>();
        Show show = new Show(
                workers -> ShowRun.of(
                        kinds.stream()
                                .map(kind -> NetworkPlan.of(
                                        kind, peers, slotMillis, facilities, at.host(), runFolder(folder)))
                                .toList(),
                        workers),
                frame -> {
                    ShowServer running = server.get();
                    if (running != null) {
                        running.send(frame);
                    }
                },
                () -> true);
        ShutdownSignal.prepare(show::abort);
        try {
            server.set(serve(facilities.vertx(), show, at, isOpenToOthers));
            show.start(printer::message);
            ShutdownSignal.await();
        } catch (StartFailed e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        } finally {
            ShowServer running = server.get();
            if (running != null) {
                Await.result(running.close(), "the page's server did not stop");
            }
            show.close();
            Await.result(facilities.close(), "the event loops did not stop");
            Folders.delete(folder);
        }
    }

    /** Each restart needs new directories. */
    private static Path runFolder(Path folder) {
        return folder.resolve("run-" + System.nanoTime());
    }

    private ShowServer serve(Vertx vertx, Show show, HostPort at, boolean isOpenToOthers) {
        String token = ShowServer.token();
        ShowServer server = Await.result(
                ShowServer.start(vertx, show, new HostNames(at.host(), List.of()), at.port(), token, isOpenToOthers),
                "cannot serve the page at " + at.host() + ":" + at.port() + "; choose another address with --listen");
        String url = "http://" + HostNames.bracketed(at.host()) + ":" + server.port() + "/";
        if (printer.isJson()) {
            printer.json(JsonNodeFactory.instance
                    .objectNode()
                    .put("page", url + "#" + token)
                    .put("watch", url));
        } else {
            printer.line("page     " + url + "#" + token);
            printer.line("watch    " + url + "    without buttons, for others");
            printer.line("until Ctrl-C");
        }
        return server;
    }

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
