package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.books.Clubs;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.protocol.internal.Wait;
import org.kindling.tracker.Patience;

/**
 * Validators and followers run as real processes under steady payments, while they are killed, all at once or one at a
 * time, restored from backups, and one has a full disk. After each fault all peers must agree on a new final block that
 * includes all acknowledged payments, and neither memory nor start time may grow with the chain. Meanwhile a
 * {@link SteadyClub} uses the services.
 *
 * <p>{@code -Dkindling.endurance.minutes} sets the duration, 60 by default. Memory, size of the data directory and
 * start time are written to {@code target/endurance.csv} and, as a chart, to {@code target/endurance.svg}. Only root
 * may mount the small disk; for other users no disk is full.
 */
@Tag("processes")
@Tag("long")
final class EnduranceIT {
    private static final int VALIDATORS = 4;
    private static final int FOLLOWERS = 2;
    private static final int PEERS = VALIDATORS + FOLLOWERS;
    /** The last follower has a small disk of its own. */
    private static final int SMALL_DISK = PEERS;

    private static final int NEWCOMER = PEERS + 1;

    private static final String RULES =
            "--profile community --unit EUR --decimals 2 --slot 500ms --dev-accounts " + PEERS;

    private static final Duration DURATION = Duration.ofMinutes(Integer.getInteger("kindling.endurance.minutes", 60));
    private static final int PAUSE_SECONDS_MAX = 15;

    private enum Fault {
        ONE_KILLED,
        ALL_KILLED,
        RESTORED,
        DISK_FULL
    }

    @TempDir
    private Path directory;

    private final SplittableRandom random = new SplittableRandom(17);
    private final boolean isRoot = System.getProperty("user.name").equals("root");
    private final Growth growth = new Growth(ClassArchive.JAR.resolveSibling("endurance"));

    @BeforeEach
    void mount() throws Exception {
        if (isRoot) {
            String disk = Files.createDirectory(smallDisk()).toString();
            run("mount", "-t", "tmpfs", "-o", "size=512m,mode=0700", "tmpfs", disk);
        }
    }

    @AfterEach
    void unmount() throws Exception {
        if (isRoot) {
            run("umount", "--lazy", smallDisk().toString());
        }
    }

    @Test
    void noAcknowledgedPaymentIsLostAndMemoryAndStartTimeStayConstant() throws Exception {
        try (TestNetwork network = Networks.validators(VALIDATORS, directory, RULES);
                TestNetwork partner = Clubs.found(Files.createDirectory(directory.resolve("partner")), "--idle 1h")) {
            for (int number = VALIDATORS + 1; number <= PEERS; number++) {
                // The default reserve would leave the small disk without files.
                network.peer(number).spawnAsNew("--file-reserve 64MiB --remember");
            }
            admitPayers(network);
            try (SteadyClub club = new SteadyClub(network, PEERS, partner);
                    SteadyPayments payments = new SteadyPayments(network, PEERS)) {
                agree(network, payments);
                backUp(network);
                long end = System.nanoTime() + DURATION.toNanos();
                int faults = 0;
                while (System.nanoTime() < end || faults < Fault.values().length) {
                    cause(Fault.values()[faults % Fault.values().length], network, payments);
                    faults++;
                    agree(network, payments);
                    growth.measure(network, 1 + random.nextInt(PEERS));
                    club.assertRunning();
                }
                club.finish();
                System.out.println(faults + " faults, " + payments.count() + " payments");
                assertThat(payments.count()).as("acknowledged payments").isPositive();
                long height = network.peer(1).height();
                network.peer(NEWCOMER).spawnAsNew();
                Patience.until(
                        "block " + height + " is final at the newcomer",
                        () -> network.peer(NEWCOMER).finalHeight() >= height);
                all().forEach(payments::pause);
                agree(network, payments);
                for (TestPeer peer : network.running()) {
                    club.tookEffectOnceAt(peer);
                }
                payments.areInTheLedgerOnce(NEWCOMER);
            }
            assertThat(network.peer(1).finality().path("validatorCount").asInt())
                    .as("validators that were not slashed")
                    .isEqualTo(VALIDATORS);
        }
        growth.assertNone();
    }

    private static void admitPayers(TestNetwork network) throws IOException {
        network.agreeOnNewFinalBlock();
        for (int account = 0; account < PEERS; account++) {
            String key = DevKeys.key(network.spec().name(), account).publicKey().hex();
            CommandOutput.onceCaughtUp(() -> network.peer(1).admin("member promote %s --role member", key))
                    .ok();
        }
    }

    private void cause(Fault fault, TestNetwork network, SteadyPayments payments) throws Exception {
        int number = 1 + random.nextInt(PEERS - 1);
        System.out.println(fault + (fault == Fault.ONE_KILLED || fault == Fault.RESTORED ? " " + number : ""));
        pass();
        switch (fault) {
            case ONE_KILLED -> {
                network.peer(number).kill();
                pass();
                network.peer(number).spawnAsNew();
            }
            case ALL_KILLED -> {
                network.running().forEach(TestPeer::kill);
                Networks.spawnTogether(network, all());
            }
            case RESTORED -> restore(number, network, payments);
            case DISK_FULL -> {
                if (isRoot) {
                    Path ballast = smallDisk().resolve("ballast");
                    fill(ballast);
                    pass();
                    Files.delete(ballast);
                }
            }
        }
    }

    /**
     * Replaces the disk of a peer by a backup from an earlier fault, once all payments that it has acknowledged are on
     * other disks, too.
     */
    private void restore(int number, TestNetwork network, SteadyPayments payments) throws Exception {
        payments.pause(number);
        payments.areFinalAt(1 + number % PEERS);
        network.peer(number).kill();
        network.peer(number).restoreDisk();
        network.peer(number).spawnAsNew();
        network.peer(number).awaitNewFinalBlock();
        payments.resume(number);
        backUp(network);
    }

    private static void backUp(TestNetwork network) throws Exception {
        for (int number : all()) {
            if (number != SMALL_DISK) {
                network.peer(number).copyDisk();
            }
        }
    }

    /** All peers have the same new final block, and one of them has all acknowledged payments. */
    private void agree(TestNetwork network, SteadyPayments payments) throws Exception {
        network.agreeOnNewFinalBlock();
        payments.areFinalAt(1 + random.nextInt(PEERS));
    }

    private static List<Integer> all() {
        return IntStream.rangeClosed(1, PEERS).boxed().toList();
    }

    /** Lets the network run for up to {@link #PAUSE_SECONDS_MAX}. */
    private void pass() throws Exception {
        Wait.pause(Duration.ofSeconds(1 + random.nextInt(PAUSE_SECONDS_MAX)));
    }

    // ------------------------------------------------------------------ small disk

    private Path smallDisk() {
        return directory.resolve("peer-" + SMALL_DISK);
    }

    private static void fill(Path ballast) throws IOException {
        try (OutputStream out = Files.newOutputStream(ballast)) {
            byte[] page = new byte[4_096];
            while (true) {
                out.write(page);
            }
        } catch (IOException full) {
            assertThat(full).hasMessageContaining("No space left on device");
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).inheritIO().start();
        assertThat(process.waitFor()).as(String.join(" ", command)).isZero();
    }
}
