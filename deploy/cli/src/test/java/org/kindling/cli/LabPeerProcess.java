package org.kindling.cli;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClientOptions;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.TrackerService;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Actor;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.shell.net.NetLimits;
import org.kindling.peer.shell.net.Transport;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.peer.shell.workers.Workers;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Connects a peer of the lab to a real network: with the sockets of a real peer, at one address of its machine, and
 * with memory instead of a disk. Runs on one event loop.
 */
final class LabPeerProcess {
    private final Context context;
    private final Workers workers;
    private final Endpoint endpoint;
    private final PeerSetup setup;
    private final Transport transport;
    private final Map<Hash, Block> written = new LinkedHashMap<>();
    private @Nullable Actor actor;
    private long timer = -1;

    /**
     * @param context event loop context on which the constructor runs
     * @param endpoint address to listen at and to connect from
     * @param validator key for blocks and votes; has no effect without a stake
     */
    LabPeerProcess(Context context, Workers workers, NetworkSpec network, Endpoint endpoint, KeyPair validator) {
        this.context = context;
        this.workers = workers;
        this.endpoint = endpoint;
        KeyPair key = KeyPair.generate(new SecureRandom());
        this.setup = PeerSetup.of(network, key, new SplittableRandom()).with(to -> {
            to.reachableAt = List.of(endpoint);
            to.openPort = endpoint.port();
            to.trackerService = TrackerService.OFF;
            to.isMining = true;
            to.validator = validator;
            to.rewardTo = Address.of(validator.publicKey());
            to.archive = block -> Optional.ofNullable(written.get(block));
        });
        this.transport = new Transport(
                callingFrom(endpoint.host(), context.owner()),
                context,
                key,
                network.id().magic(),
                NetLimits.standard(),
                workers.urgent(),
                WayOut.DIRECT,
                Instant::now,
                this::handle);
        context.exceptionHandler(bug -> {
            bug.printStackTrace();
            System.exit(1);
        });
    }

    /**
     * Uses the same event loops, but binds outbound connections to this address. Rationale: a real peer does not need
     * that option.
     */
    private static Vertx callingFrom(String host, Vertx vertx) {
        return (Vertx) Proxy.newProxyInstance(
                LabPeerProcess.class.getClassLoader(), new Class<?>[] {Vertx.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("createNetClient") && arguments != null && arguments.length == 1) {
                        return vertx.createNetClient(((NetClientOptions) arguments[0]).setLocalAddress(host));
                    }
                    try {
                        return method.invoke(vertx, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /** Initial state of the lab peer. */
    PeerSetup setup() {
        return setup;
    }

    /** Starts to listen, then starts the lab peer. */
    Future<Integer> begin(Actor player) {
        actor = player;
        return transport.listen(endpoint.host(), endpoint.port()).onSuccess(port -> handle(new Event.TimerFired()));
    }

    /** Passes an event to the lab peer. */
    void handle(Event event) {
        Instant now = Instant.now();
        Step step = actor.step(now, event);
        step.actions().forEach(this::perform);
        transport.flush();
        if (timer >= 0) {
            context.owner().cancelTimer(timer);
            timer = -1;
        }
        if (step.wakeAt().isBefore(Instant.MAX)) {
            long delay = Math.max(1, Duration.between(now, step.wakeAt()).toMillis());
            timer = context.owner().setTimer(delay, rung -> handle(new Event.TimerFired()));
        }
    }

    private void schedule(Event event) {
        context.runOnContext(_ -> handle(event));
    }

    private void perform(Action action) {
        if (action instanceof Action.Send send) {
            transport.send(send.link(), send.message());
        } else if (action instanceof Action.Dial dial) {
            transport.dial(dial);
        } else if (action instanceof Action.Close close) {
            transport.close(close.link());
        } else if (action instanceof Action.Persist persist) {
            persist.entries().forEach(this::write);
            schedule(new Event.Persisted(persist.token()));
        } else if (action instanceof Action.Compute compute) {
            workers.compute(
                    compute.computation(), (outcome, bug) -> schedule(new Event.Computed(compute.token(), outcome)));
        } else if (!(action instanceof Action.Report)) {
            throw new AssertionError("a lab peer in a real network has no trackers and seeds: " + action);
        }
    }

    private void write(StoredEntry storedEntry) {
        if (storedEntry instanceof StoredEntry.CheckedBlock checked) {
            written.put(checked.block().id(), checked.block());
        }
    }
}
