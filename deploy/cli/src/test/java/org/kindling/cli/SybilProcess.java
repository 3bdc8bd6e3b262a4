package org.kindling.cli;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.peer.lab.fault.SilentPeer;
import org.kindling.peer.lab.model.FaultCounts;
import org.kindling.peer.shell.workers.Workers;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Runs many attackers in one process, each at its own address. They name each other when asked for peers.
 *
 * <p>Arguments: {@code NETWORK PORT LINKS REDIALS PAUSE-SECONDS HOST,… CALLED,…}; each host keeps the given number of
 * links to the called peers. Prints {@code {"impostors":N}} once all accept connections, and {@code swallowed N} on
 * stderr when it ends.
 */
final class SybilProcess {
    private final List<PeerRecord> friends = new ArrayList<>();
    private final FaultCounts faultCounts = new FaultCounts();

    private SybilProcess() {}

    /** Arguments that start this program. */
    static String[] line(Path network, int port, Plan plan, List<String> hosts, List<String> called) {
        return new String[] {
            network.toString(),
            String.valueOf(port),
            String.valueOf(plan.links()),
            String.valueOf(plan.redials()),
            String.valueOf(plan.pause().toSeconds()),
            String.join(",", hosts),
            String.join(",", called)
        };
    }

    /** @see SilentPeer.Company */
    record Plan(int links, int redials, Duration pause) {}

    public static void main(String[] line) {
        NetworkSpec network = NetworkFiles.read(Path.of(line[0]));
        int port = Integer.parseInt(line[1]);
        Plan plan = new Plan(
                Integer.parseInt(line[2]), Integer.parseInt(line[3]), Duration.ofSeconds(Integer.parseInt(line[4])));
        List<Endpoint> homes = new ArrayList<>();
        for (String host : line[5].split(",", -1)) {
            homes.add(new Endpoint(host, port));
        }
        List<Endpoint> called = new ArrayList<>();
        for (String host : line[6].split(",", -1)) {
            called.add(new Endpoint(host, port));
        }
        new SybilProcess().begin(network, homes, called, plan);
    }

    private void begin(NetworkSpec network, List<Endpoint> homes, List<Endpoint> called, Plan plan) {
        SilentPeer.Company company =
                new SilentPeer.Company(friends, called, plan.links(), plan.redials(), plan.pause());
        Workers workers = Workers.ofCores();
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        Context context = vertx.getOrCreateContext();
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> System.err.println("swallowed " + faultCounts.of("message-swallowed"))));
        context.runOnContext(_ -> {
            List<Future<Integer>> open = new ArrayList<>();
            for (Endpoint endpoint : homes) {
                LabPeerProcess labPeerProcess =
                        new LabPeerProcess(context, workers, network, endpoint, KeyPair.generate(new SecureRandom()));
                SilentPeer silentPeer = new SilentPeer(
                        labPeerProcess.setup(), company, new SplittableRandom(), faultCounts, Instant.now());
                friends.add(silentPeer.self());
                open.add(labPeerProcess.begin(silentPeer));
            }
            Future.all(open)
                    .onSuccess(all -> System.out.println("{\"impostors\":" + homes.size() + "}"))
                    .onFailure(failure -> {
                        System.err.println(failure);
                        System.exit(1);
                    });
        });
    }
}
