package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.support.ExitCode;
import org.kindling.tracker.Patience;

/** The commands that manage the links and bans of a peer. */
@Tag("processes")
final class PeersIT {
    @TempDir
    private Path directory;

    private final List<Kindling> running = new ArrayList<>();

    @BeforeEach
    void startMiner() throws Exception {
        InJvm.ask(
                directory,
                "network",
                "create",
                "village",
                "--out",
                "village",
                "--consensus",
                "pow",
                "--interval",
                "1",
                "--json");
        startPeer("me", "--mine", "--advertise", "127.0.0.1:4711").ready();
    }

    @AfterEach
    void stopPeers() {
        running.forEach(Kindling::close);
    }

    @Test
    void addReportsTheResultOfTheFirstDial() throws Exception {
        JsonNode friend = startPeer("friend").ready();
        String endpoint = friend.path("endpoint").asText();

        JsonNode linked = outcome(endpoint);
        JsonNode refused = outcome("127.0.0.1:1");

        assertThat(linked.path("state").asText()).as(linked.toString()).isEqualTo("linked");
        assertThat(linked.path("detail").asText()).contains(friend.path("node").asText());
        assertThat(refused.path("state").asText()).as(refused.toString()).isEqualTo("refused");
        assertThat(refused.path("detail").asText()).startsWith("not linked yet: ");
        assertThat(refused.path("failure").path("reason").asText()).isEqualTo("refused");
    }

    /** Repeats the command until the dial has a result, which may take long on a busy machine. */
    private JsonNode outcome(String endpoint) throws Exception {
        List<JsonNode> outcomes = new ArrayList<>();
        Patience.until("the dial to " + endpoint + " has a result", () -> {
            outcomes.add(InJvm.ask(directory, "peers", "add", endpoint, "--data", "me", "--json"));
            return !outcomes.get(outcomes.size() - 1).path("state").asText().equals("calling");
        });
        return outcomes.get(outcomes.size() - 1);
    }

    @Test
    void unbanFailsForAnUnknownSubject() throws Exception {
        CommandOutput banned = run("peers", "ban", "203.0.113.7");
        CommandOutput unknown = run("peers", "unban", "203.0.113.8");
        CommandOutput lifted = run("peers", "unban", "203.0.113.7");
        CommandOutput again = run("peers", "unban", "203.0.113.7");

        assertThat(List.of(banned, lifted)).extracting(CommandOutput::exitCode).containsOnly(ExitCode.OK.code());
        assertThat(List.of(unknown, again)).allSatisfy(spoken -> {
            assertThat(spoken.exitCode()).isEqualTo(ExitCode.REFUSED.code());
            assertThat(spoken.err()).contains("is not banned", "peers bans");
        });
    }

    @Test
    void recordIsAnchoredOnceUnlessRequestedAgain() throws Exception {
        String founder = directory.resolve("village").resolve("founder.wallet").toString();
        CommandOutput first = run("peers", "anchor", "--wallet", founder);
        assertThat(first.exitCode()).as(first.err()).isZero();
        CommandOutput early = run("peers", "anchor", "--wallet", founder);
        CommandOutput included = run("tx", first.out().strip(), "--wait", "available:1");
        assertThat(included.exitCode()).as(included.err()).isZero();

        CommandOutput second = run("peers", "anchor", "--wallet", founder);
        CommandOutput wanted = run("peers", "anchor", "--wallet", founder, "--again");

        assertThat(List.of(early, second)).extracting(CommandOutput::exitCode).containsOnly(ExitCode.REFUSED.code());
        assertThat(second.err())
                .containsPattern("is already published at height [0-9]+")
                .contains("--renew");
        assertThat(wanted.exitCode()).as(wanted.err()).isZero();
    }

    @Test
    void sendReportsTheBlockAndAMissingBalance() throws Exception {
        String founder = directory.resolve("village").resolve("founder.wallet").toString();
        String purse = directory.resolve("poor.wallet").toString();
        String address = CommandOutput.by("wallet", "new", purse).out().strip();

        CommandOutput paid = run("wallet", "send", founder, "--to", address + "=25", "--wait", "available:1");
        CommandOutput tooMuch = run("wallet", "send", purse, "--to", address + "=26", "--json");

        assertThat(paid.err()).containsPattern("in block [0-9]+, [0-9]+ deep");
        assertThat(tooMuch.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(tooMuch.err()).contains("the wallet has 25 units");
        assertThat(tooMuch.failure().path("reason").asText()).isEqualTo("balance-too-low");
    }

    private CommandOutput run(String... line) {
        List<String> all = new ArrayList<>(List.of(line));
        all.addAll(List.of("--data", directory.resolve("me").toString()));
        return CommandOutput.by(all.toArray(String[]::new));
    }

    private Kindling startPeer(String data, String... more) throws Exception {
        List<String> line = new ArrayList<>(List.of("peer", "--network", "village", "--data", data, "--json"));
        line.addAll(List.of(more));
        Kindling process = InJvm.start(directory, line.toArray(String[]::new));
        running.add(process);
        return process;
    }
}
