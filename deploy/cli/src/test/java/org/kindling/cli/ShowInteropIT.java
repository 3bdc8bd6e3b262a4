package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** The page of {@code kindling show} on one machine, and a peer that joins from another with the invitation on it. */
@Tag("interop")
final class ShowInteropIT {
    private static final int PORT = 8080;

    @TempDir
    private Path directory;

    @Test
    void aPeerOnAnotherMachineJoinsWithTheInvitationOnThePage() throws Exception {
        try (NetworkNamespaces machines = NetworkNamespaces.lan(2)) {
            String page = machines.address(0) + ":" + PORT;
            try (Kindling show = Kindling.start(
                    machines.on(0),
                    directory,
                    "show",
                    "--only",
                    "hybrid",
                    "--peers",
                    "4",
                    "--slot",
                    "1s",
                    "--listen",
                    page,
                    "--json")) {
                assertThat(show.ready().toString()).contains(page);
                Patience.until(
                        "the page has an invitation",
                        () -> !invitation(machines, page).isEmpty());

                try (Kindling visitor = Kindling.start(
                        machines.on(1),
                        directory,
                        "peer",
                        "--join",
                        invitation(machines, page),
                        "--data",
                        "visitor",
                        "--listen",
                        machines.address(1) + ":7000",
                        "--json")) {
                    visitor.ready();
                    Curl.await(
                            machines.on(1),
                            directory.resolve("visitor"),
                            "/v1/head",
                            head -> head.path("height").asLong() >= 3);
                }
                assertThat(show.interrupt().exitCode()).isZero();
            }
        }
    }

    private static String invitation(NetworkNamespaces machines, String page) throws Exception {
        return Curl.get(machines.on(1), "http://" + page + "/invitation")
                .path("capsule")
                .asText();
    }
}
