package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.client.wallet.WalletFile;
import org.kindling.tracker.Patience;

/**
 * Runs the commands of docs/validators.md. Of two equal validators both must vote before a block is final, so new
 * final blocks show that the recovered one votes.
 */
@Tag("processes")
final class RecoveryPageIT {
    private static final Path PAGE = Path.of("../../docs/validators.md");
    private static final String ME = "me";
    private static final String INVITE = "kindling invite create --data peer-1 --admin-key village/founder.wallet";

    /** A vote counts as recent for four checkpoints. */
    private static final int LATELY_BLOCKS = 4;

    @TempDir
    private Path directoryPath;

    /** Peers started by commands of the page, by data directory. */
    private final Map<String, Kindling> peers = new LinkedHashMap<>();

    private final Map<String, String> placeholders = new LinkedHashMap<>();

    @AfterEach
    void stopPeers() {
        peers.values().forEach(Kindling::close);
    }

    @Test
    void lostDisk() throws Exception {
        try (ValidatorCluster cluster = cluster()) {
            cluster.kill(2);

            follow("Lost disk", cluster);

            assertBothVote(cluster);
        }
    }

    @Test
    void restoredBackup() throws Exception {
        try (ValidatorCluster cluster = cluster()) {
            execute("kindling backup --data peer-2 backup/me");
            cluster.makesNewBlocksFinal(1);
            cluster.makesNewBlocksFinal(1);
            cluster.kill(2);

            follow("Restored backup", cluster);

            assertBothVote(cluster);
        }
    }

    @Test
    void movedMachine() throws Exception {
        try (ValidatorCluster cluster = cluster()) {
            cluster.kill(2);
            shell("mv peer-2 me");

            follow("Moved machine", cluster);

            assertBothVote(cluster);
        }
    }

    @Test
    void stolenKey() throws Exception {
        try (ValidatorCluster cluster =
                ValidatorCluster.of(2, directoryPath, "--slot", "1s", "--unstake-delay", "1s")) {
            cluster.makesNewBlocksFinal(1);
            cluster.kill(2);
            shell("mv peer-2 me");
            execute("kindling peer --data me --validator village/validator-2.wallet");
            // The new key will have more than two thirds of the stake.
            execute("kindling wallet unstake village/validator-1.wallet 980000000 --data me --wait final");
            placeholders.put("UNITS", "50000000");
            placeholders.put("STAKE", "45000000");

            follow("Stolen key", cluster);

            cluster.makesNewBlocksFinal(1);
            Patience.until(
                    "the new key votes",
                    () -> Kindling.api(directoryPath.resolve(ME))
                            .read("/v1/status")
                            .path("validator")
                            .path("votes")
                            .asBoolean());
            cluster.makesNewBlocksFinal(1);
        }
    }

    @Test
    void lostFounder() throws Exception {
        try (ValidatorCluster cluster = ValidatorCluster.of(1, directoryPath, "--slot", "1s")) {
            cluster.follow(2);
            cluster.makesNewBlocksFinal(2);
            cluster.kill(1);
            placeholders.put("kindling:…", capsule(cluster, 2));

            follow("Lost founder");

            cluster.makesNewBlocksFinal(2);
            assertThat(cluster.finality(2).path("state").asText()).isEqualTo("works");
        }
    }

    /** Copies of a key behave as in a private network, which only adds checks of links. */
    @Test
    void communityNetwork() throws Exception {
        try (ValidatorCluster cluster =
                ValidatorCluster.of(3, directoryPath, "--slot", "500ms", "--profile", "community")) {
            appointAnna(cluster);
            Files.createSymbolicLink(directoryPath.resolve(ME), directoryPath.resolve("peer-1"));

            replaceValidators(cluster, "anna");
        }
    }

    /** One network goes through all sections, because starting one takes longer than most of them. */
    @Test
    void privateNetwork() throws Exception {
        try (ValidatorCluster cluster =
                ValidatorCluster.of(3, directoryPath, "--slot", "500ms", "--profile", "private")) {
            appointAnna(cluster);
            execute("kindling backup --data anna backup/anna");

            cluster.kill(2);
            execute(INVITE);
            follow("Lost disk");
            awaitVotes(
                    cluster,
                    WalletFile.publicKey(directoryPath.resolve("village/validator-2.wallet"))
                            .hex(),
                    4);

            peers.remove("anna").kill();
            shell("rm -r anna");
            follow("Restored data directory");
            awaitVotes(cluster, keyOf("anna"), 4);

            peers.remove("anna").kill();
            follow("Moved data directory");
            awaitVotes(cluster, keyOf("usb/anna"), 4);

            replaceValidators(cluster, "usb/anna");
        }
    }

    private void appointAnna(ValidatorCluster cluster) throws Exception {
        cluster.makesNewBlocksFinal(1);
        execute(INVITE + " --role validator");
        execute("kindling peer --join kindling:… --data anna");
        awaitVotes(cluster, keyOf("anna"), 4);
    }

