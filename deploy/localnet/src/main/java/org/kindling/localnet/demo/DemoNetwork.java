package org.kindling.localnet.demo;

import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.RunningPeer.ApiAddress;
import org.kindling.localnet.show.NetworkPage;
import org.kindling.localnet.show.RunningNetwork;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.identity.Capsule;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.TrackerOptions;

/**
 * The tracker and the peers of the demonstration. They run in this process, each with its own identity, sockets, ledger
 * and files.
 */
final class DemoNetwork implements AutoCloseable {
    private final Facilities facilities = Facilities.open();
    private final Vertx vertx = facilities.vertx();
    private final Demonstration.Plan plan;
    private final List<RunningPeer> running = new CopyOnWriteArrayList<>();
    private Optional<Tracker> tracker = Optional.empty();
    private int trackerPort;

    DemoNetwork(Demonstration.Plan plan) {
        this.plan = plan;
    }

    String startTracker() {
        Tracker started = Await.result(
                Tracker.start(vertx, TrackerOptions.standard().listeningOn("127.0.0.1", 0)),
                "the tracker did not start");
        tracker = Optional.of(started);
        trackerPort = URI.create(started.url()).getPort();
        return started.url();
    }

    void killTracker() {
        tracker.ifPresent(started -> Await.result(started.close(), "the tracker did not stop"));
        tracker = Optional.empty();
    }

    /** Starts a peer that has the network spec and, if given, the URL of a tracker. */
    RunningPeer startFounder(int number, Optional<String> trackerUrl) {
        return start(
                at(folder(number)).of(plan.spec()).asking(trackerUrl.stream().toList()));
    }

    /** Starts a peer that has only a capsule; it fetches the network spec from the peers that the capsule names. */
    RunningPeer startInvited(int number, Capsule capsule) {
        return start(at(folder(number)).invitedBy(capsule));
    }

    /** Restarts a peer from its data directory alone. */
    RunningPeer restart(Path folder) {
        return start(at(folder));
    }

    private Path folder(int number) {
        return plan.folder().resolve("peer-" + number);
    }

    /** With proof of work every peer mines; otherwise the first peers are the validators. */
    private PeerOptions at(Path folder) {
        PeerOptions options = PeerOptions.in(folder).within(plan.limits());
        if (!plan.hasValidators()) {
            return options.mining();
        }
        for (int i = 0; i < plan.validators().size(); i++) {
            if (folder.equals(folder(i + 1))) {
                return options.validating(plan.validators().get(i));
            }
        }
        return options;
    }

    private RunningPeer start(PeerOptions options) {
        RunningPeer peer = RunningPeer.start(facilities, options, ApiAddress.ANY_LOOPBACK_PORT);
        running.add(peer);
        return peer;
    }

    /** Opens the page of the network, which then owns the peers. */
    NetworkPage openPage() {
        List<RunningPeer> peers = running();
        running.clear();
        List<Path> folders = peers.stream().map(RunningPeer::folder).toList();
        return NetworkPage.open(new RunningNetwork(
                plan.spec(),
                facilities,
                peers,
                number -> at(number < folders.size() ? folders.get(number) : folder(number + 1)),
                tracker,
                trackerPort));
    }

    void kill(RunningPeer peer) {
        running.remove(peer);
        peer.kill();
    }

    List<RunningPeer> running() {
        return List.copyOf(running);
    }

    List<ApiClient> clients() {
        return running.stream().map(RunningPeer::client).toList();
    }

    @Override
    public void close() {
        killTracker();
        List<RunningPeer> all = new ArrayList<>(running);
        running.clear();
        RunningPeer.closeAll(all);
        Await.result(facilities.close(), "the workers did not stop");
        Await.result(vertx.close(), "the event loops did not stop");
    }
}
