package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** Validators that fail. One that resumes its votes is a process, and gets {@code kill -9}. */
@Tag("processes")
final class ValidatorsIT {
    @TempDir
    private Path directoryPath;

    @Test
    void killedValidatorResumesWithoutDoubleVotes() throws Exception {
        try (TestNetwork network = Networks.validatorsInJvm(4, directoryPath, "--slot 500ms", 2)) {
            network.peer(1).awaitNewFinalBlock();
            network.killTracker();

            network.peer(2).kill();
            network.peer(1).awaitNewFinalBlock();
            network.peer(2).spawn();
            network.peer(3).kill();
            network.peer(1).awaitNewFinalBlock();
            network.peer(2).awaitNewFinalBlock();

            assertThat(network.story()).doesNotContain("guilty-validator", "twin-validator");
        }
    }

    @Test
    void validatorWithoutStakeLearnsWhenItMayStop() throws Exception {
        try (TestNetwork network = Networks.validatorsInJvm(2, directoryPath, "--slot 500ms")) {
            network.peer(1).awaitNewFinalBlock();

            network.play("""
                    peer-1$ wallet unstake ~/village/validator-1.wallet all --wait final
                    err: keep its peer online for about 4 s,
                    err: its peer may stop
                    peer-1$ status
                    out: validator has left
                    out: its peer may stop
                    """);
            network.peer(1).kill();

            network.peer(2).awaitNewFinalBlock();
            network.peer(2).stop();
            network.peer(1).start(network.entrance());
            assertThat(network.peer(1).status().has("exit"))
                    .as("alone, it cannot know whether it has a stake again")
                    .isFalse();
            network.peer(2).start(network.entrance());
            network.peer(1).await("it has compared its ledger", status -> status.has("exit"));
        }
    }

    /** In both situations, blocks that it cannot get may have appointed it again. */
    @Test
    void formerValidatorIsNotToldToStopBesideAnOutdatedPeerOrWithASlowClock() throws Exception {
        try (TestNetwork club = Networks.withOneValidator(directoryPath, "--profile private")) {
            TestPeer former = joinedValidator(club);
            club.me().admin("member promote ben --role member --wait final").ok();
            former.await("it may stop", ValidatorsIT::mayStop);
            former.stop();
            Instant left = Instant.now();
            club.me().stop();
            club.peer("cleo").await("it has lost the validator", ValidatorsIT::missesAValidator);

            former.start();
            former.await("it misses the validator", status -> {
                assertThat(mayStop(status)).as("beside an outdated peer").isFalse();
                return status.path("links").asInt() > 0 && missesAValidator(status);
            });
            club.startFounder();
            former.await("it has reached the validator", ValidatorsIT::mayStop);
            former.stop();
            club.peer("cleo").stop();

            former.launch(ShiftedClock.ahead(Duration.between(Instant.now(), left)), "")
                    .ready();
            former.await("it sees the validator, but takes none of its new blocks", status -> {
                assertThat(mayStop(status)).as("with a slow clock").isFalse();
                return status.at("/finality/margin/running").asInt() == 1
                        && status.at("/sync/caughtUp").asBoolean();
            });
        }
    }

    /** The member that refuses it may have missed its readmission. */
    @Test
    void removedValidatorIsNotToldToStopOnTheWordOfAFollower() throws Exception {
        try (TestNetwork club = Networks.withOneValidator(directoryPath, "--profile private")) {
            TestPeer former = joinedValidator(club);
            club.me().admin("member revoke ben --wait final").ok();
            former.await("it may stop", ValidatorsIT::mayStop);
            former.stop();
            club.me().stop();

            former.start();

            former.await("it is refused", status -> status.path("membership").has("refusal"));
            assertThat(mayStop(former.status())).isFalse();
        }
    }

    /** The second validator {@code ben}, linked to the founder and to the follower {@code cleo}. */
    private static TestPeer joinedValidator(TestNetwork club) throws IOException {
        TestPeer ben = club.join("ben", "validator");
        club.join("cleo");
        ben.await(
                "it votes, and has both links",
                status -> status.at("/validator/share").asDouble() > 0
                        && status.path("links").asInt() == 2);
        ben.awaitNewFinalBlock();
        return ben;
    }

    private static boolean missesAValidator(JsonNode status) {
        return !status.at("/finality/margin/missing").isEmpty();
    }

    private static boolean mayStop(JsonNode status) {
        return status.at("/exit/state").asText().equals("done");
    }

    /** Long slots, because a copy that has no link within two slots cannot detect the original. */
    @Test
    void copyOfAKeyVotesOnlyAfterTakeOver() throws Exception {
        try (TestNetwork network = Networks.validatorsInJvm(1, directoryPath, "--slot 3s")) {
            network.peer(1).awaitNewFinalBlock();
            network.shell("cp -a " + network.validator(1) + " " + network.validator(2));

            network.peer(2).serve(network.entrance());
            Patience.until("the copy has heard the other", () -> network.story().contains("--take-over"));
            network.peer(1).awaitNewFinalBlock();
            network.peer(1).kill();
            network.peer(2).kill();
            network.peer(2).serve("--take-over");

            network.peer(2).awaitNewFinalBlock();
        }
    }

