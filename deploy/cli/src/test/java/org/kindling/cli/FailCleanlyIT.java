package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.bittorrent.SwarmEvent;
import org.kindling.protocol.bittorrent.UdpReply;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;
import org.kindling.tracker.UdpCaller;
import org.kindling.tracker.directory.service.DirectoryFixture;
import org.kindling.tracker.directory.service.SwarmClient;

/** Services with little memory or a failed thread, started without a launcher and its options. */
@Tag("processes")
final class FailCleanlyIT {
    private static final String TRACKER = "tracker --json --listen 127.0.0.1:0";

    @TempDir
    private Path directory;

    @Test
    void aSmallTrackerThatIsFullOfClientsStillServesPeers() throws Exception {
        try (Kindling tracker = Kindling.start(directory, Map.of("JDK_JAVA_OPTIONS", "-Xmx22m"), TRACKER.split(" "));
                UdpCaller caller = new UdpCaller(
                        "127.0.0.1",
                        URI.create(tracker.ready().path("udp").asText()).getPort());
                AnnouncingPeers peers =
                        new AnnouncingPeers(tracker.ready().path("tracker").asText())) {
            SwarmClient client = SwarmClient.at(DirectoryFixture.host(127, 0, 0, 1));

            long id = 0;
            for (int i = 0; i < Integer.getInteger("kindling.clients", 80_000); i++) {
                id = i % 1_000 == 0 ? caller.connect() : id;
                UdpReply reply = caller.announce(
                        id,
                        client.in(SwarmClient.swarm(i))
                                .ask(SwarmEvent.STARTED, 0)
                                .announce());
                assertThat(reply).isInstanceOf(UdpReply.Announced.class);
            }
            peers.announceFirst(20, 0);

            Patience.until("the peers have their answers", () -> peers.answered() >= 20);
            Kindling.Said said = tracker.interrupt();
            assertThat(said.err()).contains("has room for").doesNotContain("\tat ");
            assertThat(said.exitCode()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "HEAP_IN_HANDLER up --json --peers 1 --data net, out of memory",
        "DIRECT_MEMORY_IN_HANDLER " + TRACKER + ", out of memory",
        "HEAP_IN_HAZELCAST " + TRACKER + " --cluster 127.0.0.1:PORT, out of memory",
        "HEAP_STAYS_FULL " + TRACKER + ", out of memory",
        "EVENT_LOOP_ENDS " + TRACKER + ", so this process ends",
        "WORKER_ENDS " + TRACKER + ", so this process ends"
    })
    void aFatalErrorEndsTheService(String arguments, String message) throws Exception {
        try (Kindling service = start(arguments.replace("PORT", Integer.toString(FreePort.take())))) {
            service.ready();

            Files.createFile(directory.resolve("fail"));

            Kindling.Said said = service.end();
            assertThat(said.err()).contains(message);
            assertThat(said.exitCode()).isEqualTo(1);
        }
    }

    @Test
    void theEndOfAnotherThreadIsOnlyLogged() throws Exception {
        try (Kindling service = start("OTHER_THREAD_ENDS " + TRACKER)) {
            service.ready();

            Files.createFile(directory.resolve("fail"));

            Patience.until("it is logged", () -> service.story().contains("thread main has failed"));
            assertThat(service.interrupt().exitCode()).isZero();
        }
    }

    @Test
    void workThatMeetsAClosedPoolAfterSigtermLogsNoStackTrace() throws Exception {
        try (Kindling service = start("WORK_AFTER_SIGNAL " + TRACKER)) {
            service.ready();
            Files.createFile(directory.resolve("fail"));
            Patience.until("the work waits", () -> service.story().contains("waits for the signal"));

            Kindling.Said said = service.interrupt();

            assertThat(said.err()).doesNotContain("\tat ");
            assertThat(said.exitCode()).isZero();
        }
    }

    private Kindling start(String arguments) throws Exception {
        return Kindling.startOther(
                List.of("env", "JDK_JAVA_OPTIONS=-Xmx96m"), directory, FailingService.class, arguments.split(" "));
    }
}
