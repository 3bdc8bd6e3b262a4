package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** Runs {@code docs/community.md} on loopback, and compares its output. The tracker ends before the stranger comes. */
@Tag("processes")
final class CommunityTutorialIT {
    private static final Pattern STEP =
            Pattern.compile("(?m)^(?:\\$ )?(kindling .*)\\n((?:(?!```|\\$ |kindling ).*\\n)*)");

    @TempDir
    private Path directory;

    private final List<Kindling> running = new ArrayList<>();

    @AfterEach
    void stop() {
        running.forEach(Kindling::close);
    }

    @Test
    void aStrangerPaysWithTwoCommandsWithoutTheFounderAndTheTracker() throws Exception {
        String link = "";
        for (MatchResult step : STEP.matcher(onLoopback()).results().toList()) {
            List<String> words = new ArrayList<>(Tutorial.words(step.group(1).replace("LINK", link)));

            String printed = run(words).replace(directory + "/", "");

            step.group(2)
                    .lines()
                    .forEach(line -> assertThat(printed).as(step.group(1)).containsSubsequence(line.split("…", -1)));
            if (words.contains("create")) {
                for (String file : List.of("network.spec", "validator-1.wallet")) {
                    Files.copy(directory.resolve("town").resolve(file), directory.resolve(file));
                }
            } else if (words.contains("publish")) {
                link = printed.lines().findFirst().orElseThrow();
                running.get(0).kill();
            }
        }
        assertThat(running).hasSize(5);
    }

    private static String onLoopback() throws IOException {
        String wallets = "127.0.0.1:" + FreePort.take();
        return Files.readString(Path.of("../../docs/community.md"))
                .replaceAll("(?m)^ +", "")
                .replace("\\\n", "")
                .replace("--https town.example --accept-terms", "--public-listen " + wallets)
                .replace("https://town.example", "http://" + wallets)
                .replace("0.0.0.0:7000", "127.0.0.1:" + FreePort.take())
                .replaceAll("(0.0.0.0|town.example):7070", "127.0.0.1:" + FreePort.take());
    }

    private String run(List<String> words) throws Exception {
        if (!List.of("tracker", "peer", "join").contains(words.get(0))) {
            Kindling.Said said =
                    InJvm.start(directory, words.toArray(String[]::new)).end();
            assertThat(said.exitCode()).as("%s", said).isZero();
            return said.out() + said.err();
        }
        if (!words.contains("--listen")) {
            words.addAll(List.of("--listen", "127.0.0.1:0"));
        }
        boolean isJoin = words.contains("join");
        if (!isJoin) {
            words.add("--json");
        }
        Kindling service = start(words);
        running.add(service);
        if (isJoin) {
            Patience.until("the next steps are printed", () -> service.story().contains("pay a member"));
        } else {
            service.ready();
        }
        return service.story();
    }

    /** The tracker is killed, and the founder's first peer gets {@code kindling stop}; they are processes. */
    private Kindling start(List<String> words) throws IOException {
        String[] line = words.toArray(String[]::new);
        if (words.contains("join")) {
            return InJvm.startWithOneOutput(directory, line);
        }
        boolean isFounder = words.contains("me") && !Files.exists(directory.resolve("me"));
        return isFounder || running.isEmpty() ? Kindling.start(directory, line) : InJvm.start(directory, line);
    }
}
