package org.kindling.tracker.cluster;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.kindling.tracker.directory.service.Directory;
import org.kindling.tracker.directory.signalling.Switchboard;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this tracker in its cluster while names and addresses change: resolves the members at each heartbeat, and
 * starts a new {@link Replica} when its own name appears or moves, or its member has ended. Until then the tracker
 * answers alone.
 *
 * <p>Joined, used and closed on one Vert.x context, whose event loop owns the directory.
 */
public final class Cluster {
    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    /** Silent DNS servers take half a minute for each member. */
    private static final long LOOKUP_MINUTES_MAX = 10;

    private final Vertx vertx;
    private final ClusterOptions options;
    private final ClusterMeters meters;
    private final Supplier<Future<Replica>> starter;
    private final WorkerExecutor lookups;
    private Future<Replica> replica = Future.failedFuture("not started");
    private String obstacle = "";
    private boolean isClosed;

    private Cluster(Vertx vertx, ClusterOptions options, ClusterMeters meters, Supplier<Future<Replica>> starter) {
        this.vertx = vertx;
        this.options = options;
        this.meters = meters;
        this.starter = starter;
        this.lookups =
                vertx.createSharedWorkerExecutor("kindling-cluster-names", 1, LOOKUP_MINUTES_MAX, TimeUnit.MINUTES);
    }

    /**
     * Connects to the other members and applies the updates they keep. If no member answers, or no name leads to this
     * machine yet, starts alone.
     *
     * @return fails with a message for the operator if no member address is usable on this machine
     */
    public static Future<Cluster> join(
            Vertx vertx,
            Directory directory,
            Switchboard switchboard,
            MeterRegistry registry,
            ClusterOptions options,
            InstantSource clock) {
        ClusterMeters meters = new ClusterMeters(registry);
        Cluster cluster = new Cluster(
                vertx, options, meters, () -> Replica.join(vertx, directory, switchboard, meters, options, clock));
        return cluster.restart().transform(first -> {
            if (first.failed() && !(first.cause() instanceof MemberListener.NotNamedYet)) {
                return cluster.close().transform(closed -> Future.failedFuture(first.cause()));
            }
            cluster.follow();
            return Future.succeededFuture(cluster);
        });
    }

    private Future<Replica> restart() {
        replica = leave().compose(left -> {
                    meters.members(1);
                    return starter.get();
                })
                .onFailure(
                        outside -> meters.expected(Math.max(2, options.members().size())));
        return replica;
    }

    private void follow() {
        if (isClosed) {
            return;
        }
        report(replica.failed() ? String.valueOf(replica.cause().getMessage()) : "");
        replica.compose(running -> lookups.executeBlocking(() -> refresh(running.member()), false))
                .otherwise(replica.succeeded())
                .compose(isInPlace -> isInPlace || isClosed ? replica : restart())
                .transform(checked -> vertx.timer(options.pace().heartbeatSeconds(), TimeUnit.SECONDS))
                .onSuccess(due -> follow());
    }

    private void report(String next) {
        if (!next.isEmpty() && !next.equals(obstacle)) {
            LOG.warn("answers alone, and keeps trying to join the cluster: {}", next);
        }
        obstacle = next;
    }

    /** Gives the member the present addresses of the others; blocks. Returns whether it can stay where it is. */
    private boolean refresh(ClusterMember member) {
        if (!member.isRunning()) {
            return false;
        }
        MemberListener own = member.memberListener();
        MemberAddresses addresses = MemberAddresses.resolve(options.members());
        member.seek(addresses.reachableFrom(own));
        meters.expected(addresses.expectedBy(own));
        try {
            return MemberListener.candidates(options, addresses).contains(own);
        } catch (IOException noOtherAddress) {
            return true; // a failure of DNS must not split a working cluster
        }
    }

    private Future<Void> leave() {
        return replica.compose(Replica::close).otherwiseEmpty();
    }

    /** Publishes the remaining updates and leaves the cluster. */
    public Future<Void> close() {
        isClosed = true;
        return leave().eventually(lookups::close);
    }
}
