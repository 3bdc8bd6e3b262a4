package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.cli.FleetTools.texts;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Stands in for the kubelet: runs the pods of stateful sets with their arguments, variables, volumes and probes. */
final class Pods {
    private final Containers containers;
    private final List<JsonNode> objects;
    private final Path files;
    private final Map<String, JsonNode> sets = new TreeMap<>();
    private final Map<String, Containers.Mount> claims = new HashMap<>();
    private int volumes;

    /** @param files the entries of the secret that the operator creates */
    Pods(Containers containers, List<JsonNode> objects, Path files) {
        this.containers = containers;
        this.objects = objects;
        this.files = files;
        for (JsonNode set : objects) {
            if (set.path("kind").asText().equals("StatefulSet")) {
                int first = set.at("/spec/ordinals/start").asInt();
                for (int i = 0; i < set.at("/spec/replicas").asInt(1); i++) {
                    sets.put(set.at("/metadata/name").asText() + "-" + (first + i), set.path("spec"));
                }
            }
        }
    }

    /** The pods whose names contain a match. */
    List<String> named(String pattern) {
        return sets.keySet().stream()
                .filter(Pattern.compile(pattern).asPredicate())
                .toList();
    }

    /** The data directory of a peer, as the test sees it. */
    Path data(String pod) {
        return Path.of(claims.get(pod).source(), "peer");
    }

    /** From its next start on, the pod has an empty volume in memory. */
    void loseVolume(String pod) {
        claims.put(pod, new Containers.Mount(Containers.TMPFS, "/data", "size=2g,gid=10001,mode=2775"));
    }

    /** Shrinks and fills the volume that has replaced a lost one. */
    void fillVolume(String pod) throws Exception {
        assertThat(claims.get(pod).source()).isEqualTo(Containers.TMPFS);
        String script = "mount -o remount,size=64m /data && ! cat /dev/zero >/data/filler";
        Namespaces.run(Namespaces.concat(containers.within(pod), "sh", "-c", script));
    }

    void start(List<String> pods) throws Exception {
        for (String pod : pods) {
            JsonNode spec = sets.get(pod).at("/template/spec");
            String service = sets.get(pod).path("serviceName").asText();
            assertThat(spec.path("enableServiceLinks").asBoolean(true))
                    .as("variables of services")
                    .isFalse();
            assertThat(FleetTools.object(objects, "Service", service)
                            .at("/spec/publishNotReadyAddresses")
                            .asBoolean())
                    .as("DNS names a pod before it is ready")
                    .isTrue();
            int group = spec.at("/securityContext/fsGroup").asInt();
            claims.putIfAbsent(
                    pod,
                    new Containers.Mount(containers.volume(pod, group, "2775").toString(), "/data", "rw"));
            Map<String, Path> sources = new HashMap<>();
            for (JsonNode volume : spec.path("volumes")) {
                Path source = containers.volume(String.valueOf(++volumes), group, "3777");
                sources.put(volume.path("name").asText(), source);
                if (volume.has("secret")) {
                    project(volume.path("secret"), source);
                }
            }
            for (JsonNode first : spec.path("initContainers")) {
                containers.complete(pod, container(pod, first, sources));
            }
            String domain = service + ".default.svc.cluster.local";
            containers.start(pod, container(pod, spec.at("/containers/0"), sources), pod + "." + domain, domain);
        }
    }

    /** Writes a secret as the kubelet does: files of root in a hidden directory, behind two symbolic links. */
    private void project(JsonNode secret, Path volume) throws Exception {
        Path hidden = Files.createDirectory(volume.resolve("..2030_01_01"));
        Files.createSymbolicLink(volume.resolve("..data"), hidden.getFileName());
        for (Map.Entry<String, byte[]> entry :
                entries(secret.path("secretName").asText()).entrySet()) {
            String name = entry.getKey();
            if (!secret.has("items") || secret.findValuesAsText("key").contains(name)) {
                Files.write(hidden.resolve(name), entry.getValue());
                Files.createSymbolicLink(volume.resolve(name), Path.of("..data", name));
            }
        }
        String mode = Integer.toOctalString(secret.path("defaultMode").asInt(0644));
        containers.shell("chmod 755 \"$1\"; find \"$1\" -type f -exec chmod $2 {} +", hidden, mode);
    }

