package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/** Helm, Compose and the programs of Kubernetes, and the files that they read. */
final class FleetTools {
    static final Path PACKAGE = Path.of("../package").toAbsolutePath().normalize();
    static final String CHART = PACKAGE.resolve("helm").toString();
    static final ObjectMapper JSON = new ObjectMapper();

    private FleetTools() {}

    static String program(String name) {
        String path = PACKAGE.resolve("../../target/tools/bin") + ":" + System.getenv("PATH");
        return Stream.of(path.split(":", -1))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is missing; .ci/tools installs it"))
                .toString();
    }

    /** Runs a command in a directory, and returns its output whether it succeeds or not. */
    static CommandOutput attempt(Path directory, List<String> command) throws Exception {
        Path errors = Files.createTempFile(directory, "stderr-", ".txt");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(errors.toFile())
                .start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        CommandOutput output = new CommandOutput(process.waitFor(), out, Files.readString(errors));
        Files.delete(errors);
        return output;
    }

    static String succeeded(CommandOutput output) {
        assertThat(output.exitCode())
                .as("exit code after: %s%s", output.out(), output.err())
                .isZero();
        return output.out();
    }

    /** The objects of the release "village", with values as {@code --set} takes them. */
    static List<JsonNode> render(Path directory, String values) throws Exception {
        return documents(succeeded(attempt(
                directory,
                List.of(program("helm"), "template", "village", CHART, "--namespace=default", "--set", values))));
    }

    static List<JsonNode> documents(String yaml) {
        List<JsonNode> documents = new ArrayList<>();
        new Yaml().loadAll(yaml).forEach(document -> documents.add(JSON.valueToTree(document)));
        return documents;
    }

    static JsonNode object(List<JsonNode> objects, String kind, String name) {
        return objects.stream()
                .filter(each -> each.path("kind").asText().equals(kind)
                        && each.at("/metadata/name").asText().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + kind + " " + name));
    }

    /** The services of a Compose file in all its profiles, with these variables. */
    static JsonNode services(Path directory, String file, String... variables) throws Exception {
        List<String> command = Namespaces.concat(List.of("env"), variables);
        command.addAll(List.of(program("docker-compose"), "--file=" + PACKAGE.resolve("image/" + file)));
        command.addAll(List.of("--profile=*", "config", "--format=json"));
        // The output is a Compose file again, in which a dollar sign is doubled.
        return JSON.readTree(succeeded(attempt(directory, command)).replace("$$", "$"))
                .path("services");
    }

    static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(text -> texts.add(text.asText()));
        return texts;
    }
}
