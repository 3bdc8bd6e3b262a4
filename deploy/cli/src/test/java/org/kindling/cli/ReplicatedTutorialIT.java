package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** Runs {@code docs/replicated.md} on free ports, and compares its output. */
@Tag("ui")
final class ReplicatedTutorialIT {
    /** Groups: the command, the file for its output, and what it prints. */
    private static final Pattern STEP =
            Pattern.compile("(?m)^(?:\\$ )?((?:kindling|node) .*?)(?: > (\\S+))?\\n((?:(?!```|\\$ |kindling ).*\\n)*)");

    @TempDir
    private Path directory;

    /** By data directory. */
    private final Map<String, Kindling> running = new HashMap<>();

    @AfterEach
    void stop() {
        running.values().forEach(Kindling::close);
    }

    @Test
    void theCopiesAgreeWithoutTheTrackerAndWithoutAPeer() throws Exception {
        String page = onFreePorts();
        Files.writeString(directory.resolve("boats.mjs"), page.replaceFirst("(?s).*```js\n(.*?)```.*", "$1"));
        Program.installClient(directory);

        String printed = "";
        for (MatchResult step :
                STEP.matcher(page.replaceAll("(?m)^ +", "")).results().toList()) {
            String command = step.group(1).replace("kindling:…", printed.strip());
            printed = command.startsWith("node ")
                    ? new Program(directory, Map.of(), List.of(command.split(" ", -1))).output()
                    : run(Tutorial.words(command));
            if (step.group(2) != null) {
                Files.writeString(directory.resolve(step.group(2)), printed);
            }
            if (!step.group(3).isEmpty()) {
                assertThat(printed)
                        .as(command)
                        .containsSubsequence(step.group(3).split("…", -1));
            }
        }

        assertThat(running).containsOnlyKeys("first");
    }

    private static String onFreePorts() throws IOException {
        Map<String, Integer> ports = new HashMap<>();
        return Pattern.compile("(?<=127\\.0\\.0\\.1:)\\d+")
                .matcher(Files.readString(Program.ROOT.resolve("docs/replicated.md")))
                .replaceAll(port -> ports.computeIfAbsent(port.group(), any -> FreePort.take())
                        .toString());
    }

    /** The services are threads of this JVM, which {@code kindling stop} would end as a whole. */
    private String run(List<String> words) throws Exception {
        String data = words.get(words.indexOf("--data") + 1);
        return switch (words.get(0)) {
            case "tracker", "init", "join" -> {
                running.put(data, InJvm.start(directory, (String.join(" ", words) + " --json").split(" ", -1)));
                running.get(data).ready();
                if (words.contains("join")) {
                    Patience.until(
                            "it knows both public listeners",
                            () -> InJvm.ask(directory, "wallet", "link", "--json", "--data", data)
                                            .path("urls")
                                            .size()
                                    == 2);
                }
                yield "";
            }
            case "stop" -> running.remove(data).interrupt().out();
            default -> {
                Kindling.Said said = InJvm.run(directory, words.toArray(String[]::new));
                assertThat(said.exitCode()).as("%s", said).isZero();
                yield said.out();
            }
        };
    }
}
