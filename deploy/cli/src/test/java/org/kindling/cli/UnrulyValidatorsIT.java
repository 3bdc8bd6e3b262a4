package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.lab.fault.FalseValidator.Vice;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.tracker.Patience;

/** Validators on separate machines, some of which violate the protocol or have a wrong clock. */
@Tag("processes")
@Tag("long")
final class UnrulyValidatorsIT {
    private static final List<Integer> HONEST = List.of(1, 2, 3, 4, 5);
    private static final Duration SLOT = Duration.ofMillis(500);
    private static final int BLOCKS_TO_PROOF_MAX = 3;
    private static final int BLOCKS_COUNTED = 40;
    private static final Pattern GUILTY = Pattern.compile("guilty-validator validator=\\w+ first=(\\d+)");
    private static final Pattern PENALISED = Pattern.compile("penalised-peer node=(\\w+)");

    @TempDir
    private Path directory;

    private final List<Kindling> liars = new ArrayList<>();

    @AfterEach
    void killLiars() {
        liars.forEach(Kindling::kill);
    }

    @Test
    void doubleVoterLosesItsStakeAndFaultyValidatorsDoNotStopTheNetwork() throws Exception {
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(7);
                TestNetwork network =
                        Networks.validators(namespaces, 7, directory, "--slot " + SLOT.toMillis() + "ms")) {
            network.peer(1).awaitNewFinalBlock();
            Kindling doubleVoter = turnFalse(network, 6, Vice.TWO_VOTES);
            Kindling inventor = turnFalse(network, 7, Vice.INVENTED_STATES);

            Patience.until(
                    "the double voter has lost its stake",
                    () -> network.peer(1).finality().path("validatorCount").asInt() == 6);
            Patience.until(
                    "an invented state was refused", () -> network.story().contains("fault=block-state-root"));
            for (int number : HONEST) {
                network.peer(number).awaitNewFinalBlock();
            }

            assertThat(blocksToProof(network)).isBetween(1, BLOCKS_TO_PROOF_MAX);
            assertThat(network.peer(1)
                            .run("wallet balance ~/village/validator-6.wallet")
                            .ok()
                            .err())
                    .contains("only half can be withdrawn");
            assertThat(network.story()).doesNotContain("conflict");
            List<String> penalised = PENALISED
                    .matcher(network.story())
                    .results()
                    .map(found -> found.group(1))
                    .toList();
            for (int number : HONEST) {
                String node = network.peer(number).status().path("node").asText();
                assertThat(penalised).noneMatch(node::startsWith);
            }
            String faults = doubleVoter.interrupt().err() + inventor.interrupt().err();
            assertThat(faults).contains("lie-height", "lie-vote", "lie-twin", "lie-withheld", "lie-state");
        }
    }

    @Test
    @Tag("interop")
    void validatorWithAWrongClockStopsVotingUntilTheClockIsRight() throws Exception {
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(6);
                TestNetwork network = Networks.validators(namespaces, 6, directory, "--slot 1s")) {
            network.peer(6).awaitNewFinalBlock();
            network.peer(6).kill();

            network.peer(6).launch(ShiftedClock.ahead(Duration.ofHours(1)), "").ready();
            Patience.until("its clock is off", () -> network.story().contains("clock-off"));
            network.peer(1).awaitNewFinalBlock();
            Patience.until("it does not vote", () -> votedLately(network) < 1);
            network.peer(6).kill();
            network.peer(6).spawn();

            Patience.until("all validators vote", () -> votedLately(network) == 1);
            network.peer(6).awaitNewFinalBlock();
            assertThat(network.story())
                    .doesNotContain("conflict", "guilty-validator", "penalised-peer", "signed-ahead");
        }
    }

    /** To both, the votes that the follower has stored look as if they were cast now. */
    @Test
    @Tag("interop")
    void restoredValidatorKeepsItsStakeBesideAFollowerWithTheSameSlowClock() throws Exception {
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(3);
                TestNetwork network = Networks.validators(namespaces, 2, directory, "--slot 1s")) {
            TestPeer restored = network.peer(2);
            TestPeer follower = network.peer(3);
            follower.spawnAsNew();
            follower.awaitNewFinalBlock();
            String record = network.validator(2) + ".peer";
            network.shell("cp " + record + " saved.peer");
            restored.run("backup ~/saved").ok();
            Instant saved = Instant.now();
            long first = follower.finalHeight();
            Patience.until("the backup is old", () -> follower.finalHeight() >= first + BLOCKS_COUNTED / 4);
            long stored = follower.finalHeight();
            follower.kill();
            Patience.until("the follower is stale", () -> restored.finalHeight() >= stored + BLOCKS_COUNTED / 4);
            network.running().forEach(TestPeer::kill);
            restored.loseDisk();
            network.shell("cp -a saved " + restored.directory() + " && cp saved.peer " + record);

            List<String> slow = ShiftedClock.ahead(Duration.between(Instant.now(), saved));
            follower.launch(slow, "").ready();
            restored.launch(slow, "").ready();
            Patience.until("it has the stored blocks", () -> restored.height() >= stored);
            Patience.until("no further votes come", () -> restored.story().contains("finality-stalled"));
            assertThat(restored.story()).doesNotContain("signing-history-complete");
            network.running().forEach(TestPeer::kill);
            restored.spawn();
            network.peer(1).spawn();

            restored.awaitNewFinalBlock();
            assertThat(network.peer(1).finality().path("validatorCount").asInt())
                    .isEqualTo(2);
            assertThat(network.story()).doesNotContain("conflict", "guilty-validator", "twin-validator");
        }
    }

    @Test
    @Tag("interop")
    void clockDifferencesOfHalfASlotLoseNoBlock() throws Exception {
        List<Double> slotsAhead = List.of(-0.5, -0.3, -0.1, 0.1, 0.3, 0.5);
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(6);
                TestNetwork network = Networks.validators(namespaces, 6, directory, "--slot 1s")) {
            network.peer(6).awaitNewFinalBlock();
            for (int number = 1; number <= 6; number++) {
                network.peer(number).kill();
                network.peer(number)
                        .launch(
                                ShiftedClock.ahead(Duration.ofMillis(Math.round(1_000 * slotsAhead.get(number - 1)))),
                                "")
                        .ready();
            }
            for (int number = 1; number <= 6; number++) {
                network.peer(number).awaitNewFinalBlock();
            }
            long from = network.peer(1).height();
            Patience.until("blocks continue", () -> network.peer(1).height() >= from + BLOCKS_COUNTED);

            Duration passed = Duration.between(time(network, from), time(network, from + BLOCKS_COUNTED));
            assertThat(Math.round(passed.toMillis() / 1e3)).as("slots").isEqualTo(BLOCKS_COUNTED);
            Patience.until("all validators vote", () -> votedLately(network) == 1);
            Patience.until("all of them are final", () -> network.peer(1).finalHeight() >= from + BLOCKS_COUNTED);
            String last = network.peer(1).block(from + BLOCKS_COUNTED);
            for (int number = 2; number <= 6; number++) {
                network.peer(number).awaitNewFinalBlock();
                assertThat(network.peer(number).block(from + BLOCKS_COUNTED)).isEqualTo(last);
            }
            assertThat(network.story()).doesNotContain("conflict", "guilty-validator", "penalised-peer");
        }
    }

    /**
     * Four of five validators are killed. Three of them return with a chain for the slots they missed, made in an
     * instant.
     */
    @Test
    void backdatedChainRevertsNoFinalBlock() throws Exception {
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(5);
                TestNetwork network = Networks.validators(namespaces, 5, directory, "--slot 500ms")) {
            network.peer(1).awaitNewFinalBlock();
            for (int number = 2; number <= 5; number++) {
                network.peer(number).kill();
            }
            Instant death = Instant.now();
            long last = network.peer(1).finalHeight();
            Patience.until("blocks continue", () -> network.peer(1).height() >= last + BLOCKS_COUNTED);
            List<String> before = blocks(network, last, last + BLOCKS_COUNTED);
            assertThat(network.peer(1).read("/v1/head").path("backing").asDouble())
                    .as("backing of the block")
                    .isLessThan(0.5);

            try (Backdating coalition = new Backdating(death)) {
                for (int number = 2; number <= 4; number++) {
                    TestPeer peer = network.peer(number);
                    coalition.join(
                            peer.directory(), Endpoint.parse(peer.door()), network.keyPair(network.validator(number)));
                }
                coalition.catchUp();
            }
            for (int number = 2; number <= 4; number++) {
                network.peer(number).spawnAsNew();
            }
            network.peer(1).awaitNewFinalBlock();

            List<String> after = blocks(network, last, last + BLOCKS_COUNTED);
            assertThat(after).startsWith(before.get(0)).doesNotContain(before.get(BLOCKS_COUNTED));
            assertThat(network.story()).doesNotContain("guilty-validator", "conflict");
            after.retainAll(before);
            System.out.printf(
                    "taken back: %d of %d blocks above the last final one%n",
                    BLOCKS_COUNTED + 1 - after.size(), BLOCKS_COUNTED);
        }
    }

    /** Kills a validator and starts a {@link FalseVoter} with its key and address, which dials all others. */
    private Kindling turnFalse(TestNetwork network, int number, Vice vice) throws Exception {
        TestPeer peer = network.peer(number);
        peer.kill();
        String others =
                String.join(",", network.running().stream().map(TestPeer::door).toList());
        Kindling liar = Kindling.startOther(
                peer.through(),
                directory,
                FalseVoter.class,
                "village",
                network.validator(number),
                vice.name(),
                peer.door(),
                others);
        liars.add(liar);
        liar.ready();
        return liar;
    }

    private static List<String> blocks(TestNetwork network, long from, long to) throws IOException {
        List<String> ids = new ArrayList<>();
        for (long height = from; height <= to; height++) {
            ids.add(network.peer(1).block(height));
        }
        return ids;
    }

    private static Instant time(TestNetwork network, long height) throws IOException {
        return Instant.parse(
                network.peer(1).read("/v1/blocks/" + height).path("time").asText());
    }

    private static double votedLately(TestNetwork network) throws IOException {
        return network.peer(1).finality().path("votedLately").asDouble();
    }

    /** Number of blocks from the slot of the double vote to the block that proves it. */
    private static int blocksToProof(TestNetwork network) throws IOException {
        MatchResult guilt =
                GUILTY.matcher(network.story()).results().findFirst().orElseThrow();
        Instant genesis = Instant.parse(
                network.peer(1).read("/v1/network").path("genesisTime").asText());
        Instant slotOver = genesis.plus(SLOT.multipliedBy(Long.parseLong(guilt.group(1)) + 1));
        int blocks = 0;
        long height = network.peer(1).height();
        JsonNode block = network.peer(1).read("/v1/blocks/" + height);
        while (!block.has("guilty")) {
            height--;
            block = network.peer(1).read("/v1/blocks/" + height);
        }
        while (!Instant.parse(block.path("time").asText()).isBefore(slotOver)) {
            blocks++;
            height--;
            block = network.peer(1).read("/v1/blocks/" + height);
        }
        return blocks;
    }
}
