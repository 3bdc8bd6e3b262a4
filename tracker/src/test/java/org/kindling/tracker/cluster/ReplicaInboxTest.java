package org.kindling.tracker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.tracker.FutureResult;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.GroupRule;
import org.kindling.tracker.directory.lease.ReplySigner;
import org.kindling.tracker.directory.service.Directory;

final class ReplicaInboxTest {
    private static final ClusterLimits LIMITS = ClusterLimits.standard();

    private final Vertx vertx = Vertx.vertx();
    private final WorkerExecutor workers = vertx.createSharedWorkerExecutor("inbox", 1);
    private final ReplicaInbox replicaInbox = new ReplicaInbox(
            new Directory(
                    DirectoryLimits.standard(),
                    GroupRule.byNetwork(),
                    new SplittableRandom(1),
                    new ReplySigner(KeyPair.fromSeed(Hash.sha256(new byte[0]).bytes()), 0)),
            workers,
            new SharedSecret(Bytes.EMPTY),
            new ClusterMeters(new SimpleMeterRegistry()),
            new ClusterClock(InstantSource.system(), System::currentTimeMillis),
            LIMITS.batchesMax(),
            true);

    @AfterEach
    void close() {
        FutureResult.now(vertx.close());
    }

    @Test
    void remembersAsManyBatchesAsAllMembersKeep() {
        int batches = ClusterOptions.MEMBERS_MAX * (LIMITS.signedBatchesMax() + LIMITS.bareBatchesMax());

        FutureResult.now(replicaInbox.apply(entries(batches)));

        assertThat(replicaInbox.hasRead(key(0))).isTrue();
        assertThat(replicaInbox.hasRead(key(batches - 1))).isTrue();
    }

    @Test
    void forgetsBatchesThatNoLongerExist() {
        FutureResult.now(replicaInbox.apply(entries(3)));

        replicaInbox.retain(new LinkedHashSet<>(Set.of(key(1), key(7))));

        assertThat(replicaInbox.hasRead(key(0))).isFalse();
        assertThat(replicaInbox.hasRead(key(1))).isTrue();
        assertThat(replicaInbox.hasRead(key(7))).isFalse();
    }

    private static List<ClusterMember.Entry> entries(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new ClusterMember.Entry(key(number), Bytes.EMPTY))
                .toList();
    }

    private static String key(int number) {
        return new EntryKey(1, number).text();
    }
}
