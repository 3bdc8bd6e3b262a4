package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.chain.FinalityAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.support.ExitCode;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.MinedNetwork;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.CapsuleFile;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IdentityCodec;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/** Output of {@code kindling doctor}. */
final class DoctorIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void capsuleIsTestedThroughTheProxyOnly() throws Exception {
        Capsule capsule = new Capsule(
                new NetworkId(Hash.sha256(new byte[] {1})),
                List.of("http://tracker.invalid:7070"),
                List.of(new Door(NodeId.of(DevKeys.key("any", 1).publicKey()), new Endpoint("peer.invalid", 7000))),
                new VouchedBlock(Height.GENESIS, Hash.ZERO));

        CommandOutput output =
                CommandOutput.by("doctor", "--join", capsule.text(), "--proxy", "socks5://127.0.0.1:1", "--json");

        assertThat(output.exitCode()).isEqualTo(ExitCode.FAILED.code());
        JsonNode ways = JSON.readTree(output.out()).path("ways");
        assertThat(ways).hasSize(2).allSatisfy(source -> {
            assertThat(source.path("standing").asText()).isEqualTo("fails");
            assertThat(source.path("state").asText()).contains("by way of the proxy 127.0.0.1:1");
        });
    }

    @Test
    @Tag("processes")
    void everyPeerOfACapsuleFileIsTested(@TempDir Path directory) throws Exception {
        NetworkSpec spec =
                MinedNetwork.spec(new MinedNetwork.Plan("village", "kd", 0, 1_000, 20_000, 1_000, 50, List.of()));
        List<PeerRecord> records = new ArrayList<>();
        for (int i = 1; i <= 30; i++) {
            KeyPair key = DevKeys.key("any", i);
            List<Endpoint> closed = List.of(new Endpoint("127.0.0.1", i));
            records.add(PeerRecord.of(key, spec.id(), 0, closed, 1));
        }
        Capsule capsule = new Capsule(spec.id(), List.of(), List.of(), new VouchedBlock(Height.GENESIS, Hash.ZERO));
        Path file = Files.write(
                directory.resolve("long.capsule"), IdentityCodec.encode(new CapsuleFile(capsule, spec, records)));

        CommandOutput output = CommandOutput.by("doctor", "--join", file.toString());

        assertThat(output.exitCode()).isEqualTo(ExitCode.FAILED.code());
        assertThat(output.out()).contains("0 trackers, 30 peers", "0 of 30 addresses work", "127.0.0.1:30");
    }

    @Test
    void peerAndCapsuleCannotBeCombined() {
        for (String option : List.of("--data=me", "--api=http://127.0.0.1:1")) {
            CommandOutput output = CommandOutput.by("doctor", option, "--join", "kindling:abc");

            assertThat(output.exitCode()).as(output.err()).isEqualTo(ExitCode.USAGE.code());
            assertThat(output.err()).contains("--join", option.split("=", 2)[0]);
        }
    }

    @Test
    void incompleteHistoriesAndRepairedFilesAreReportedWithARemedy() throws Exception {
        String status = "{'links':4,'storage':'fine','endpoints':['203.0.113.7:7000'],'index':{'height':12,"
                + "'target':90,'complete':false,'reason':'failed','words':'indexed up to height 12 of 90',"
                + "'remedy':'make room'},'repairs':{'count':2,'latest':[{'at':'2026-01-01T00:00:00Z',"
                + "'kind':'damage-skipped','file':'blocks.log','words':'one block is damaged','remedy':'check the disk',"
                + "'ordinary':false},{'at':'2026-01-01T00:00:00Z','kind':'made-again','file':'index',"
                + "'words':'the previous run ended suddenly','remedy':'nothing','ordinary':true}]}}";
        try (CannedResponses peer = peerWith(status)) {
            CommandOutput text = CommandOutput.by("doctor", "--api", peer.url());
            CommandOutput json = CommandOutput.by("doctor", "--api", peer.url(), "--json");
            CommandOutput overview = CommandOutput.by("status", "--api", peer.url());

            assertThat(text.exitCode()).isEqualTo(ExitCode.FAILED.code());
            assertThat(text.out())
                    .contains("! indexed up to height 12 of 90\n  make room")
                    .contains("damage-skipped blocks.log: one block is damaged", "check the disk")
                    .doesNotContain("ended suddenly");
            JsonNode report = JSON.readTree(json.out());
            assertThat(report.path("complaints").path(0).path("reason").asText())
                    .isEqualTo("history-incomplete");
            assertThat(report.path("repairs").path("count").asInt()).isEqualTo(2);
            assertThat(overview.out())
                    .contains("history   incomplete: indexed up to height 12 of 90", "one block is damaged");
        }
    }

    @Test
    void aCopiedDataDirectoryIsReportedWithARemedy() throws Exception {
        String status = "{'links':1,'storage':'fine','endpoints':['203.0.113.7:7000'],'duplicateNode':{"
                + "'lastSeen':'2026-01-01T00:00:00Z','words':'same node key','remedy':'use a new directory'}}";
        try (CannedResponses peer = peerWith(status)) {
            assertThat(CommandOutput.by("doctor", "--api", peer.url()).out())
                    .contains("! same node key\n  use a new directory");
            assertThat(CommandOutput.by("status", "--api", peer.url()).out())
                    .contains("duplicate same node key; use a new directory");
        }
    }

    @Test
    void sourcesOfAPeerAreListedWithTheirNextTry() throws Exception {
        String source = "{'kind':'tracker','name':'http://t','standing':'suspect','state':'it hides 3 of 5',"
                + "'nextTry':'2026-01-01T00:00:00Z'}";
        String status =
                "{'links':4,'storage':'fine','endpoints':['203.0.113.7:7000'],'discovery':{'known':9,'sources':["
                        + source + "]}}";
        try (CannedResponses peer = peerWith(status)) {
            CommandOutput output = CommandOutput.by("doctor", "--api", peer.url(), "--json");

            JsonNode listed = JSON.readTree(output.out()).path("ways").path(0);
            assertThat(output.exitCode()).isEqualTo(ExitCode.FAILED.code());
            assertThat(listed.path("standing").asText()).isEqualTo("suspect");
            assertThat(listed.path("works").asBoolean(true)).isFalse();
            assertThat(listed.path("nextTry").asText()).isEqualTo("2026-01-01T00:00:00Z");
        }
    }

    private static CannedResponses peerWith(String status) throws Exception {
        return new CannedResponses(Map.of(
                "/v1/status", SampleJson.text(status, StatusAnswer.class),
                "/v1/finality", SampleJson.text("{}", FinalityAnswer.class),
                "/readyz", "{\"status\":\"ready\"}"));
    }
}
