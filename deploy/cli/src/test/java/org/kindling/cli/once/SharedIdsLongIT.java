package org.kindling.cli.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.JavaCommand;
import org.kindling.client.wallet.Wallet;

/** Three {@link PayoutJob}s pay the same ids from one account, each through its own peer, and are killed. */
@Tag("long")
final class SharedIdsLongIT {
    private static final int IDS = Integer.getInteger("kindling.once.ids", 10_000);
    private static final int KILLS = Integer.getInteger("kindling.once.kills", 100);

    @TempDir
    private Path directory;

    private final Map<Program, Machine> jobs = new LinkedHashMap<>();

    @AfterEach
    void killJobs() {
        jobs.values().forEach(Machine::close);
    }

    @Test
    void eachIdIsPaidOnceAndAllGetTheSameReceipt() throws Exception {
        try (Cluster cluster = new Cluster(directory, /* hasProcesses= */ false)) {
            cluster.start();
            Path wallet = directory.resolve("payer.wallet");
            String account = cluster.client().address(cluster.admit(wallet));
            String payee = cluster.client().address(Wallet.generate());
            cluster.fund(account, 3L * IDS, "funds");
            cluster.awaitFunds();
            List<Order> orders = IntStream.range(0, IDS)
                    .mapToObj(i -> new Order(Order.Act.TRANSFER, "Payout " + i, 1, "payout-" + i))
                    .toList();
            for (Cluster.Member peer : cluster.members()) {
                Path own = directory.resolve("job-" + jobs.size());
                Program job = new Program(
                        own.toString(), Program.Kind.ASYNC_CLIENT, peer.url(/* isPublic= */ false), payee, orders);
                job.install(wallet, peer.token());
                jobs.put(job, new Machine(own, /* hasProcesses= */ true));
            }
            makeDue(0);

            Checker.together(
                    () -> Checker.inParallel(
                            List.copyOf(jobs.keySet()),
                            job -> jobs.get(job).complete(JavaCommand.of(PayoutJob.class, List.of(job.directory())))),
                    this::killAlongTheWay);
            cluster.awaitIdle(account);
            cluster.awaitFinality();

            List<Judge.Call> calls = new ArrayList<>();
            for (Program job : jobs.keySet()) {
                calls.addAll(job.calls());
            }
            assertThat(calls.size()).as("receipts").isEqualTo(3 * IDS);
            assertThat(new Judge(calls, cluster.ledgerOf(account), List.of()).findings())
                    .isEmpty();
            assertThat(cluster.client().balance(payee)).as("paid units").isEqualTo(IDS);
            assertThat(jobs.values().stream().mapToInt(Machine::kills).sum())
                    .as("kills")
                    .isEqualTo(KILLS);
            System.out.println(IDS + " ids, " + KILLS + " kills, "
                    + cluster.ledgerOf(account).size() + " transactions");
        }
    }

    /** Each kill follows new ids, so that it hits a job at work, on a machine of any speed. */
    private void killAlongTheWay() throws IOException {
        Random random = new Random(1);
        for (int kill = 1; kill <= KILLS; kill++) {
            String due = makeDue((long) IDS * kill / (KILLS + 1));
            Program victim = Scenario.pick(random, List.copyOf(jobs.keySet()));
            Cluster.poll(
                    victim.directory() + " pays up to " + due,
                    () -> Files.readString(victim.file("begun")).equals(due));
            Cluster.pause(random.nextInt(1_500));
            jobs.get(victim).kill();
        }
        makeDue(IDS);
    }

    private String makeDue(long count) throws IOException {
        String due = Long.toString(count);
        Files.move(
                Files.writeString(directory.resolve("draft"), due),
                directory.resolve("due"),
                StandardCopyOption.ATOMIC_MOVE);
        return due;
    }
}
