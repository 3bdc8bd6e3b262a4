package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.cli.FleetTools.attempt;
import static org.kindling.cli.FleetTools.texts;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Helm and Compose render, run in {@link Containers}. {@code -Dkindling.fleet.peers=16} is the shipped size. */
@Tag("interop")
final class FleetInteropIT {
    private static final int PEERS = Integer.getInteger("kindling.fleet.peers", 1);
    private static final String API = "http://127.0.0.1:7080";
    private static final String PEER = "village-peer-1";
    private static final String VALIDATOR = "village-validator-1";
    private static final String TWO_REPLICAS = "kindling_tracker_cluster_members 2(\\.0)?";
    private static final String LINKED = "kindling_links [1-9].*";
    private static final String PAY =
            "wallet send own/founder.wallet --to own/admin-2.wallet=5 --wait final --timeout 200";
    private static final String INVITE =
            "invite create --admin-key own/founder.wallet --name server --uses 100 --expires 365d --save ";

    @TempDir
    Path directory;

    private Containers containers;

    @BeforeEach
    void open() throws Exception {
        containers = new Containers(directory, PEERS + 8);
    }

    @AfterEach
    void close() throws Exception {
        containers.close();
    }

    @Test
    void theChartLosesNoPaymentInRestartsWithoutTrackersAndAtNewAddresses() throws Exception {
        Path files = found("--profile=private --validators=4 --founding-peers=" + (4 + PEERS));
        Pods pods = new Pods(containers, FleetTools.render(directory, "peers.replicas=" + PEERS), files);
        pods.start(pods.named(""));
        pods.awaitProbes(pods.named(""));
        containers.awaitMetric("village-tracker-1", TWO_REPLICAS);
        assertThat(wallets(VALIDATOR)).containsExactly("/keys/validator-1.wallet");
        assertThat(wallets(PEER)).isEmpty();

        try (Kindling payer = payer(pods)) {
            awaitFinal(payer, "the first start");

            pods.replaceAll();
            awaitFinal(payer, "a rolling restart");
            containers.awaitMetric("village-tracker-1", TWO_REPLICAS);

            pods.kill(pods.named("tracker"));
            awaitFinal(payer, "the end of all trackers");

            List<String> peers = pods.named("validator|peer");
            pods.kill(peers);
            pods.start(peers);
            pods.awaitProbes(peers);
            awaitFinal(payer, "a kill of all pods, and new addresses");
        }

        pods.start(pods.named("tracker"));
        replaceLostVolumes(pods);
        raiseAlerts(pods);
    }

    /** The invitation of the founders is used up. A validator is admitted by its key, and a peer by a new one. */
    private void replaceLostVolumes(Pods pods) throws Exception {
        pods.loseVolume("village-validator-4");
        containers.stop("village-validator-4");
        pods.start(List.of("village-validator-4"));

        operate(PEER, API, INVITE + "village/join.capsule");
        containers.stop(PEER);
        containers.shell("rm -r \"$1\"", pods.data(PEER));
        pods.start(List.of(PEER));
        containers.awaitMetric(PEER, LINKED);
        pods.awaitProbes(pods.named(""));
        containers.awaitMetric("village-tracker-1", TWO_REPLICAS);
    }

    private void raiseAlerts(Pods pods) throws Exception {
        List<String> targets = pods.named("").stream()
                .map(pod -> containers.address(pod) + ":9100")
                .toList();
        try (Prometheus prometheus = Prometheus.start(directory, containers.onNode(), targets)) {
            prometheus.awaitHealthy();
            operate(PEER, API, PAY);
            prometheus.assertDashboardHasData();
            prometheus.await("sum(changes(kindling_chain_height[15s])) == 0");
            prometheus.assertNothingHasFired();

            containers.stop("village-validator-3");
            containers.kill("village-tracker-2");
            operate(PEER, API, PAY);
            prometheus.awaitFiring("KindlingValidatorMissing");
            prometheus.awaitFiring("KindlingNoFailureTolerated");

            pods.fillVolume("village-validator-4");
            try (Kindling payer = payer(pods)) {
                for (String alert : List.of("Down", "ReplicaMissing", "DiskFilling", "StorageFailed")) {
                    prometheus.awaitFiring("Kindling" + alert);
                }
                assertThat(payer.isAlive()).as(payer.story()).isTrue();
            }
            assertThat(pods.passes("village-validator-4", "readinessProbe"))
                    .as("ready with a full disk")
                    .isFalse();
        }
    }

