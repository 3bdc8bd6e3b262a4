package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.cli.FleetTools.attempt;
import static org.kindling.cli.FleetTools.succeeded;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.tracker.Patience;

/** The chart under Helm, and under the API server and the controllers of Kubernetes in a namespace. No pod runs. */
@Tag("interop")
final class ChartInteropIT {
    private static final String CONFIGURE = """
            openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out certificate.pem -subj /CN=test \\
                -addext subjectAltName=IP:127.0.0.1
            echo test,test,1,system:masters >tokens
            kubectl config set-cluster test --server=https://127.0.0.1:6443 --certificate-authority=certificate.pem
            kubectl config set-credentials test --token=test
            kubectl config set-context test --cluster=test --user=test --namespace=default
            kubectl config use-context test
            """;
    private static final String API_SERVER = """
            kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address=192.0.2.1 --token-auth-file=tokens \\
                --tls-cert-file=certificate.pem --tls-private-key-file=key.pem --service-cluster-ip-range=10.96.0.0/24 \\
                --service-account-issuer=test --service-account-key-file=key.pem --service-account-signing-key-file=key.pem""";
    private static final String CONTROLLERS = "kube-controller-manager --kubeconfig=config --leader-elect=false"
            + " --secure-port=0 --controllers=statefulset,disruption,serviceaccount";
    private static final String MARK_READY = """
            for number in 1 2 3 4; do
                kubectl patch pod village-validator-$number --subresource=status --type=merge \\
                    --patch '{"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}'
            done
            """;
    private static final String EVICT = """
            echo '{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "POD"}}' |
                kubectl create --raw /api/v1/namespaces/default/pods/POD/eviction --filename -
            """;
    private static final String UPGRADE = "helm upgrade --install village \"$PACKAGE/helm\" ";

    @TempDir
    Path directory;

    private final Namespaces namespaces = new Namespaces();
    private final List<Process> servers = new ArrayList<>();

    @BeforeEach
    void open() throws Exception {
        namespaces.add("cluster");
    }

    @AfterEach
    void close() throws Exception {
        for (Process server : servers) {
            server.destroyForcibly().waitFor();
        }
        namespaces.close();
    }

    @ParameterizedTest
    @CsvSource({"replicas=1,1", "replicas=3,3", "replicas=4,3", "replicas=6,5", "replicas=7,5", "minAvailable=0,0"})
    void theBudgetKeepsMoreThanTwoThirds(String value, int kept) throws Exception {
        JsonNode budget = FleetTools.object(
                FleetTools.render(directory, "validators." + value), "PodDisruptionBudget", "village-validator");

        assertThat(budget.at("/spec/minAvailable").asInt(-1)).isEqualTo(kept);
    }

    @Test
    void wrongValuesAreRefused() throws Exception {
        run("helm lint --strict \"$PACKAGE/helm\"");

        assertRefused("helm template v \"$PACKAGE/helm\" --set peers.replica=3", "replica");
        assertRefused("helm template v \"$PACKAGE/helm\" --set trackers.replicas=5", "replicas");
        assertRefused("helm template v \"$PACKAGE/helm\" --set host.walletUrl=https://a.example", "needs host.address");
        assertRefused("helm template 1.v \"$PACKAGE/helm\"", "must begin with a letter");
    }

    @Test
    void thePackedChartHasTheAlertsAndTheDashboard() throws Exception {
        run("helm package \"$PACKAGE/helm\"");

        List<JsonNode> objects = FleetTools.documents(
                run(
                        "helm template v kindling-*.tgz --api-versions monitoring.coreos.com/v1 --set monitoring.labels.release=p"));

        Path shipped = FleetTools.PACKAGE.resolve("monitoring");
        assertThat(FleetTools.documents(Files.readString(shipped.resolve("alerts.yaml"))))
                .containsExactly(
                        FleetTools.object(objects, "PrometheusRule", "v-alerts").path("spec"));
        assertThat(FleetTools.object(objects, "ConfigMap", "v-dashboard")
                        .at("/data/kindling.json")
                        .asText())
                .isEqualTo(Files.readString(shipped.resolve("dashboard.json")));
        assertThat(FleetTools.object(objects, "PodMonitor", "v-metrics")
                        .at("/metadata/labels/release")
                        .asText())
                .isEqualTo("p");
    }

