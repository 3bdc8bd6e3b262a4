package org.kindling.tracker.cluster;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.tracker.cluster.ClusterMember.Entry;
import org.kindling.tracker.cluster.ClusterMember.Kind;
import org.kindling.tracker.cluster.ReplicaBatchCodec.ReplicaBatch;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.lease.RecordUpdate;
import org.kindling.tracker.directory.service.Directory;
import org.kindling.tracker.directory.signalling.Switchboard;
import org.kindling.tracker.directory.swarm.AddressOnlyUpdate;
import org.kindling.tracker.directory.swarm.PendingUpdates;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the directory of this tracker with those of the other trackers in a cluster: publishes local updates every
 * second and applies remote updates as they arrive.
 *
 * <p>Each tracker answers from its own directory. Rationale: a reply costs as much as on a single tracker, and both
 * sides of a network partition keep answering. The cluster only transports updates and keeps them for one announce
 * interval for trackers that join.
 *
 * <p>Batches lost on the way are found by a scan for unread batches: every 15 seconds, after a member joins and after a
 * partition heals.
 *
 * <p>Joined, used and closed on one Vert.x context, whose event loop owns the directory.
 */
final class Replica {
    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);
    private static final long NO_TIMER = -1;
    private static final int WORKERS = 2;
    private static final long WORK_SECONDS_MAX = 120;
    private static final String RETRIES = "will retry";

    /** Batches read per step: about ten milliseconds of the event loop's time. */
    private static final int BATCHES_PER_READ = 16;

    private final Vertx vertx;
    private final Directory directory;
    private final ClusterOptions options;
    private final ClusterClock clock;
    private final WorkerExecutor workers;
    private final PendingUpdates pendingUpdates;
    private final ClusterMeters meters;
    private final ClusterMember clusterMember;
    private final ReplicaOutbox replicaOutbox;
    private final ReplicaInbox replicaInbox;
    private @Nullable NoticeExchange notices;
    private long publishTimer = NO_TIMER;
    private long readTimer = NO_TIMER;
    private long dropped;
    private Future<Void> publishing = Future.succeededFuture();
    private Future<Void> reading = Future.succeededFuture();
    private boolean isStopped;

    private Replica(
            Vertx vertx,
            Directory directory,
            ClusterMeters meters,
            ClusterOptions options,
            InstantSource clock,
            WorkerExecutor workers,
            ClusterMember clusterMember) {
        SharedSecret secret = new SharedSecret(options.secret());
        ClusterLimits limits = options.limits();
        this.vertx = vertx;
        this.directory = directory;
        this.options = options;
        this.clock = new ClusterClock(clock, clusterMember::clusterMillis);
        this.workers = workers;
        this.meters = meters;
        this.clusterMember = clusterMember;
        this.pendingUpdates = new PendingUpdates(limits.signedWaitingMax(), limits.bareWaitingMax());
        this.replicaOutbox = new ReplicaOutbox(clusterMember, secret, limits, meters, clock);
        this.replicaInbox =
                new ReplicaInbox(directory, workers, secret, meters, this.clock, limits.batchesMax(), isOnLoopback());
    }

    /**
     * Connects to the other members and applies the updates they keep. If no member answers, starts alone; members that
     * start later join this one.
     *
     * @return fails with a message for the operator if no member address is usable on this machine
     */
    static Future<Replica> join(
            Vertx vertx,
            Directory directory,
            Switchboard switchboard,
            ClusterMeters meters,
            ClusterOptions options,
            InstantSource clock) {
        WorkerExecutor workers = vertx.createSharedWorkerExecutor(
                "kindling-cluster-" + UUID.randomUUID(), WORKERS, WORK_SECONDS_MAX, TimeUnit.SECONDS);
        EventLoopRelay eventLoopRelay =
                new EventLoopRelay(vertx.getOrCreateContext(), options.limits().queuedMax());
        return workers.executeBlocking(() -> ClusterMember.join(options, eventLoopRelay), false)
                .map(clusterMember -> new Replica(vertx, directory, meters, options, clock, workers, clusterMember))
                .compose(cluster -> cluster.connect(switchboard, clock).start(eventLoopRelay))
                .recover(refused -> workers.close().transform(closed -> Future.failedFuture(refused)));
    }

    private Replica connect(Switchboard switchboard, InstantSource localClock) {
        notices = new NoticeExchange(vertx, switchboard, clusterMember, options, meters, localClock);
        switchboard.publishTo(notices::publish);
        return this;
    }

    private Future<Replica> start(EventLoopRelay eventLoopRelay) {
        directory.publishTo(pendingUpdates);
        eventLoopRelay.forwardTo(this);
        logMembership();
        if (!clusterMember.isRunning()) {
            memberEnded();
            return Future.succeededFuture(this);
        }
        publishTimer = vertx.setPeriodic(options.pace().tellMillis(), tick -> publish());
        readTimer = vertx.setPeriodic(options.pace().readMillis(), tick -> readUnread());
        return onWorker("wait for the other members", "some peers may be missing for a while;", () -> {
                    clusterMember.awaitRebalancing();
                    return true;
                })
                .otherwiseEmpty()
                .compose(settled -> readUnread())
                .map(this);
    }

    ClusterMember member() {
        return clusterMember;
    }

    private void logMembership() {
        int members = clusterMember.members();
        meters.members(members);
        if (members == 1) {
            LOG.warn(
                    "began alone in the cluster at={} because no other tracker with {} answers; others can join later",
                    clusterMember.memberListener(),
                    options.secret().isEmpty() ? "no secret" : "this secret");
        } else {
            LOG.info("joined the cluster at={} members={}", clusterMember.memberListener(), members);
        }
        if (options.secret().isEmpty() && !isOnLoopback()) {
            LOG.warn(
                    "the cluster has no secret: any host that reaches {} can join it and write any data;"
                            + " configure the same secret on all trackers",
                    clusterMember.memberListener());
        }
    }

    void batchAdded(Entry entry) {
        if (!isStopped
                && !replicaOutbox.isOwn(entry.key())
                && replicaInbox.waiting() < options.limits().queuedMax()) {
            replicaInbox.apply(List.of(entry));
        }
    }

    void noticeArrived(Bytes sealed) {
        if (notices != null) {
            notices.received(sealed);
        }
    }

    void membersChanged() {
        if (!isStopped) {
            meters.members(clusterMember.members());
            readUnread();
        }
    }

    /**
     * Handles the end of this member, caused by the other members or by lack of memory. The directory stays as it is.
     */
    void memberEnded() {
        if (!isStopped) {
            stop();
            meters.members(1);
            meters.batches(0);
            LOG.warn(
                    "lost the place in the cluster at={}; answering alone until it has joined again",
                    clusterMember.memberListener());
        }
    }

    private void stop() {
        isStopped = true;
        vertx.cancelTimer(publishTimer);
        vertx.cancelTimer(readTimer);
        if (notices != null) {
            notices.close();
            notices = null;
        }
    }

    private void publish() {
        long newlyDropped = pendingUpdates.dropped() - dropped;
        dropped += newlyDropped;
        meters.dropped(newlyDropped);
        if (publishing.isComplete()) {
            publishing = publishPending();
        }
    }

    private Future<Void> publishPending() {
        List<RecordUpdate> signed = pendingUpdates.takeSigned(options.limits().signedWaitingMax()).stream()
                .filter(update -> isShared(update.seen()))
                .toList();
        List<AddressOnlyUpdate> bare = pendingUpdates.takeBare(options.limits().bareWaitingMax()).stream()
                .filter(update -> isShared(update.seen()))
                .toList();
        if (signed.isEmpty() && bare.isEmpty()) {
            return Future.succeededFuture();
        }
        ReplicaBatch replicaBatch = new ReplicaBatch(signed, bare).later(clock.aheadMillis());
        return onWorker("publish updates", "peers are published again with their next announce", () -> {
                    replicaOutbox.publish(replicaBatch);
                    return replicaBatch;
                })
                .mapEmpty();
    }

    /**
     * Updates of peers on loopback are exchanged only between members on loopback: on another machine the address means
     * another peer.
     */
    private boolean isShared(SeenHost host) {
        return isOnLoopback() || !host.isLoopback();
    }

    /**
     * Whether the members communicate over loopback. Rationale: members with other addresses cannot detect that they
     * share a machine.
     */
    private boolean isOnLoopback() {
        return clusterMember.memberListener().isLoopback();
    }

    /** Reads the batches whose notification was lost. A second call completes with the first. */
    private Future<Void> readUnread() {
        if (isStopped) {
            return Future.succeededFuture();
        }
        if (reading.isComplete()) {
            reading = scan();
        }
        return reading;
    }

    private Future<Void> scan() {
        return onWorker("list the batches", RETRIES, clusterMember::batches)
                .onSuccess(meters::batches)
                .compose(counted -> onWorker("list the batches", RETRIES, () -> Keys.of(this::listAndRepair)))
                .compose(this::readUnread)
                .otherwiseEmpty();
    }

    private Future<Void> readUnread(Keys existing) {
        replicaInbox.retain(existing.all());
        return readUnread(Kind.SIGNED, unread(existing.signed()))
                .compose(signed -> readUnread(Kind.BARE, unread(existing.bare())));
    }

    private List<String> unread(List<String> keys) {
        return keys.stream()
                .filter(key -> !replicaOutbox.isOwn(key) && !replicaInbox.hasRead(key))
                .sorted()
                .toList();
    }

    /** Lists all keys in the cluster and writes this member's own missing batches again. */
    private List<String> listAndRepair(Kind kind) {
        List<String> expected = replicaOutbox.expected(kind);
        List<String> keys = clusterMember.keys(kind);
        LinkedHashSet<String> missing = new LinkedHashSet<>(expected);
        keys.forEach(missing::remove);
        replicaOutbox.rewrite(kind, missing);
        return keys;
    }

    private Future<Void> readUnread(Kind kind, List<String> keys) {
        if (keys.isEmpty() || isStopped) {
            return Future.succeededFuture();
        }
        int count = Math.min(BATCHES_PER_READ, keys.size());
        LinkedHashSet<String> some = new LinkedHashSet<>(keys.subList(0, count));
        return onWorker("read batches", RETRIES, () -> clusterMember.read(kind, some))
                .compose(replicaInbox::apply)
                .compose(taken -> readUnread(kind, keys.subList(count, keys.size())));
    }

    /** The keys of all batches in the cluster. */
    private record Keys(List<String> signed, List<String> bare) {
        static Keys of(Function<Kind, List<String>> keysOf) {
            return new Keys(keysOf.apply(Kind.SIGNED), keysOf.apply(Kind.BARE));
        }

        Set<String> all() {
            Set<String> all = new LinkedHashSet<>(signed);
            all.addAll(bare);
            return all;
        }
    }

    private <T> Future<T> onWorker(String action, String consequence, Callable<T> work) {
        return workers.executeBlocking(work, false).onFailure(cause -> {
            if (!isStopped && clusterMember.isRunning()) {
                LOG.warn("could not {} in the cluster; {} reason={}", action, consequence, String.valueOf(cause));
            }
        });
    }

    /** Publishes the remaining updates and leaves the cluster. */
    Future<Void> close() {
        stop();
        return publishing
                .eventually(this::publishPending)
                .eventually(() -> workers.executeBlocking(
                        () -> {
                            clusterMember.close();
                            return clusterMember;
                        },
                        false))
                .eventually(workers::close)
                .otherwiseEmpty();
    }

    /**
     * Transfers events from Hazelcast's threads to the event loop, with a limit on pending batches and notices, and
     * logs members that join and leave.
     */
    private static final class EventLoopRelay implements ClusterListener {
        private final Context loop;
        private final int pendingMax;
        private final AtomicInteger pending = new AtomicInteger();
        private final AtomicInteger pendingNotices = new AtomicInteger();
        private volatile @Nullable Replica target;

        EventLoopRelay(Context loop, int pendingMax) {
            this.loop = loop;
            this.pendingMax = pendingMax;
        }

        /** Starts to forward events to this cluster. Earlier batches are found by the next scan. */
        void forwardTo(Replica cluster) {
            target = cluster;
        }

        @Override
        public void batchAdded(Entry entry) {
            if (pending.get() < pendingMax) {
                pending.incrementAndGet();
                forward(cluster -> cluster.batchAdded(entry), pending::decrementAndGet);
            }
        }

        @Override
        public void noticeArrived(Bytes sealed) {
            if (pendingNotices.get() < pendingMax) {
                pendingNotices.incrementAndGet();
                forward(cluster -> cluster.noticeArrived(sealed), pendingNotices::decrementAndGet);
            }
        }

        @Override
        public void memberJoined(String address, int members) {
            LOG.info("met another tracker at={} members={}", address, members);
            forward(Replica::membersChanged, () -> {});
        }

        @Override
        public void memberLeft(String address, int members) {
            LOG.warn(
                    "lost another tracker at={} members={}; its peers stay listed, and both sides keep answering",
                    address,
                    members);
            forward(Replica::membersChanged, () -> {});
        }

        @Override
        public void partitionHealed(int members) {
            LOG.info("met the others again after a split members={}", members);
            forward(Replica::membersChanged, () -> {});
        }

        @Override
        public void memberEnded() {
            forward(Replica::memberEnded, () -> {});
        }

        private void forward(Consumer<Replica> event, Runnable whenDone) {
            loop.runOnContext(now -> {
                Replica cluster = target;
                if (cluster != null) {
                    event.accept(cluster);
                }
                whenDone.run();
            });
        }
    }
}
