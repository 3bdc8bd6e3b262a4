package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.cli.settings.Settings;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;

/** The files for Docker Compose and Kubernetes name commands, options and variables that exist. */
final class ContainerFilesTest {
    private static final String JOIN = "KINDLING_JOIN";

    @ParameterizedTest
    @ValueSource(strings = {"compose.yaml", "host.yaml"})
    void composeFileRunsCommandsThatExist(String name) throws Exception {
        List<List<?>> commands = new ArrayList<>();
        Map<?, ?> file = (Map<?, ?>) documents(name).get(0);
        for (Object service : ((Map<?, ?>) file.get("services")).values()) {
            commands.add((List<?>) ((Map<?, ?>) service).get("command"));
        }

        assertThat(commands).isNotEmpty().allSatisfy(ContainerFilesTest::assertParsed);
        assertKnownVariables(name);
    }

    @Test
    void kubernetesFileRunsACommandThatExists() throws Exception {
        Object value = documents("kubernetes.yaml").get(0);
        for (String key : List.of("spec", "template", "spec", "containers")) {
            value = ((Map<?, ?>) value).get(key);
        }

        assertThat((List<?>) value)
                .hasSize(1)
                .allSatisfy(container -> assertParsed((List<?>) ((Map<?, ?>) container).get("args")));
        assertKnownVariables("kubernetes.yaml");
    }

    /** Without a tag, Kubernetes always asks a registry. */
    @ParameterizedTest
    @ValueSource(strings = {"compose.yaml", "host.yaml", "kubernetes.yaml"})
    void theImageHasTheVersionOfTheBuild(String name) throws Exception {
        String version = Files.readString(file("../pom.xml")).replaceFirst("(?s).*?<version>(.*?)</version>.*", "$1");

        assertThat(Files.readAllLines(file(name)).stream().map(String::strip).filter(line -> line.startsWith("image:")))
                .containsOnly("image: kindling:" + version);
    }

    @Test
    void theFleetHasTheVersionOfTheBuild() throws Exception {
        Map<?, ?> chart = (Map<?, ?>) documents("../helm/Chart.yaml").get(0);

        assertThat(Files.readString(file("../pom.xml"))).contains("<version>" + chart.get("appVersion") + "<");
        assertThat(Files.readString(file("fleet.yaml"))).contains("image: kindling:" + chart.get("appVersion") + "\n");
    }

    private static void assertParsed(List<?> command) {
        String[] words = command.stream().map(Object::toString).toArray(String[]::new);
        CommandLine commandLine =
                Main.commandLineFor(List.of(words)).setDefaultValueProvider(new Settings(Map.of(), new Properties()));
        assertThatCode(() -> commandLine.parseArgs(words)).as("%s", command).doesNotThrowAnyException();
    }

    private static void assertKnownVariables(String name) throws IOException {
        assertThat(Files.readString(file(name))).contains(JOIN);
        assertThat(new Settings(Map.of(JOIN, "kindling:"), new Properties()).warnings(Main.commandLine()))
                .isEmpty();
    }

    private static List<Object> documents(String name) throws IOException {
        List<Object> documents = new ArrayList<>();
        new Yaml().loadAll(Files.readString(file(name))).forEach(documents::add);
        return documents;
    }

    private static Path file(String name) {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.exists(directory.resolve("LICENSE"))) {
            directory = directory.getParent();
        }
        return directory.resolve("deploy/package/image").resolve(name);
    }
}
