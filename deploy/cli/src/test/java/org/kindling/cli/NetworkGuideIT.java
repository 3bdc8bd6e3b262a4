package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** The guide to the network shows what its commands print. */
@Tag("processes")
final class NetworkGuideIT {
    private static final String ADMIN = " --admin-key club/founder.wallet";
    private static final int READ_TIMEOUT_MILLIS = 100_000;

    @TempDir
    private Path directory;

    @AutoClose
    private Manual manual;

    @BeforeEach
    void open() {
        manual = new Manual(directory);
    }

    @Test
    void aComparison() throws Exception {
        manual.play("show.md", "In simulation");
    }

    @Test
    void aFleetIsFounded() throws Exception {
        manual.play("fleet.md");
    }

    @Test
    void anUpgradeAndThenTheLossOfAnAdministratorsKey() throws Exception {
        manual.run("init club --unit EUR --rules 3");
        manual.play("rules.md", "Upgrading a network");
        manual.play("members.md", "Several administrators");
    }

    @Test
    void theRecordsOfASeed() throws Exception {
        manual.run("network create village --idle 1h --out village");
        manual.run("peer --network village");
        manual.play("seeds.md");
    }

    @Test
    void theTasksOfOperatorsAndProgrammers() throws Exception {
        String anna = foundWithAnna();
        String refund = InJvm.run(
                        directory,
                        Tutorial.words("kindling wallet send club/founder.wallet --to Anna=25.50"
                                        + " --reference \"Refund 17\" --wait final --data me")
                                .toArray(String[]::new))
                .out()
                .strip();
        manual.run("wallet send anna.wallet --to club=10 --wait final --data me");

        manual.replace("wallet history", "wallet history --data me")
                .replace("wallet balance", "wallet balance --data me");
        manual.play("tutorials.md", "A club with phones");
        requestsOfTheApi(anna, refund);
        manual.play("once.md", "Payment ids");
        manual.play("topics.md");
        manual.play("configuration.md");
        manual.inProcess("tracker --data")
                .replace("0.0.0.0:7070", "127.0.0.1:" + FreePort.take())
                .play("tracker.md");
        manual.replace("--data /var/lib/kindling/peer", "--data me").replace("/var/backups/kindling", "the-backup");
        manual.play("operate.md");
    }

    @Test
    void aStallLeadsToAConflictWhenBothSidesExclude() throws Exception {
        foundWithAnna();
        manual.run("wallet send club/founder.wallet --to Anna=100 --wait final --data me");
        String founder = get("me", "finality").at("/validators/0/validator").asText();
        manual.run("invite create --name Ben --role validator --data me" + ADMIN);
        manual.run("join kindling:… --data ben");
        for (String peer : List.of("me", "ben")) {
            await(peer, finality -> finality.path("validatorCount").asInt() == 2 && rests(finality));
        }

        manual.stop("--data ben");
        manual.play("monitoring.md");
        stall("me", 20);
        manual.play("validators.md", "Getting out of a stall");
        await("me", NetworkGuideIT::rests);

        manual.stop("--data me");
        manual.run("peer --data ben");
        stall("ben", 5);
        manual.run("network recover --exclude " + founder + " --wait final --data ben" + ADMIN);
        await("ben", NetworkGuideIT::rests);
        manual.play("conflicts.md");
    }

    /** Returns Anna's address. */
    private String foundWithAnna() throws Exception {
        manual.run("init club --unit EUR --data me");
        String anna = InJvm.run(directory, "wallet", "new", "anna.wallet").out().strip();
        manual.run("invite create --name Anna --data me" + ADMIN);
        manual.run("wallet join anna.wallet kindling:… --wait final --data me");
        return anna;
    }

    private void stall(String peer, int amount) throws Exception {
        manual.run("wallet send anna.wallet --to club=" + amount + " --data " + peer);
        await(
                peer,
                finality -> finality.path("state").asText().equals("stalled")
                        && finality.path("votedLately").asDouble() > 0);
    }

    private static boolean rests(JsonNode finality) {
        return finality.path("words").asText().contains("rests");
    }

    private void await(String peer, Predicate<JsonNode> finality) throws IOException {
        Patience.until("the finality of " + peer + " changes", () -> finality.test(get(peer, "finality")));
    }

    private JsonNode get(String peer, String route) throws IOException {
        return new Kindling.Said(route, 0, read(peer, "/v1/" + route), "").json();
    }

    private void requestsOfTheApi(String anna, String refund) throws IOException {
        List<ManualStep> steps = ManualStep.read(Files.readAllLines(Path.of("../../docs/api.md")), List.of());
        assertThat(steps).isNotEmpty();
        for (ManualStep step : steps) {
            String path = step.command()
                    .replaceAll(".*\\$API|\"", "")
                    .replace("$ANNA", anna)
                    .replace("$ID", refund);
            String answer = read("me", path);
            assertThat(step.missingIn(answer)).as("%s answers %s", path, answer).isEmpty();
        }
    }

    /** A whole answer, or a stream up to its first transaction. */
    private String read(String peer, String path) throws IOException {
        String api =
                Files.readString(directory.resolve(peer).resolve("api.url")).strip();
        URLConnection request = URI.create(api + path).toURL().openConnection(Proxy.NO_PROXY);
        request.setReadTimeout(READ_TIMEOUT_MILLIS);
        StringBuilder answer = new StringBuilder();
        try (var lines = new BufferedReader(new InputStreamReader(request.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                answer.append(line).append('\n');
                if (line.startsWith("data:") && line.contains("movements")) {
                    break;
                }
            }
        }
        return answer.toString();
    }
}
