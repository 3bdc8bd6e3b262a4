package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.Homes.Home;
import org.kindling.cli.Homes.Machine;
import org.kindling.cli.Homes.Router;
import org.kindling.tracker.Patience;

/** Members whose routers defeat hole punching repair their network with nothing but the advice of {@code doctor}. */
@Tag("interop")
final class DoctorHomesInteropIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Pattern FORWARD = Pattern.compile("forward TCP port (\\d+) to ([0-9.]+)");

    private final List<Home> members = new ArrayList<>();

    @Test
    void followingTheAdviceLinksTheHomesAndThenEndsTheStar(@TempDir Path directory) throws Exception {
        try (Homes homes = new Homes(directory)) {
            startClub(homes);

            await(0, "has a problem", status -> !problems(status).isEmpty());
            Kindling.Said isolated = doctor(0);
            assertThat(isolated.out()).contains("behind a router (NAT)", "hole punching fails");
            follow(isolated, 0);

            await(0, "has both links", status -> status.path("links").asInt() == 2);
            await(1, "sees the star", status -> problems(status).contains("depends-on-one-peer"));
            Kindling.Said star = doctor(1);
            String hub = status(0).path("node").asText().substring(0, 8);
            assertThat(star.out()).containsPattern("depends on +peer " + hub).doesNotContain("stays one");
            follow(star, 1);

            await(
                    2,
                    "has both links",
                    status -> status.path("links").asInt() == 2
                            && problems(status).isEmpty());
            assertThat(doctor(2).out()).contains("outbound only").doesNotContain("depends on", "forward");
        }
    }

    @Test
    void followingTheAdviceMendsAnNginxThatDropsWebSockets(@TempDir Path directory) throws Exception {
        try (Homes homes = new Homes(directory)) {
            Machine host = homes.host();
            Kindling tracker =
                    host.start("tracker", "--listen", "127.0.0.1:7070", "--trusted-proxy", "127.0.0.1", "--json");
            homes.createClub();
            tracker.ready();
            members.add(homes.home(Router.RANDOM_PORTS));
            Process nginx = nginx(host, directory, "");
            try {
                members.get(0)
                        .machine()
                        .start(
                                "peer",
                                "--network",
                                "club",
                                "--data",
                                data(0),
                                "--tracker",
                                "http://" + host.address(),
                                "--listen",
                                "0.0.0.0:0");
                await(
                        0,
                        "has announced, and lacks an introducer",
                        status -> problems(status).contains("no-introducer")
                                && status.path("discovery")
                                        .path("sources")
                                        .toString()
                                        .contains("WebSockets"));

                Kindling.Said doctor = doctor(0);
                assertThat(doctor.exitCode()).isOne();
                assertThat(doctor.out()).containsPattern("tracker +\\S+ +fails .*drops WebSockets");
                Matcher advice = Pattern.compile("proxy_http_version .*;").matcher(doctor.out());
                assertThat(advice.find()).as("directives in: %s", doctor.out()).isTrue();
                nginx.destroyForcibly().waitFor();
                nginx = nginx(host, directory, advice.group());

                await(
                        0,
                        "has an introducer",
                        status -> !status.at("/discovery/reachability/introducers")
                                .isEmpty());
                assertThat(doctor(0).out()).doesNotContain("WebSockets");
            } finally {
                nginx.destroyForcibly().waitFor();
            }
        }
    }

    private static Process nginx(Machine host, Path directory, String directives) throws IOException {
        Path configuration = Files.writeString(
                directory.resolve("nginx.conf"),
                "daemon off; master_process off; pid nginx.pid; events {} http { access_log off; server { listen 80;"
                        + " location / { proxy_pass http://127.0.0.1:7070;"
                        + " proxy_set_header X-Forwarded-For $remote_addr; " + directives + " } } }");
        List<String> command = new ArrayList<>(host.on());
        command.addAll(
                List.of("/usr/sbin/nginx", "-e", "stderr", "-p", directory.toString(), "-c", configuration.toString()));
        return new ProcessBuilder(command)
                .redirectError(directory.resolve("nginx.log").toFile())
                .start();
    }

    private void startClub(Homes homes) throws Exception {
        Machine host = homes.host();
        Kindling tracker = host.start("tracker", "--listen", "0.0.0.0:7070", "--json");
        homes.createClub();
        tracker.ready();
        String url = "http://" + host.address() + ":7070";
        for (int i = 0; i < 3; i++) {
            members.add(homes.home(Router.RANDOM_PORTS));
            members.get(i)
                    .machine()
                    .start("peer", "--network", "club", "--data", data(i), "--tracker", url, "--listen", "0.0.0.0:0");
        }
    }

    /** Forwards the port that the doctor has named. */
    private void follow(Kindling.Said doctor, int member) throws Exception {
        assertThat(doctor.exitCode()).as(doctor.out()).isOne();
        assertThat(doctor.out()).doesNotContain("fresh invitation", "no problems");
        Matcher advice = FORWARD.matcher(doctor.out());
        assertThat(advice.find()).as("a port to forward in: %s", doctor.out()).isTrue();
        Home home = members.get(member);
        assertThat(advice.group(2)).isEqualTo(home.machine().address());
        home.forward(Integer.parseInt(advice.group(1)), home.machine());
    }

    private void await(int member, String what, Predicate<JsonNode> condition) throws Exception {
        Patience.within(LIMIT).until(data(member) + " " + what, () -> condition.test(status(member)));
    }

    private Kindling.Said doctor(int member) throws Exception {
        return members.get(member).machine().run("doctor", "--data", data(member));
    }

    private JsonNode status(int member) throws Exception {
        return members.get(member).machine().api(data(member), "/v1/status");
    }

    private static List<String> problems(JsonNode status) {
        return status.at("/discovery/reachability/problems").findValuesAsText("reason");
    }

    private static String data(int member) {
        return "home" + member;
    }
}
