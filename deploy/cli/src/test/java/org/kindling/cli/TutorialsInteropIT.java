package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** Every command of {@code docs/tutorials.md}, each on its own simulated machine. */
@Tag("interop")
final class TutorialsInteropIT {
    private static final Set<String> SERVICES = Set.of("peer", "tracker");
    private static final Pattern INVITATION = Pattern.compile("kindling:[A-Za-z0-9_-]+");

    @TempDir
    private Path directory;

    private final List<Kindling> running = new ArrayList<>();
    private String invitation = "";

    @AfterEach
    void stop() {
        running.forEach(Kindling::close);
    }

    private NetworkNamespaces follow(Tutorial tutorial, NetworkNamespaces machines) throws Exception {
        for (int machine = 0; machine < tutorial.machines().size(); machine++) {
            Files.createDirectories(home(machine));
            Files.writeString(home(machine).resolve("homework.txt"), "2 + 2 = 4");
        }
        for (Tutorial.Step step : tutorial.steps()) {
            follow(step, machines);
        }
        return machines;
    }

    private void follow(Tutorial.Step step, NetworkNamespaces machines) throws Exception {
        List<String> words = new ArrayList<>(step.words());
        words.replaceAll(word -> word.equals("kindling:…") ? invitation : word);
        boolean isService = SERVICES.contains(words.get(0));
        if (isService) {
            words.add("--json");
        }
        Kindling command =
                Kindling.start(machines.on(step.machine()), home(step.machine()), words.toArray(String[]::new));
        if (isService) {
            running.add(command);
            command.ready();
            return;
        }
        Kindling.Said said = command.end();
        assertThat(said.exitCode()).as(said.line() + ": " + said.err()).isZero();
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

    private long members(NetworkNamespaces machines, int machine) throws Exception {
        return ask(machines, machine, "member", "list", "--data", "me")
                .lines()
                .filter(line -> line.matches("[0-9a-f]{8,} +(member|validator) .*"))
                .count();
    }

    private long height(NetworkNamespaces machines, String field) throws Exception {
        return new ObjectMapper()
                .readTree(ask(machines, 3, "status", "--data", "me", "--json"))
                .at(field)
                .asLong();
    }

    @Test
    void aClassroomWithoutInternet() throws Exception {
        Tutorial tutorial = Tutorial.read("A classroom without internet");
        assertThat(tutorial.machines()).hasSize(3);
        try (NetworkNamespaces machines = NetworkNamespaces.lan(3)) {
            follow(tutorial, machines);

            Patience.until("all three are members", () -> members(machines, 2) == 4);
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
            Patience.until("the members are validators", () -> members(machines, 3) == 5);
            Patience.until(
                    "their votes count",
                    () -> ask(machines, 3, "status", "--data", "me").contains("with 25 % of the votes"));
            // Until the block that appoints them is final, the server's vote is still needed.
            long appointed = height(machines, "/head/height");
            Patience.until("the appointment is final", () -> height(machines, "/finality/final/height") >= appointed);
            running.get(0).kill();
            running.get(1).kill();

            ask(machines, 1, "wallet", "new", "my.wallet");
            String id = ask(
                            machines,
                            1,
                            "wallet",
                            "send",
                            "my.wallet",
                            "--notarize",
                            "homework.txt",
                            "--data",
                            "me",
                            "--wait",
                            "final")
                    .strip();

            for (int machine = 1; machine < 4; machine++) {
                int member = machine;
                Patience.until(
                        "it is final at machine " + machine,
                        () -> ask(machines, member, "tx", id, "--data", "me").contains("final"));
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

            Patience.until("both sites are members", () -> members(machines, 2) == 4);
            stop();
        }
    }
}
