package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.ledger.Address;
import org.kindling.tracker.Patience;

/** Every command of {@code docs/tutorials.md}, each on its own simulated machine. */
@Tag("interop")
final class TutorialsInteropIT {
    private static final Set<String> SERVICES = Set.of("peer", "tracker", "host", "init", "join", "up");
    private static final Pattern INVITATION = Pattern.compile("kindling:[A-Za-z0-9_-]+");

    @TempDir
    private Path directory;

    private final List<Kindling> running = new ArrayList<>();
    private String invitation = "";

    @AfterEach
    void stop() {
        running.forEach(Kindling::close);
    }

    private void follow(Tutorial tutorial, NetworkNamespaces machines) throws Exception {
        follow(tutorial, machines::on, UnaryOperator.identity());
    }

    /**
     * @param on the command prefix of each machine
     * @param adapted replaces the addresses in a word by those of the machines
     */
    private void follow(Tutorial tutorial, IntFunction<List<String>> on, UnaryOperator<String> adapted)
            throws Exception {
        for (int machine = 0; machine < tutorial.machines().size(); machine++) {
            Files.createDirectories(home(machine));
            Files.writeString(home(machine).resolve("homework.txt"), "2 + 2 = 4");
            Files.writeString(home(machine).resolve("minutes.pdf"), "The fee stays the same.");
        }
        for (Tutorial.Step step : tutorial.steps()) {
            follow(
                    new Tutorial.Step(
                            step.machine(), step.words().stream().map(adapted).toList(), step.output()),
                    on.apply(step.machine()));
        }
    }

    private void follow(Tutorial.Step step, List<String> machine) throws Exception {
        List<String> words = new ArrayList<>(step.words());
        words.replaceAll(word -> word.equals("kindling:…") ? invitation : word);
        boolean isService = SERVICES.contains(words.get(0));
        if (isService && step.output().isEmpty()) {
            words.add("--json");
        }
        Kindling command = Kindling.start(machine, home(step.machine()), words.toArray(String[]::new));
        if (isService) {
            running.add(command);
            if (!step.output().isEmpty()) {
                Patience.until(
                        "it prints " + step.output(),
                        () -> step.missingIn(command.screen()).isEmpty());
                return;
            }
            JsonNode started = command.ready();
            if (words.get(0).equals("join")) {
                // A reader does not type the next command in the instant in which the peer begins to catch up.
                String ready = started.required("api").asText() + "/readyz";
                Patience.until(
                        "the new peer is ready", () -> !Curl.get(machine, ready).isMissingNode());
            }
            return;
        }
        Kindling.Said said = command.end();
        assertThat(said.exitCode())
                .as(said.line() + ": " + said.out() + said.err())
                .isZero();
        assertThat(step.missingIn(command.screen())).as("%s", said).isEmpty();
        Matcher printed = INVITATION.matcher(said.out());
        if (printed.find()) {
            invitation = printed.group();
        }
    }

    private Path home(int machine) {
        return directory.resolve("machine-" + machine);
    }

    private String ask(NetworkNamespaces machines, int machine, String... words) throws Exception {
        Kindling.Said said =
                Kindling.start(machines.on(machine), home(machine), words).end();
        assertThat(said.exitCode()).as(said.line() + ": " + said.err()).isZero();
        return said.out();
    }

    /** Counts validators too, but no administrators. */
    private void awaitMembers(NetworkNamespaces machines, int machine, int count) throws Exception {
        await(
                machines,
                machine,
                "/v1/members",
                answer -> answer.path("members").findValuesAsText("role").stream()
                                .filter(role -> role.matches("member|validator"))
                                .count()
                        == count);
    }

    private JsonNode await(NetworkNamespaces machines, int machine, String route, Predicate<JsonNode> condition)
            throws Exception {
        return Curl.await(machines.on(machine), defaultDirectory(machine), route, condition);
    }

