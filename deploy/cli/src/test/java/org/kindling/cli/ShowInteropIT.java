package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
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
        try (NetworkNamespaces machines = NetworkNamespaces.apart(2)) {
            String page = machines.desk(0) + ":" + PORT;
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
                        "the page has an invitation", () -> !invitation(page).isEmpty());

                try (Kindling visitor = Kindling.start(
                        machines.on(1),
                        directory,
                        "peer",
                        "--join",
                        invitation(page),
                        "--data",
                        "visitor",
                        "--listen",
                        machines.desk(1) + ":7000",
                        "--json")) {
                    visitor.ready();
                    Patience.until("the visitor has the ledger", () -> height(machines) >= 3);
                }
            }
        }
    }

    private static String invitation(String page) throws Exception {
        HttpResponse<String> answer = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://" + page + "/invitation"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        return new ObjectMapper().readTree(answer.body()).path("capsule").asText();
    }

    private long height(NetworkNamespaces machines) throws Exception {
        try (Kindling status = Kindling.start(machines.on(1), directory, "status", "--data", "visitor", "--json")) {
            return status.end().json().path("head").path("height").asLong();
        }
    }
}