    private Kindling payer(Pods pods) throws IOException {
        return Kindling.startOther(
                containers.on(PEER),
                directory,
                SteadyPayer.class,
                pods.data(PEER).toString(),
                "own/founder.wallet");
    }

    @Test
    void composeRunsACommunityThatTheChartAndThePlainFileJoin() throws Exception {
        Path files = found("--profile=community --validators=2 --founding-peers=100");
        containers.shell("chown -R 1000:1000 \"$1\"; chmod 700 \"$1\"", files);
        JsonNode services =
                FleetTools.services(directory, "fleet.yaml", "FLEET_FILES=" + files, "FLEET_ADDRESS=village.example");
        List<String> names = new ArrayList<>(List.of("tracker-1", "tracker-2", "validator-1", "validator-2", "host"));
        IntStream.rangeClosed(1, PEERS).forEach(number -> names.add("peer-" + number));

        for (String name : names) {
            // Each 'up' runs it again, also beside running services.
            containers.complete("keys", container(services.path("keys")));
            containers.start(name, container(services.path(name)), name.equals("host") ? "village.example" : name);
        }
        for (String name : names) {
            List<String> check = texts(services.path(name).at("/healthcheck/test"));
            check.remove("CMD");
            check.addAll(0, containers.within(name));
            containers.await(
                    name + " is healthy", () -> attempt(directory, check).exitCode() == 0);
        }

        containers.awaitMetric("tracker-1", TWO_REPLICAS);
        assertThat(wallets("validator-2")).containsExactly("/keys/validator-2.wallet");
        assertThat(wallets("peer-1")).isEmpty();
        operate("peer-1", API, PAY);

        containers.shell("mkdir -p invited secrets/kindling");
        operate("host", "http://127.0.0.1:7081", INVITE + "invited/join.capsule");
        containers.shell("cp invited/join.capsule secrets/kindling/capsule");
        for (String name : names) {
            if (!name.equals("host")) {
                containers.removeNames(name);
            }
        }
        joinWithTheChart();
        joinWithThePlainFile(names);
    }

    private void joinWithTheChart() throws Exception {
        String values = "secret=invited,validators.replicas=0,trackers.replicas=0,peers.replicas=0,"
                + "host.address=second.example,host.walletUrl=https://wallet.example";
        Pods pods = new Pods(containers, FleetTools.render(directory, values), directory.resolve("invited"));
        pods.start(pods.named(""));
        pods.awaitProbes(pods.named(""));
        containers.awaitMetric("village-host-1", "kindling_chain_height [1-9].*");
        String wallet = "http://" + containers.address("village-host-1") + ":8080/";
        containers.await(
                "the wallet is served",
                () -> containers
                        .get(containers.onNode(), "-HHost: wallet.example", wallet)
                        .isPresent());
        pods.kill(pods.named(""));
    }

    /** Its pods find each other at new addresses, when all others are gone. */
    private void joinWithThePlainFile(List<String> others) throws Exception {
        List<JsonNode> objects =
                FleetTools.documents(Files.readString(FleetTools.PACKAGE.resolve("image/kubernetes.yaml")));
        objects.get(0).withObject("/spec").put("replicas", 2);
        Pods pods = new Pods(containers, objects, directory.resolve("secrets/kindling"));
        pods.start(pods.named(""));
        pods.awaitProbes(pods.named(""));

        pods.kill(pods.named(""));
        pods.kill(others);
        pods.start(pods.named(""));

        containers.awaitMetric("kindling-peer-1", LINKED);
    }