    @Test
    void aClubAtHomeContinuesWithoutItsHost() throws Exception {
        Tutorial tutorial = Tutorial.read("A club at home");
        assertThat(tutorial.machines()).hasSize(4);
        try (Homes internet = new Homes(directory)) {
            List<Homes.Machine> machines = new ArrayList<>(List.of(internet.host()));
            for (int i = 0; i < 3; i++) {
                machines.add(internet.home(Homes.Router.SILENT).machine());
            }
            Homes.Machine server = machines.get(0);
            follow(
                    tutorial,
                    machine -> machines.get(machine).on(),
                    word -> word.replace("203.0.113.10", server.address()));
            for (int i = 0; i < machines.size(); i++) {
                Curl.await(
                        machines.get(i).on(),
                        defaultDirectory(i),
                        "/v1/status",
                        status -> status.path("links").asInt() == 3);
            }

            running.get(running.size() - 1).kill();
            Kindling.Said sent = Kindling.start(
                            machines.get(3).on(),
                            home(3),
                            "wallet send my.wallet --notarize homework.txt --wait final".split(" ", -1))
                    .end();

            assertThat(sent.exitCode()).as(sent.err()).isZero();
            for (int i = 1; i < machines.size(); i++) {
                Curl.awaitFinal(
                        machines.get(i).on(), defaultDirectory(i), sent.out().strip());
            }
            stop();
        }
    }

    private Path defaultDirectory(int machine) {
        return home(machine).resolve("kindling/peer");
    }

    @Test
    void twentyPeersAndANewcomerNeedNoTracker() throws Exception {
        try (NetworkNamespaces machines = NetworkNamespaces.lan(1)) {
            follow(Tutorial.read("A tracker and twenty peers, then without the tracker"), machines);

            awaitBalance(machines.on(0), home(0).resolve("newcomer"), home(0).resolve("anna.wallet"), 14);
            assertThat(ask(machines, 0, "status", "--data", "net/peer-20")).contains("rests up to 1h");
            stop();
        }
    }

    @Test
    void threeMachinesContinueWithoutTheirTracker() throws Exception {
        Tutorial tutorial = Tutorial.read("The same on three machines");
        try (NetworkNamespaces machines = NetworkNamespaces.internet(
                tutorial.machines().stream().map(List::of).toList())) {
            follow(tutorial, machines);

            awaitBalance(machines.on(2), defaultDirectory(2), home(1).resolve("anna.wallet"), 25);
            stop();
        }
    }

    private static void awaitBalance(List<String> on, Path data, Path wallet, long units) throws Exception {
        String address = Address.of(WalletFile.publicKey(wallet)).text("kd");
        Curl.await(
                on,
                data,
                "/v1/accounts/" + address,
                account -> account.path("balance").asLong() == units);
    }

    @Test
    void aClassroomWithoutInternet() throws Exception {
        Tutorial tutorial = Tutorial.read("A classroom without internet");
        assertThat(tutorial.machines()).hasSize(3);
        try (NetworkNamespaces machines = NetworkNamespaces.lan(3)) {
            follow(tutorial, machines);

            awaitMembers(machines, 2, 4);
            stop();
        }
    }

    @Test
    void aClubContinuesWithoutItsServer() throws Exception {
        Tutorial tutorial = Tutorial.read("A club with one rented server");
        assertThat(tutorial.machines()).hasSize(4);
        try (NetworkNamespaces machines = NetworkNamespaces.internet(
                tutorial.machines().stream().map(List::of).toList())) {
            follow(tutorial, machines);
            awaitMembers(machines, 3, 5);
            await(
                    machines,
                    3,
                    "/v1/finality",
                    finality -> finality.path("validatorCount").asInt() == 4);
            Patience.until("their votes count", () -> ask(machines, 3, "status").contains("with 25 % of the votes"));
            // Until the block that appoints them is final, the server's vote is still needed.
            long appointed =
                    await(machines, 3, "/v1/head", any -> true).path("height").asLong();
            // A network at rest has made all transactions final, but not its last, empty blocks.
            await(
                    machines,
                    3,
                    "/v1/status",
                    status -> status.at("/finality/final/height").asLong() >= appointed
                            || status.path("rules").has("restsUntil"));
            running.get(0).kill();
            running.get(1).kill();

            CommandOutput.by("wallet", "new", home(1).resolve("my.wallet").toString())
                    .ok();
            String id = ask(machines, 1, "wallet", "send", "my.wallet", "--notarize", "homework.txt", "--wait", "final")
                    .strip();

            for (int machine = 1; machine < 4; machine++) {
                Curl.awaitFinal(machines.on(machine), defaultDirectory(machine), id);
            }
            stop();
        }
    }

    @Test
    void aCompanyWithThreeSites() throws Exception {
        Tutorial tutorial = Tutorial.read("A company with three sites behind routers");
        assertThat(tutorial.machines()).hasSize(3);
        try (NetworkNamespaces machines = NetworkNamespaces.internet(
                tutorial.machines().stream().map(List::of).toList())) {
            machines.split(List.of(1), List.of(2));
            follow(tutorial, machines);

            awaitMembers(machines, 2, 4);
            stop();
        }
    }
}