    /** @param anna data directory of the appointed validator */
    private void replaceValidators(ValidatorCluster cluster, String anna) throws Exception {
        placeholders.put("KEY", keyOf(anna));
        List<String> replacement = commands("Stolen node key");
        execute(replacement.subList(0, replacement.size() - 1));
        awaitVotes(cluster, keyOf("anna-2"), 5);
        execute(replacement.get(replacement.size() - 1));
        Patience.until(
                "the old peer may stop",
                () -> status(anna).path("exit").path("state").asText().equals("done"));
        peers.remove(anna).kill();

        placeholders.put("KEY", keyOf("anna-2"));
        peers.remove("anna-2").kill();
        follow("Lost node key");
        awaitVotes(cluster, keyOf("anna-3"), 4);

        placeholders.put("KEY", keyOf("anna-3"));
        peers.remove("anna-3").kill();
        follow("Gone for good");
        execute("kindling peer --data anna-3");
        Patience.until(
                "the removed peer knows it",
                () -> status("anna-3").path("membership").has("refusal"));
        follow("Removed member");
        Patience.until("the peer is a member again", () -> {
            JsonNode membership = status("anna-3").path("membership");
            return !membership.has("refusal")
                    && membership.path("role").asText().equals("member");
        });

        cluster.makesNewBlocksFinal(1);
        assertThat(cluster.story()).doesNotContain("guilty-validator", "finality-conflict");
    }

    private JsonNode status(String data) throws IOException {
        return Kindling.api(directoryPath.resolve(data)).read("/v1/status");
    }

    private String keyOf(String data) throws IOException {
        return status(data).path("membership").path("key").asText();
    }

    /** Waits until the first peer counts so many validators, and has a vote that this one has signed from now on. */
    private static void awaitVotes(ValidatorCluster cluster, String key, int validators) throws IOException {
        long laterHeight = cluster.height(1) + LATELY_BLOCKS;
        Patience.until(key + " votes as one of " + validators, () -> {
            JsonNode finality = cluster.finality(1);
            return finality.path("final").path("height").asLong() >= laterHeight
                    && finality.path("validatorCount").asInt() == validators
                    && finality.path("validators").findParents("validator").stream()
                            .anyMatch(one -> one.path("validator").asText().equals(key)
                                    && one.path("votedLately").asBoolean());
        });
    }

    private ValidatorCluster cluster() throws Exception {
        ValidatorCluster cluster = ValidatorCluster.of(2, directoryPath, "--slot", "1s");
        cluster.makesNewBlocksFinal(1);
        return cluster;
    }

    private void assertBothVote(ValidatorCluster cluster) throws Exception {
        cluster.makesNewBlocksFinal(1);
        assertThat(cluster.finality(1).path("validatorCount").asInt()).isEqualTo(2);
        assertThat(cluster.story()).doesNotContain("guilty-validator", "finality-conflict");
    }

    private static String capsule(ValidatorCluster cluster, int number) throws IOException {
        return cluster.api(number).read("/v1/capsule").path("capsule").asText();
    }

    private void follow(String section, ValidatorCluster cluster) throws Exception {
        placeholders.put("kindling:…", capsule(cluster, 1));
        follow(section);
    }

    /** Executes the commands of this section. */
    private void follow(String section) throws Exception {
        List<String> commands = commands(section);
        assertThat(commands).as("commands of section %s", section).isNotEmpty();
        execute(commands);
    }

    private void execute(List<String> commands) throws Exception {
        for (String command : commands) {
            execute(command);
        }
    }

    private static List<String> commands(String section) throws IOException {
        List<String> commands = new ArrayList<>();
        boolean isInSection = false;
        boolean isCode = false;
        for (String line : Files.readAllLines(PAGE)) {
            if (line.startsWith("##")) {
                isInSection = line.endsWith("# " + section);
            } else if (line.startsWith("```")) {
                isCode = line.equals("```sh");
            } else if (isInSection && isCode) {
                commands.add(line);
            }
        }
        return commands;
    }

    private void execute(String command) throws Exception {
        String line = command;
        for (Map.Entry<String, String> placeholder : placeholders.entrySet()) {
            line = line.replace(placeholder.getKey(), placeholder.getValue());
        }
        List<String> words = List.of(line.split(" +"));
        if (!words.get(0).equals("kindling")) {
            shell(line);
        } else if (words.get(1).equals("peer")) {
            run(words);
        } else {
            Kindling.Said said =
                    Kindling.run(directoryPath, words.subList(1, words.size()).toArray(String[]::new));
            assertThat(said.exitCode()).as("%s: %s", line, said.err()).isZero();
            if (line.startsWith("kindling wallet new")) {
                placeholders.put("ADDRESS", said.out().strip());
            } else if (line.startsWith("kindling invite create")) {
                placeholders.put("kindling:…", said.out().strip());
            }
        }
    }

    /** Starts a peer; an earlier one with the same data directory is stopped. */
    private void run(List<String> words) throws Exception {
        String data = words.get(words.indexOf("--data") + 1);
        Kindling before = peers.remove(data);
        if (before != null) {
            before.interrupt();
        }
        List<String> options = new ArrayList<>(words.subList(1, words.size()));
        options.add("--json");
        Kindling peer = Kindling.start(directoryPath, options.toArray(String[]::new));
        peers.put(data, peer);
        peer.ready();
    }

    private void shell(String line) throws Exception {
        Process process = new ProcessBuilder("bash", "-c", line)
                .directory(directoryPath.toFile())
                .inheritIO()
                .start();
        assertThat(process.waitFor()).as(line).isZero();
    }
}