    @Test
    void kubernetesCreatesThePodsAndEvictsOnlyOneOfFourValidators() throws Exception {
        startCluster();
        succeeded(CommandOutput.by(
                "network",
                "create",
                "village",
                "--profile=private",
                "--validators=4",
                "--out=" + directory.resolve("village")));
        run("kubectl create secret generic everything --from-file=village");
        assertRefused(UPGRADE + "--set secret=everything", "must stay outside");

        run(
                "kubectl create secret generic village --from-file=village/{network.spec,founders.capsule,validator-{1..4}.wallet}");
        run(UPGRADE);
        awaitOutput("kubectl get pods --output=name | wc -l", "22");

        run(MARK_READY);
        awaitOutput("kubectl get pdb village-validator --output=jsonpath={.status.disruptionsAllowed}", "1");
        run(EVICT.replace("POD", "village-validator-1"));
        assertRefused(EVICT.replace("POD", "village-validator-2"), "disruption budget");

        String readSecret = "kubectl get secret village-tracker --output=jsonpath={.data.secret}";
        String secret = run(readSecret);
        assertRefused(UPGRADE + "--set validators.replicas=2", "no pod would run validator-3.wallet");
        assertRefused(UPGRADE + "--set validators.replicas=5", "lacks validator-5.wallet");
        run(UPGRADE + "--set peers.replicas=17,host.address=village.example,host.walletUrl=https://wallet.example");
        run("kubectl apply --warnings-as-errors --filename \"$PACKAGE/image/kubernetes.yaml\"");
        awaitOutput("kubectl get pods --output=name | wc -l", "25");
        assertThat(run(readSecret)).isNotEmpty().isEqualTo(secret);
    }

    @ParameterizedTest
    @ValueSource(strings = {"compose.yaml", "host.yaml"})
    void composeAcceptsTheSmallFiles(String file) throws Exception {
        assertThat(FleetTools.services(
                        directory, file, "KINDLING_JOIN=a", "KINDLING_ADVERTISE=b", "KINDLING_PUBLIC_ADDRESS=c"))
                .isNotEmpty();
    }

    private void startCluster() throws Exception {
        run(CONFIGURE);
        serve("etcd --data-dir=etcd");
        serve(API_SERVER);
        awaitOutput("curl --silent --cacert certificate.pem --oauth2-bearer test https://127.0.0.1:6443/readyz", "ok");
        awaitOutput("kubectl get namespace default --output=name", "namespace/default");
        serve(CONTROLLERS);
        run("kubectl label namespace default pod-security.kubernetes.io/enforce=restricted");
    }

    private void serve(String line) throws IOException {
        servers.add(new ProcessBuilder(bash("exec " + line + " >>servers.log 2>&1"))
                .directory(directory.toFile())
                .start());
    }

    private void awaitOutput(String script, String expected) throws Exception {
        Patience.until("'" + script + "' prints " + expected, () -> {
            if (!servers.stream().allMatch(Process::isAlive)) {
                throw new AssertionError("a server has ended: " + run("tail servers.log"));
            }
            return attempt(directory, bash(script)).out().strip().equals(expected);
        });
    }

    private String run(String script) throws Exception {
        return succeeded(attempt(directory, bash(script)));
    }

    private void assertRefused(String script, String reason) throws Exception {
        CommandOutput output = attempt(directory, bash(script));
        assertThat(output.exitCode()).as(script).isNotZero();
        assertThat(output.err()).contains(reason);
    }

    /** Without the user's variables and settings, which may name a real cluster. */
    private List<String> bash(String script) {
        List<String> command =
                Namespaces.concat(Namespaces.in(namespaces.name("cluster")), "env", "-i", "HOME=" + directory);
        command.add("PATH=" + Path.of(FleetTools.program("helm")).getParent() + ":" + System.getenv("PATH"));
        command.addAll(List.of("KUBECONFIG=config", "PACKAGE=" + FleetTools.PACKAGE, "bash", "-ec", script));
        return command;
    }
}
