package org.kindling.tracker.cluster;

import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.cluster.ClusterMeters.Refused;
import org.kindling.tracker.cluster.ReplicaBatchCodec.ReplicaBatch;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.lease.RecordUpdate;
import org.kindling.tracker.directory.service.Directory;
import org.kindling.tracker.directory.swarm.AddressOnlyUpdate;

/**
 * Applies the batches of other members, each once. Seals and signatures are checked on a worker thread, the rest is
 * done by the directory.
 *
 * <p>Records that are already listed are not verified again. Rationale: that is nearly all of them, since a peer
 * announces the same record for half an hour.
 *
 * <p>Used by the directory's event loop.
 */
final class ReplicaInbox {
    private final Directory directory;
    private final WorkerExecutor workers;
    private final SharedSecret secret;
    private final ClusterMeters meters;
    private final ClusterClock clock;
    private final boolean isOnLoopback;
    private final SignatureRule rule = SignatureRule.best();
    private final Set<String> seen;
    private Future<Void> last = Future.succeededFuture();
    private int waiting;

    /**
     * @param seenMax how many read batches are remembered: as many as can exist, since otherwise every scan would read
     *     all of them again
     * @param isOnLoopback whether the members communicate over loopback, so that loopback addresses mean the same peer
     *     to all of them
     */
    ReplicaInbox(
            Directory directory,
            WorkerExecutor workers,
            SharedSecret secret,
            ClusterMeters meters,
            ClusterClock clock,
            int seenMax,
            boolean isOnLoopback) {
        this.directory = directory;
        this.workers = workers;
        this.secret = secret;
        this.meters = meters;
        this.clock = clock;
        this.seen = BoundedMap.set(seenMax);
        this.isOnLoopback = isOnLoopback;
    }

    /** The number of batches that wait to be read. */
    int waiting() {
        return waiting;
    }

    boolean hasRead(String key) {
        return seen.contains(key);
    }

    /**
     * Forgets the keys of batches that no longer exist. A batch that is delivered late is then read once more, without
     * effect.
     */
    void retain(Set<String> existing) {
        seen.retainAll(existing);
    }

    /** Completes when all batches are applied, invalid ones skipped. */
    Future<Void> apply(List<ClusterMember.Entry> entries) {
        List<ClusterMember.Entry> fresh =
                entries.stream().filter(entry -> seen.add(entry.key())).toList();
        waiting += fresh.size();
        last = last.compose(before -> read(fresh))
                .onFailure(unread -> fresh.forEach(entry -> seen.remove(entry.key())))
                .otherwiseEmpty()
                .onComplete(done -> waiting -= fresh.size());
        return last;
    }

    private Future<Void> read(List<ClusterMember.Entry> entries) {
        return workers.executeBlocking(() -> decode(entries), false)
                .compose(batch -> forged(batch).onSuccess(forged -> applyVerified(batch, forged)))
                .mapEmpty();
    }

    private ReplicaBatch decode(List<ClusterMember.Entry> entries) {
        List<RecordUpdate> signed = new ArrayList<>();
        List<AddressOnlyUpdate> bare = new ArrayList<>();
        for (ClusterMember.Entry entry : entries) {
            Optional<byte[]> content = secret.open(entry.key(), entry.sealed().toArray());
            if (content.isEmpty()) {
                meters.refused(Refused.UNSEALED);
                continue;
            }
            try {
                ReplicaBatch replicaBatch = ReplicaBatchCodec.decode(content.get());
                replicaBatch.signed().stream()
                        .filter(one -> isRelevant(one.seen()))
                        .forEach(signed::add);
                replicaBatch.bare().stream()
                        .filter(one -> isRelevant(one.seen()))
                        .forEach(bare::add);
            } catch (MalformedException unreadable) {
                meters.refused(Refused.UNREADABLE);
            }
        }
        signed.sort(Comparator.comparingLong(RecordUpdate::atMillis));
        bare.sort(Comparator.comparingLong(AddressOnlyUpdate::atMillis));
        return new ReplicaBatch(signed, bare).later(-clock.aheadMillis());
    }

    private boolean isRelevant(SeenHost host) {
        return isOnLoopback || !host.isLoopback();
    }

    /** The records whose signatures are invalid. */
    private Future<Set<PeerRecord>> forged(ReplicaBatch batch) {
        List<PeerRecord> unknown = batch.signed().stream()
                .map(RecordUpdate::record)
                .filter(record -> !directory.lists(record))
                .distinct()
                .toList();
        if (unknown.isEmpty()) {
            return Future.succeededFuture(Set.of());
        }
        return workers.executeBlocking(
                () -> new LinkedHashSet<>(unknown.stream()
                        .filter(record -> !record.isTrulySigned(rule))
                        .toList()),
                false);
    }

    private void applyVerified(ReplicaBatch batch, Set<PeerRecord> forged) {
        long nowMillis = clock.millis();
        int applied = 0;
        for (RecordUpdate update : batch.signed()) {
            if (forged.contains(update.record())) {
                meters.refused(Refused.FORGED);
            } else if (directory.apply(update, nowMillis)) {
                applied++;
            }
        }
        for (AddressOnlyUpdate update : batch.bare()) {
            applied += directory.apply(update, nowMillis) ? 1 : 0;
        }
        meters.applied(applied);
    }
}
