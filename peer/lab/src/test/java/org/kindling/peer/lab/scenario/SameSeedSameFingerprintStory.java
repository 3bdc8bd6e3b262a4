package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.runner.ScenarioRunner;
import org.kindling.peer.lab.scenario.discovery.ColdRestartWithoutTracker;
import org.kindling.peer.lab.scenario.general.TwoHalvesMeetAgain;

/** INV-007: the same seed gives the same fingerprint in any JVM. */
final class SameSeedSameFingerprintStory {
    private static final int PEERS = 12;

    @Test
    void twoJvmsGiveTheSameFingerprint() throws IOException, InterruptedException {
        String here = ScenarioRunner.runOnce(new TwoHalvesMeetAgain(), 7, PEERS).fingerprint();

        String there = inAnotherJvm(7);

        assertThat(there).isEqualTo(here);
    }

    @Test
    @Tag("processes")
    void anotherSeedGivesAnotherFingerprint() {
        RunReport one = ScenarioRunner.runOnce(new ColdRestartWithoutTracker(), 1, PEERS);
        RunReport other = ScenarioRunner.runOnce(new ColdRestartWithoutTracker(), 2, PEERS);

        assertThat(other.fingerprint()).isNotEqualTo(one.fingerprint());
    }

    /**
     * Uses another heap size, another compiler and, as every JVM does, another salt for the iteration order of
     * immutable sets.
     */
    private static String inAnotherJvm(long seed) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(List.of(
                        java,
                        "-Xmx300m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FingerprintProgram.class.getName(),
                        Long.toString(seed),
                        Integer.toString(PEERS)))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return said.strip();
    }
}