    /** Creates a network in {@code own}, and returns the directory with the files of its fleet. */
    private Path found(String options) throws Exception {
        String line = "network create village --out own --unit EUR --idle 1h --slot "
                + System.getProperty("kindling.fleet.slot", "1s");
        kindling(containers.onNode(), line + " " + options);
        containers.shell("mkdir village; cp -p own/network.spec own/founders.capsule own/validator-*.wallet village");
        return directory.resolve("village");
    }

    /** Runs a command as the operator does: with the keys outside, and through a forwarded port. */
    private void operate(String name, String api, String line) throws Exception {
        Files.writeString(
                directory.resolve("token"),
                Namespaces.run(Namespaces.concat(containers.within(name), "cat", "/data/peer/api.token")));
        kindling(containers.on(name), line + " --token-file token --api " + api);
    }

    private void kindling(List<String> through, String line) throws Exception {
        Kindling.Said said =
                Kindling.start(through, directory, line.split(" ", -1)).end();
        assertThat(said.exitCode()).as("%s", said).isZero();
    }

    private Stream<String> wallets(String name) throws Exception {
        return Namespaces.run(
                        Namespaces.concat(containers.within(name), "sh", "-c", "ls -d /*/*.wallet 2>/dev/null || true"))
                .lines();
    }

    /** Waits for further payments, and until all that were ever acknowledged are final at another peer. */
    private void awaitFinal(Kindling payer, String after) throws Exception {
        int before = acknowledged(payer).length;
        containers.await("payments are acknowledged after " + after, () -> acknowledged(payer).length > before + 1);
        String[] urls = acknowledged(payer);
        containers.await(
                "all payments are final after " + after, () -> areFinal(urls[urls.length - 1]) && areFinal(urls));
        System.out.printf("all %d acknowledged payments are final after %s%n", urls.length, after);
    }

    private boolean areFinal(String... urls) throws Exception {
        String answers = containers.get(containers.on(VALIDATOR), urls).orElse("");
        return Pattern.compile("\"status\":\"final\"")
                        .matcher(answers)
                        .results()
                        .count()
                == urls.length;
    }

    private static String[] acknowledged(Kindling payer) throws IOException {
        return payer.story()
                .lines()
                .filter(line -> line.matches(SteadyPayer.ACKNOWLEDGED + "\\w{64}"))
                .map(line -> line.replace(SteadyPayer.ACKNOWLEDGED, API + "/v1/txs/"))
                .toArray(String[]::new);
    }

    /** A service of Compose. A new volume belongs to root, and has the mode of its directory in the image. */
    private Containers.Container container(JsonNode service) throws Exception {
        List<String> command = service.hasNonNull("entrypoint")
                ? texts(service.path("entrypoint"))
                : new ArrayList<>(List.of(Containers.ENTRYPOINT));
        command.addAll(texts(service.path("command")));
        Map<String, String> variables =
                Containers.limitedTo(service.path("mem_limit").asText("4G"));
        service.path("environment")
                .properties()
                .forEach(each -> variables.put(each.getKey(), each.getValue().asText()));
        List<Containers.Mount> mounts = new ArrayList<>();
        for (JsonNode volume : service.path("volumes")) {
            String source = volume.path("source").asText();
            String target = volume.path("target").asText();
            if (volume.path("type").asText().equals("volume")) {
                source = containers
                        .volume(source, 0, target.equals("/data") ? "777" : "755")
                        .toString();
            }
            mounts.add(new Containers.Mount(
                    source, target, volume.path("read_only").asBoolean() ? "ro" : "rw"));
        }
        for (String temporary : texts(service.path("tmpfs"))) {
            String[] parts = temporary.split(":", 2);
            mounts.add(new Containers.Mount(Containers.TMPFS, parts[0], parts[1]));
        }
        String capabilities = texts(service.path("cap_add")).stream()
                .map(name -> ",+" + name.toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
        return new Containers.Container(
                command, variables, mounts, service.path("user").asText(Containers.USER), capabilities);
    }
}
