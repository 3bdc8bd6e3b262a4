package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** Classes are half of the memory of an idle peer; unlike the memory, they can be compared on any machine. */
@Tag("processes")
final class PeerClassesIT {
    private static final List<String> UNNEEDED = List.of(
            "com.fasterxml.jackson.databind.ObjectMapper",
            "com.google.protobuf.DescriptorProtos",
            "jdk.internal.net.http.HttpClientImpl",
            "jdk.jfr.internal.MetadataRepository",
            "io.micrometer.prometheusmetrics.PrometheusMeterRegistry",
            "ch.qos.logback.classic.PatternLayout",
            "com.hazelcast.core");

    @TempDir
    private Path directory;

    @Test
    void aValidatorWithATrackerLoadsNoLibraryThatItDoesNotNeed() throws Exception {
        CommandOutput.by(
                "network",
                "create",
                "village",
                "--out",
                directory.resolve("village").toString());
        Map<String, String> logClasses = Map.of("JDK_JAVA_OPTIONS", "-Xlog:class+load:file=classes.txt");

        try (Kindling tracker = InJvm.start(directory, "tracker", "--listen", "127.0.0.1:0", "--json");
                Kindling peer = Kindling.start(
                        directory,
                        logClasses,
                        "peer",
                        "--network",
                        "village",
                        "--data",
                        "me",
                        "--validator",
                        "village/validator-1.wallet",
                        "--tracker",
                        tracker.ready().path("tracker").asText(),
                        "--json")) {
            peer.ready();
            Patience.until(
                    "the peer has made a block",
                    () -> Kindling.api(directory.resolve("me"))
                                    .read("/v1/status")
                                    .findPath("height")
                                    .asLong()
                            > 0);
            peer.interrupt();
        }

        String loaded = Files.readString(directory.resolve("classes.txt"));
        assertThat(loaded.contains("io.micronaut.http.client"))
                .as("the tracker client is listed")
                .isTrue();
        assertThat(UNNEEDED).noneMatch(loaded::contains);
    }
}