    private Map<String, byte[]> entries(String secret) throws IOException {
        Map<String, byte[]> entries = new HashMap<>();
        if (secret.equals(files.getFileName().toString())) {
            try (Stream<Path> all = Files.list(files)) {
                for (Path file : all.toList()) {
                    entries.put(file.getFileName().toString(), Files.readAllBytes(file));
                }
            }
        } else {
            for (Map.Entry<String, JsonNode> entry :
                    FleetTools.object(objects, "Secret", secret).path("data").properties()) {
                entries.put(entry.getKey(), entry.getValue().binaryValue());
            }
        }
        return entries;
    }

    private Containers.Container container(String pod, JsonNode spec, Map<String, Path> sources) throws IOException {
        Map<String, String> variables = Containers.limitedTo(
                spec.at("/resources/limits/memory").asText("4G").replace("i", ""));
        for (JsonNode variable : spec.path("env")) {
            variables.put(variable.path("name").asText(), expand(value(pod, variable), variables));
        }
        List<String> command =
                spec.has("command") ? texts(spec.path("command")) : new ArrayList<>(List.of(Containers.ENTRYPOINT));
        command.addAll(texts(spec.path("args")));
        command.replaceAll(word -> expand(word, variables));
        List<Containers.Mount> mounts = new ArrayList<>();
        for (JsonNode mount : spec.path("volumeMounts")) {
            Path source = sources.get(mount.path("name").asText());
            String target = mount.path("mountPath").asText();
            mounts.add(
                    source == null
                            ? new Containers.Mount(
                                    claims.get(pod).source(),
                                    target,
                                    claims.get(pod).options())
                            : new Containers.Mount(
                                    source.toString(),
                                    target,
                                    mount.path("readOnly").asBoolean() ? "ro" : "rw"));
        }
        return new Containers.Container(command, variables, mounts, Containers.USER, "");
    }

    private String value(String pod, JsonNode variable) throws IOException {
        JsonNode secret = variable.at("/valueFrom/secretKeyRef");
        if (secret.isObject()) {
            return new String(
                    entries(secret.path("name").asText()).get(secret.path("key").asText()), StandardCharsets.UTF_8);
        }
        return variable.has("value")
                ? variable.path("value").asText()
                : Map.of("metadata.name", pod, "metadata.namespace", "default")
                        .get(variable.at("/valueFrom/fieldRef/fieldPath").asText());
    }

    private static String expand(String text, Map<String, String> variables) {
        return Pattern.compile("\\$\\((\\w+)\\)").matcher(text).replaceAll(name -> variables.get(name.group(1)));
    }

    /** Whether a probe, such as {@code readinessProbe}, passes now. */
    boolean passes(String pod, String probe) throws Exception {
        JsonNode container = sets.get(pod).at("/template/spec/containers/0");
        JsonNode request = container.path(probe).path("httpGet");
        for (JsonNode port : container.path("ports")) {
            if (port.path("name").equals(request.path("port"))) {
                String url = "http://" + containers.address(pod) + ":" + port.path("containerPort")
                        + request.path("path").asText();
                return containers.get(containers.onNode(), url).isPresent();
            }
        }
        throw new AssertionError(pod + " has no port for its " + probe);
    }

    /** Waits until each pod has passed each probe once. */
    void awaitProbes(List<String> pods) throws Exception {
        for (String pod : pods) {
            for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
                containers.await(pod + " passes its " + probe, () -> passes(pod, probe));
            }
        }
    }

    /** A rolling update: the sets side by side, and in each the next pod once the last one is ready. */
    void replaceAll() throws Exception {
        for (int number = sets.size(); number >= 0; number--) {
            replace(named("-" + number + "$"));
        }
    }

    private void replace(List<String> pods) throws Exception {
        for (String pod : pods) {
            containers.stop(pod);
        }
        start(pods);
        for (String pod : pods) {
            awaitReady(pod);
        }
    }

    /** Waits until the kubelet would call the pod ready. */
    private void awaitReady(String pod) throws Exception {
        awaitProbes(List.of(pod));
        JsonNode probe = sets.get(pod).at("/template/spec/containers/0/readinessProbe");
        Duration period = Duration.ofSeconds(probe.path("periodSeconds").asInt(10));
        containers.await(
                pod + " is ready",
                period,
                probe.path("successThreshold").asInt(1),
                () -> passes(pod, "readinessProbe"));
    }

    void kill(List<String> pods) throws Exception {
        for (String pod : pods) {
            containers.kill(pod);
        }
    }
}
