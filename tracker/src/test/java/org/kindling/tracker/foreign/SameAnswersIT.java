package org.kindling.tracker.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.bittorrent.SwarmEvent;
import org.kindling.tracker.FutureResult;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.TrackerOptions;
import org.kindling.tracker.directory.BareLimits;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.SwarmRule;

/** Sends the same requests to opentracker and to this tracker, which serve the same swarm. */
@Tag("interop")
final class SameAnswersIT {
    private static final InfoHash SWARM = new InfoHash(Bytes.fromHex("dd".repeat(20)));
    private static final InfoHash ANOTHER = new InfoHash(Bytes.fromHex("ee".repeat(20)));
    private static final String ID = "&peer_id=-XX0000-abcdefghijkl";
    private static final String GOOD = "announce?info_hash=" + "%dd".repeat(20) + ID + "&left=5&compact=1";

    @TempDir
    private Path directoryPath;

    private Vertx vertx;
    private Tracker tracker;
    private Opentracker opentracker;

    @BeforeEach
    void start() throws IOException {
        vertx = Vertx.vertx();
        BareLimits onlyThat = BareLimits.standard().with(SwarmRule.only(List.of(SWARM)));
        tracker = FutureResult.now(Tracker.start(
                vertx, TrackerOptions.standard().with(DirectoryLimits.standard().with(onlyThat))));
        opentracker = Opentracker.begin(directoryPath, SWARM);
    }

    @AfterEach
    void stop() {
        opentracker.close();
        FutureResult.now(vertx.close());
    }

    @Test
    void bothReturnTheSamePeersOverHttp() {
        returnTheSamePeers(
                new HttpSwarmClient(tracker.url()), new HttpSwarmClient("http://127.0.0.1:" + opentracker.port()));
    }

    @Test
    void bothReturnTheSamePeersOverUdp() throws Exception {
        try (UdpSwarmClient here = new UdpSwarmClient(tracker.port());
                UdpSwarmClient there = new UdpSwarmClient(opentracker.port())) {
            returnTheSamePeers(here, there);
        }
    }

    private static void returnTheSamePeers(SwarmClient here, SwarmClient there) {
        List<SwarmClient.Question> questions = List.of(
                new SwarmClient.Question(SWARM, 7_001, 0, SwarmEvent.STARTED),
                new SwarmClient.Question(SWARM, 7_002, 5, SwarmEvent.STARTED),
                new SwarmClient.Question(SWARM, 7_003, 5, SwarmEvent.REGULAR),
                new SwarmClient.Question(SWARM, 7_002, 5, SwarmEvent.REGULAR),
                new SwarmClient.Question(SWARM, 7_002, 5, SwarmEvent.STOPPED),
                new SwarmClient.Question(SWARM, 7_099, 5, SwarmEvent.STOPPED),
                new SwarmClient.Question(SWARM, 7_004, 5, SwarmEvent.STARTED));
        for (SwarmClient.Question question : questions) {
            assertThat(here.announce(question)).as("%s", question).isEqualTo(there.announce(question));
        }
        assertThat(here.size(SWARM)).isEqualTo(there.size(SWARM));

        SwarmClient.Question unserved = new SwarmClient.Question(ANOTHER, 7_001, 5, SwarmEvent.STARTED);
        assertThat(List.of(here.announce(unserved), there.announce(unserved))).containsOnly(SwarmClient.REFUSED);
    }

    @Test
    void bothRefuseTheSameRequests() {
        for (String query : List.of(
                "announce",
                "announce?" + ID.substring(1) + "&port=7001",
                "announce?info_hash=abc" + ID + "&port=7001",
                "announce?info_hash=" + "%ee".repeat(20) + ID + "&port=7001&compact=1",
                "announce?info_hash=" + "%dd".repeat(20) + "&peer_id=short&port=7001",
                GOOD + "&port=70000",
                GOOD + "&port=abc",
                "scrape?info_hash=abc",
                "nonsense")) {
            assertThat(verdicts(query)).as(query).containsOnly(AnnounceVerdict.REFUSED);
        }
    }

    @Test
    void bothAnswerTheSameRequests() {
        for (String query : List.of(
                GOOD + "&port=7001",
                GOOD + "&port=7001&event=nonsense",
                GOOD + "&port=7001&corrupt=0&key=1234&supportcrypto=1",
                GOOD + "&port=0",
                "scrape?info_hash=" + "%dd".repeat(20),
                "scrape?info_hash=" + "%ee".repeat(20))) {
            assertThat(verdicts(query)).as(query).containsOnly(AnnounceVerdict.ANSWERED);
        }
    }

    /**
     * Intended differences: BEP 3 defines the dictionary form and requires a peer id, a useless number of wanted peers
     * is no reason to refuse, and the list of all swarms is not public.
     */
    @Test
    void differInFourRequests() {
        Map<String, List<AnnounceVerdict>> verdicts = new LinkedHashMap<>();
        verdicts.put("compact=0", verdicts((GOOD + "&port=7001").replace("compact=1", "compact=0")));
        verdicts.put("no peer id", verdicts((GOOD + "&port=7001").replace(ID, "")));
        verdicts.put("numwant=abc", verdicts(GOOD + "&port=7001&numwant=abc"));
        verdicts.put("all swarms", verdicts("scrape"));

        assertThat(verdicts)
                .containsEntry("compact=0", List.of(AnnounceVerdict.ANSWERED, AnnounceVerdict.REFUSED))
                .containsEntry("no peer id", List.of(AnnounceVerdict.REFUSED, AnnounceVerdict.ANSWERED))
                .containsEntry("numwant=abc", List.of(AnnounceVerdict.ANSWERED, AnnounceVerdict.REFUSED))
                .containsEntry("all swarms", List.of(AnnounceVerdict.REFUSED, AnnounceVerdict.ANSWERED));
    }

    /** The results of this tracker and of opentracker. */
    private List<AnnounceVerdict> verdicts(String query) {
        return List.of(
                AnnounceVerdict.of(tracker.url(), query),
                AnnounceVerdict.of("http://127.0.0.1:" + opentracker.port(), query));
    }
}
