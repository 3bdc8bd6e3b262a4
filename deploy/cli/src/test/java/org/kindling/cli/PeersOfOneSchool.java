package org.kindling.cli;

import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerNode;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.protocol.crypto.NativeTls;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.tracker.Patience;

/**
 * Runs many peers in one process, each at its own private address.
 *
 * <p>Arguments: {@code NETWORK TRACKER FOLDER HOST,…}. Prints {@value #JOINED} on stderr once each of them is linked to
 * another one and has a block of the network.
 */
final class PeersOfOneSchool {
    static final String JOINED = "all have joined";
    private static final int PORT = 7_000;
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** Rationale: all of them share the cores of one machine, and each link costs a TLS handshake. */
    private static final int LINKS_MAX = 4;

    private PeersOfOneSchool() {}

    public static void main(String[] line) throws Exception {
        NativeTls.install();
        NetworkSpec network = NetworkFiles.read(Path.of(line[0]));
        Path directory = Path.of(line[2]);
        Facilities facilities = Facilities.open();
        Limits limits = Limits.standard();
        List<PeerNode> peers = new ArrayList<>();
        for (String host : line[3].split(",", -1)) {
            PeerOptions options = PeerOptions.in(directory.resolve(host))
                    .of(network)
                    .listeningOn(host, PORT)
                    .within(limits.withLinks(limits.links().withOutboundMax(LINKS_MAX)))
                    .asking(List.of(line[1]));
            peers.add(settle(PeerNode.start(facilities, options)));
        }
        Patience.Deadline deadline = Patience.within(LIMIT);
        for (PeerNode peer : peers) {
            deadline.until(peer.node() + " has joined", () -> settle(peer.ask(PeersOfOneSchool::hasJoined)));
        }
        System.err.println(JOINED);
        settle(peers.get(0).stopped());
    }

    private static boolean hasJoined(PeerView view) {
        boolean isLinkedInside = view.links().stream()
                .flatMap(link -> link.remote().ip().stream())
                .anyMatch(address -> !address.isPublic());
        return isLinkedInside && view.head().height().value() > 0;
    }

    private static <T> T settle(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get();
    }
}
