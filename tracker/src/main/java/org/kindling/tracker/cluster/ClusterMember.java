package org.kindling.tracker.cluster;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.instance.BuildInfoProvider;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.EntryMergedListener;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.topic.ITopic;
import com.hazelcast.topic.Message;
import com.hazelcast.topic.MessageListener;
import java.io.IOException;
import java.net.BindException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.internal.Wait;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member of the cluster: the parts of Hazelcast that are used.
 *
 * <p>Only this class and {@link MemberConfig} depend on Hazelcast; a tracker without a cluster loads neither.
 * Thread-safe. Methods marked as blocking wait for other members, at most ten seconds.
 */
final class ClusterMember {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMember.class);
    private static final int ATTEMPTS = 3;
    private static final Duration REBALANCING_MAX = Duration.ofSeconds(5);

    private final MemberListener memberListener;
    private final HazelcastInstance instance;
    /** Kept because, unlike the instance, it still answers after the shutdown. */
    private final com.hazelcast.cluster.Cluster cluster;

    private final IMap<String, byte[]> signed;
    private final IMap<String, byte[]> bare;
    private final ITopic<Object> notices;

    private ClusterMember(MemberListener memberListener, HazelcastInstance instance) {
        this.memberListener = memberListener;
        this.instance = instance;
        this.cluster = instance.getCluster();
        this.signed = instance.getMap(MemberConfig.SIGNED_MAP);
        this.bare = instance.getMap(MemberConfig.BARE_MAP);
        this.notices = instance.getTopic(MemberConfig.NOTICE_TOPIC);
    }

    /** Selects one of the two maps, which keep their entries for different times. */
    enum Kind {
        SIGNED,
        BARE
    }

    /** A sealed batch and its key. */
    record Entry(String key, Bytes sealed) {}

    /**
     * Connects to the other members, or starts a new cluster if there are none; blocks for some seconds.
     *
     * <p>Tries again if the member cannot be used. Rationale: when several members start at the same time, one may wait
     * in vain for another that is still joining.
     *
     * <p>Sets the logging type as a system property of the process. Rationale: Hazelcast logs before it has read its
     * configuration.
     */
    static ClusterMember join(ClusterOptions options, MemberListener memberListener, ClusterListener clusterListener)
            throws IOException {
        System.setProperty(ClusterProperty.LOGGING_TYPE.getName(), MemberConfig.LOGGING);
        for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
            try {
                return of(start(options, memberListener, clusterListener), memberListener, clusterListener);
            } catch (UnusableMember unusable) {
                LOG.info("joins the cluster again: {}", unusable.getMessage());
            }
        }
        return of(start(options, memberListener, clusterListener), memberListener, clusterListener);
    }

    /**
     * Joins at the first free address of this machine among the members. Rationale for choosing again: another tracker
     * that starts at the same moment may have found the same one free.
     */
    static ClusterMember join(ClusterOptions options, ClusterListener clusterListener) throws IOException {
        for (int attempt = 0; attempt < options.members().size(); attempt++) {
            try {
                return join(options, MemberListener.of(options), clusterListener);
            } catch (AddressTaken taken) {
                LOG.debug("chooses another address: {}", taken.getMessage());
            }
        }
        return join(options, MemberListener.of(options), clusterListener);
    }

    private static HazelcastInstance start(
            ClusterOptions options, MemberListener memberListener, ClusterListener clusterListener) throws IOException {
        Config config = MemberConfig.of(options, memberListener);
        config.addListenerConfig(new ListenerConfig(new MembershipForwarder(clusterListener)));
        try {
            return Hazelcast.newHazelcastInstance(config);
        } catch (IllegalStateException refused) {
            throw new IOException(
                    "the cluster did not accept the member at " + memberListener + " (" + refused.getMessage()
                            + "); all members need the same minor version of Hazelcast, and this one has "
                            + BuildInfoProvider.getBuildInfo().getVersion()
                            + ": run the same version of Kindling on all machines",
                    refused);
        } catch (HazelcastException failed) {
            if (failed.getCause() instanceof BindException) {
                throw new AddressTaken(memberListener);
            }
            throw new IOException(
                    "cannot start a cluster member at " + memberListener + " (" + failed.getMessage() + ")", failed);
        }
    }

    /** Wraps a running Hazelcast instance, and terminates it if it is not usable. */
    static ClusterMember of(HazelcastInstance instance, MemberListener memberListener, ClusterListener clusterListener)
            throws IOException {
        try {
            ClusterMember clusterMember = new ClusterMember(memberListener, instance);
            instance.getLifecycleService().addLifecycleListener(new StateForwarder(clusterMember, clusterListener));
            clusterMember.signed.addEntryListener(new BatchForwarder(clusterListener), true);
            clusterMember.bare.addEntryListener(new BatchForwarder(clusterListener), true);
            clusterMember.notices.addMessageListener(new NoticeForwarder(clusterListener));
            return clusterMember;
        } catch (HazelcastException | IllegalStateException unusable) {
            instance.getLifecycleService().terminate();
            throw new UnusableMember(
                    "the member of the cluster at " + memberListener + " ended at once (" + unusable.getMessage() + ")",
                    unusable);
        }
    }

    /** Has no cause. Rationale: callers take a {@link BindException} for one of the tracker's own port. */
    static final class AddressTaken extends IOException {
        private static final long serialVersionUID = 1L;

        AddressTaken(MemberListener address) {
            super(address + " is taken by another program; choose another port for the cluster");
        }
    }

    /** The member started, but ended or received no answers from the others. */
    private static final class UnusableMember extends IOException {
        private static final long serialVersionUID = 1L;

        UnusableMember(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** The address where this member accepts connections of the others. */
    MemberListener memberListener() {
        return memberListener;
    }

    /** Looks for other members at these addresses from now on. */
    void seek(List<MemberListener> members) {
        MemberConfig.seek(instance.getConfig(), members);
    }

    /** Stores a batch for a limited time. Completes when the batch has a backup, or fails. */
    CompletionStage<Void> put(Kind kind, String key, Bytes sealed, long millis) {
        try {
            return map(kind).setAsync(key, sealed.toArray(), Math.max(1, millis), TimeUnit.MILLISECONDS);
        } catch (HazelcastException | IllegalStateException busy) {
            return CompletableFuture.failedStage(busy);
        }
    }

    /** Sends a notice to the other members; may block. Completes when it is on its way, or fails. */
    CompletionStage<Void> publish(Bytes sealed) {
        return notices.publishAsync(sealed.toArray());
    }

    /** Removes a batch of this member. If that fails, the batch expires. */
    CompletionStage<Void> remove(Kind kind, String key) {
        try {
            return map(kind).removeAsync(key).thenAccept(taken -> {});
        } catch (HazelcastException | IllegalStateException busy) {
            return CompletableFuture.failedStage(busy);
        }
    }

    /**
     * Waits until no data moves between members, for a few seconds at most; blocks.
     *
     * <p>Rationale: while a new member receives its share, {@link #keys} may miss some keys.
     */
    void awaitRebalancing() {
        Wait wait = Wait.upTo(REBALANCING_MAX);
        while (isRunning() && !instance.getPartitionService().isClusterSafe()) {
            if (!wait.again()) {
                return;
            }
        }
    }

    /** All keys in the map; blocks. */
    List<String> keys(Kind kind) {
        List<String> keys = new ArrayList<>();
        for (Object key : (Set<?>) map(kind).keySet()) {
            if (EntryKey.isValid(key)) {
                keys.add((String) key);
            }
        }
        return keys;
    }

    /**
     * The entries with these keys; blocks. Types are erased, so an entry written by an attacker may hold any
     * serialisable type.
     */
    List<Entry> read(Kind kind, Set<String> keys) {
        List<Entry> found = new ArrayList<>();
        for (Map.Entry<?, ?> entry : ((Map<?, ?>) map(kind).getAll(keys)).entrySet()) {
            if (entry.getKey() instanceof String key && entry.getValue() instanceof byte[] sealed) {
                found.add(new Entry(key, Bytes.wrap(sealed)));
            }
        }
        return found;
    }

    /** The number of batches in the cluster; blocks. */
    int batches() {
        return signed.size() + bare.size();
    }

    /** The cluster time: approximately the clock of the oldest member. */
    long clusterMillis() {
        return cluster.getClusterTime();
    }

    /** The number of members, this one included. */
    int members() {
        return cluster.getMembers().size();
    }

    /** Whether this member is still in the cluster. Once false, it stays false. */
    boolean isRunning() {
        return instance.getLifecycleService().isRunning();
    }

    /** Leaves the cluster; blocks for a few seconds at most. */
    void close() {
        instance.shutdown();
    }

    private IMap<String, byte[]> map(Kind kind) {
        return kind == Kind.SIGNED ? signed : bare;
    }

    private record BatchForwarder(ClusterListener clusterListener)
            implements EntryAddedListener<String, byte[]>, EntryMergedListener<String, byte[]> {
        @Override
        public void entryAdded(EntryEvent<String, byte[]> event) {
            forward(event);
        }

        @Override
        public void entryMerged(EntryEvent<String, byte[]> event) {
            forward(event);
        }

        private void forward(EntryEvent<?, ?> event) {
            if (event.getKey() instanceof String key
                    && EntryKey.isValid(key)
                    && event.getValue() instanceof byte[] sealed) {
                clusterListener.batchAdded(new Entry(key, Bytes.wrap(sealed)));
            }
        }
    }

    private record NoticeForwarder(ClusterListener clusterListener) implements MessageListener<Object> {
        @Override
        public void onMessage(Message<Object> message) {
            Member sender = message.getPublishingMember();
            if ((sender == null || !sender.localMember())
                    && message.getMessageObject() instanceof byte[] sealed
                    && sealed.length <= NoticeExchange.SEALED_BYTES_MAX) {
                clusterListener.noticeArrived(Bytes.wrap(sealed));
            }
        }
    }

    private static final class MembershipForwarder extends MembershipAdapter {
        private final ClusterListener clusterListener;

        MembershipForwarder(ClusterListener clusterListener) {
            this.clusterListener = clusterListener;
        }

        @Override
        public void memberAdded(MembershipEvent event) {
            if (!event.getMember().localMember()) {
                clusterListener.memberJoined(address(event), event.getMembers().size());
            }
        }

        @Override
        public void memberRemoved(MembershipEvent event) {
            clusterListener.memberLeft(address(event), event.getMembers().size());
        }

        private static String address(MembershipEvent event) {
            return event.getMember().getAddress().getHost() + ":"
                    + event.getMember().getAddress().getPort();
        }
    }

    /** Forwards the state changes of this member: merged after a partition, or shut down. */
    private record StateForwarder(ClusterMember clusterMember, ClusterListener clusterListener)
            implements LifecycleListener {
        @Override
        public void stateChanged(LifecycleEvent event) {
            if (event.getState() == LifecycleState.MERGED) {
                clusterListener.partitionHealed(clusterMember.members());
            } else if (event.getState() == LifecycleState.SHUTDOWN) {
                clusterListener.memberEnded();
            }
        }
    }
}