    @Test
    void operatorsRecoverANetworkThatLostMostValidators() throws Exception {

        try (TestNetwork network =
                Networks.validatorsInJvm(5, directoryPath, "--slot 500ms --when-stalled operators")) {
            network.peer(1).awaitNewFinalBlock();
            assertThat(network.peer(1)
                            .run("network go-on --operator ~/village/operator-1.wallet")
                            .err())
                    .contains("the network is not stalled");
            for (int number = 3; number <= 5; number++) {
                network.peer(number).kill();
            }
            // A busy machine may have stalled earlier, while the killed validators still voted.
            Patience.until("finality has stalled, and exactly the two others vote", () -> {
                JsonNode finality = network.peer(1).finality();
                return finality.path("state").asText().equals("stalled")
                        && voters(finality)
                                .equals(Set.of(network.key(network.validator(1)), network.key(network.validator(2))));
            });

            network.play("""
                    peer-1$ network go-on --operator ~/village/operator-1.wallet --save ~/lost.json
                    err: without 3 validators, 60 % of the stake
                    err: nothing was sent yet
                    peer-2$ network go-on --operator ~/village/operator-2.wallet ~/lost.json --wait final
                    """);

            network.peer(1).awaitNewFinalBlock();
            assertThat(network.peer(2).finality().path("validatorCount").asInt())
                    .isEqualTo(2);
        }
    }

    private static Set<String> voters(JsonNode finality) {
        return finality.path("validators").findParents("validator").stream()
                .filter(validator -> validator.path("votedLately").asBoolean())
                .map(validator -> validator.path("validator").asText())
                .collect(Collectors.toSet());
    }

    @Test
    @Tag("long")
    void mostBlocksAreFinalWithinTwoSlots() throws Exception {
        double slotMillis = 2_000;
        try (TestNetwork network = Networks.validators(4, directoryPath, "--slot 2s")) {
            network.peer(4).awaitNewFinalBlock();
            Map<Long, Long> acceptedNanos = new HashMap<>();
            List<Double> slots = new ArrayList<>();
            network.peer(4).api().listen(fact -> {
                long now = System.nanoTime();
                long height = fact.path("fields").path("height").asLong();
                if (fact.path("verb").asText().equals("accepted-block")) {
                    acceptedNanos.putIfAbsent(height, now);
                } else if (fact.path("verb").asText().equals("finalised")) {
                    acceptedNanos.entrySet().removeIf(block -> {
                        boolean isFinal = block.getKey() <= height;
                        return isFinal && slots.add((now - block.getValue()) / 1e6 / slotMillis);
                    });
                }
                return slots.size() >= 100;
            });

            slots.subList(100, slots.size()).clear();
            Collections.sort(slots);
            System.out.printf(
                    "slots until final: median %.2f, p95 %.2f, most %.2f%n",
                    slots.get(49), slots.get(94), slots.get(99));
            assertThat(slots.get(94)).isLessThanOrEqualTo(2);
        }
    }

    @Test
    @Tag("long")
    void blocksContinueWithoutFinalityWhileMostValidatorsAreAbsent() throws Exception {
        try (TestNetwork network = Networks.validators(10, directoryPath, "--slot 1s")) {
            network.peer(1).awaitNewFinalBlock();
            network.killTracker();

            for (int number = 3; number <= 10; number++) {
                network.peer(number).kill();
            }
            network.peer(1).awaitStall();
            long height = network.peer(1).height();
            Patience.until("blocks continue", () -> network.peer(1).height() >= height + 5);
            assertThat(network.peer(1).read("/v1/head").path("status").asText()).isEqualTo("available");

            for (int number = 3; number <= 10; number++) {
                network.peer(number).spawn();
            }
            network.peer(1).awaitNewFinalBlock();
            network.peer(10).awaitNewFinalBlock();
            assertThat(network.peer(1).finality().path("state").asText()).isEqualTo("works");
            assertThat(network.story()).doesNotContain("guilty-validator", "twin-validator");
        }
    }

    @Test
    @Tag("long")
    void remainingValidatorsFinaliseBlocksAfterALeak() throws Exception {
        try (TestNetwork network = Networks.validators(5, directoryPath, "--slot 500ms --when-stalled leak")) {
            network.peer(1).awaitNewFinalBlock();
            for (int number = 2; number <= 5; number++) {
                network.peer(number).kill();
            }

            network.peer(1).awaitStall();
            network.peer(1).awaitNewFinalBlock();

            assertThat(network.peer(1).finality().path("state").asText()).isEqualTo("works");
        }
    }
}
