package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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

    private static final Pattern PEER = Pattern.compile("kindling peer(.*) --data (\\S+)(.*)");

    /** The words of a command that name files; it runs in this JVM, whose directory is another. */
    private static final Pattern FILE = Pattern.compile("(?<=--data )\\S+|\\S+(/\\S+|\\.wallet\\b)");

    /** A vote counts as recent for four checkpoints. */
    private static final int LATELY_BLOCKS = 4;

    @TempDir
    private Path directoryPath;

    @AutoClose
    private TestNetwork network;

    private final Map<String, String> placeholders = new LinkedHashMap<>();

    @Test
    void lostDisk() throws Exception {
        foundWithTwoValidators();
        network.peer(2).kill();

        followWithCapsule("Lost disk");

        assertBothVote();
    }

    @Test
    void restoredBackup() throws Exception {
        foundWithTwoValidators();
        execute("kindling backup --data peer-2 backup/me");
        network.peer(1).awaitNewFinalBlock();
        network.peer(1).awaitNewFinalBlock();
        network.peer(2).kill();

        followWithCapsule("Restored backup");

        assertBothVote();
    }

    @Test
    void movedMachine() throws Exception {
        foundWithTwoValidators();
        network.peer(2).kill();
        network.shell("mv peer-2 me");

        followWithCapsule("Moved machine");

        assertBothVote();
    }

    @Test
    void stolenKey() throws Exception {
        network = Networks.validatorsInJvm(2, directoryPath, "--slot 500ms --unstake-delay 1s");
        network.peer(1).awaitNewFinalBlock();
        network.peer(2).kill();
        network.shell("mv peer-2 me");
        execute("kindling peer --data me --validator village/validator-2.wallet");
        // The new key will have more than two thirds of the stake.
        execute("kindling wallet unstake village/validator-1.wallet 980000000 --data me --wait final");
        placeholders.put("UNITS", "50000000");
        placeholders.put("STAKE", "45000000");

        followWithCapsule("Stolen key");

        network.peer(1).awaitNewFinalBlock();
        Patience.until(
                "the new key votes",
                () -> network.peer(ME).status().path("validator").path("votes").asBoolean());
        network.peer(1).awaitNewFinalBlock();
    }

    @Test
    void lostFounder() throws Exception {
        network = Networks.validatorsInJvm(1, directoryPath, "--slot 500ms");
        network.peer(2).start(network.entrance());
        network.peer(2).awaitNewFinalBlock();
        network.peer(1).kill();
        placeholders.put("kindling:…", network.peer(2).capsule());

        follow("Lost founder");

        network.peer(2).awaitNewFinalBlock();
        assertThat(network.peer(2).finality().path("state").asText()).isEqualTo("works");
    }

    /** Copies of a key behave as in a private network, which only adds checks of links. */
    @Test
    void communityNetwork() throws Exception {
        network = Networks.validatorsInJvm(3, directoryPath, "--slot 500ms --profile community");
        appointAnna();
        Files.createSymbolicLink(directoryPath.resolve(ME), directoryPath.resolve("peer-1"));

        replaceValidators("anna");
    }

    /** One network goes through all sections, because starting one takes longer than most of them. */
    @Test
    void privateNetwork() throws Exception {
        network = Networks.validatorsInJvm(3, directoryPath, "--slot 500ms --profile private");
        appointAnna();
        execute("kindling backup --data anna backup/anna");

        network.peer(2).kill();
        execute(INVITE);
        follow("Lost disk");
        awaitVotes(network.key(network.validator(2)), 4);

        network.peer("anna").kill();
        network.shell("rm -r anna");
        follow("Restored data directory");
        awaitVotes(keyOf("anna"), 4);

        network.peer("anna").kill();
        follow("Moved data directory");
        awaitVotes(keyOf("usb/anna"), 4);

        replaceValidators("usb/anna");
    }

    private void appointAnna() throws Exception {
        network.peer(1).awaitNewFinalBlock();
        execute(INVITE + " --role validator");
        execute("kindling peer --join kindling:… --data anna");
        awaitVotes(keyOf("anna"), 4);
    }

    /** @param anna data directory of the appointed validator */
    private void replaceValidators(String anna) throws Exception {
        placeholders.put("KEY", keyOf(anna));
        List<ManualStep> replacement = commands("Stolen node key");
        execute(replacement.subList(0, replacement.size() - 1));
        awaitVotes(keyOf("anna-2"), 5);
        execute(replacement.get(replacement.size() - 1));
        Patience.until(
                "the old peer may stop",
                () -> network.peer(anna)
                        .status()
                        .path("exit")
                        .path("state")
                        .asText()
                        .equals("done"));
        network.peer(anna).kill();

        placeholders.put("KEY", keyOf("anna-2"));
        network.peer("anna-2").kill();
        follow("Lost node key");
        awaitVotes(keyOf("anna-3"), 4);

        placeholders.put("KEY", keyOf("anna-3"));
        network.peer("anna-3").kill();
        follow("Gone for good");
        execute("kindling peer --data anna-3");
        Patience.until(
                "the removed peer knows it",
                () -> network.peer("anna-3").status().path("membership").has("refusal"));
        follow("Removed member");
        Patience.until("the peer is a member again", () -> {
            JsonNode membership = network.peer("anna-3").status().path("membership");
            return !membership.has("refusal")
                    && membership.path("role").asText().equals("member");
        });

        network.peer(1).awaitNewFinalBlock();
        assertThat(network.story()).doesNotContain("guilty-validator", "finality-conflict");
    }

    private String keyOf(String data) throws IOException {
        return network.peer(data).status().path("membership").path("key").asText();
    }

    /** Waits until the first peer counts so many validators, and has a vote that this one has signed from now on. */
    private void awaitVotes(String key, int validators) throws IOException {
        long laterHeight = network.peer(1).height() + LATELY_BLOCKS;
        Patience.until(key + " votes as one of " + validators, () -> {
            JsonNode finality = network.peer(1).finality();
            return finality.path("final").path("height").asLong() >= laterHeight
                    && finality.path("validatorCount").asInt() == validators
                    && finality.path("validators").findParents("validator").stream()
                            .anyMatch(one -> one.path("validator").asText().equals(key)
                                    && one.path("votedLately").asBoolean());
        });
    }

    private void foundWithTwoValidators() throws Exception {
        network = Networks.validatorsInJvm(2, directoryPath, "--slot 500ms");
        network.peer(1).awaitNewFinalBlock();
    }

    private void assertBothVote() throws Exception {
        network.peer(1).awaitNewFinalBlock();
        assertThat(network.peer(1).finality().path("validatorCount").asInt()).isEqualTo(2);
        assertThat(network.story()).doesNotContain("guilty-validator", "finality-conflict");
    }

    private void followWithCapsule(String section) throws Exception {
        placeholders.put("kindling:…", network.peer(1).capsule());
        follow(section);
    }

    /** Executes the commands of this section. */
    private void follow(String section) throws Exception {
        List<ManualStep> commands = commands(section);
        assertThat(commands).as("commands of section %s", section).isNotEmpty();
        execute(commands);
    }

    private void execute(List<ManualStep> commands) throws Exception {
        for (ManualStep command : commands) {
            execute(command);
        }
    }

    private static List<ManualStep> commands(String section) throws IOException {
        List<String> lines = Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.endsWith("# " + section))
                .skip(1)
                .takeWhile(line -> !line.startsWith("##"))
                .toList();
        return ManualStep.read(lines, List.of());
    }

    private void execute(String command) throws Exception {
        execute(new ManualStep(command, List.of(), 0, 0));
    }

    private void execute(ManualStep step) throws Exception {
        // In one pass, because a capsule can contain the letters of a placeholder.
        String line = Pattern.compile("kindling:…|[A-Z]+")
                .matcher(step.command().replaceAll(" +", " "))
                .replaceAll(word -> Matcher.quoteReplacement(placeholders.getOrDefault(word.group(), word.group())));
        Matcher peer = PEER.matcher(line);
        if (peer.matches()) {
            restart(network.peer(peer.group(2)), peer.group(1) + peer.group(3));
        } else if (line.startsWith("kindling ")) {
            CommandOutput output = CommandOutput.onceCaughtUp(() -> network.run(
                    FILE.matcher(line.substring("kindling ".length())).replaceAll("~/$0")));
            String said = output.text();
            step.assertPrinted(output.out() + output.err());
            if (line.startsWith("kindling wallet new")) {
                placeholders.put("ADDRESS", said);
            } else if (line.startsWith("kindling invite create")) {
                placeholders.put("kindling:…", said);
            }
        } else {
            network.shell(line);
        }
    }

    private static void restart(TestPeer peer, String options) throws Exception {
        peer.kill();
        peer.serve(options);
    }
}
