package org.kindling.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.json.Json;
import org.kindling.bench.file.FilesBench;
import org.kindling.bench.ledger.StallBench;
import org.kindling.bench.ledger.StartupBench;
import org.kindling.bench.ledger.StorageBench;
import org.kindling.bench.network.ChequesBench;
import org.kindling.bench.network.ClientsBench;
import org.kindling.bench.network.MemoryBench;
import org.kindling.bench.network.PartnersBench;
import org.kindling.bench.network.PropagationBench;
import org.kindling.localnet.process.StartFailed;

/** Every benchmark of peers runs to its end and prints figures; how good they are depends on the machine. */
@Tag("processes")
final class PeerBenchesIT {
    @TempDir
    private Path directory;

    @Test
    void propagationOfPaymentsAndBlocksIsMeasured() throws Exception {
        PropagationBench.Load load = new PropagationBench.Load(3, 20, 300, 1, 1, Optional.of(Duration.ofSeconds(1)));

        JsonNode result =
                new ObjectMapper().readTree(Json.write(new PropagationBench(load, directory, message -> {}).run()));

        assertThat(result.path("paymentMillis").path("median").asDouble()).isPositive();
        assertThat(result.path("paymentsInBlock").path("median").asDouble()).isGreaterThanOrEqualTo(270);
    }

    @Test
    void theJavaClientPaysInEachWayWithoutARefusal() {
        ClientsBench.Result result =
                new ClientsBench(/* threads= */ 4, /* transactions= */ 200, directory, message -> {}).run();

        assertThat(result.ownWalletsPerSecond()).isPositive();
        assertThat(result.oneWalletPerSecond()).isPositive();
        assertThat(result.oneThreadPerSecond()).isPositive();
        assertThat(result.oneAtATimePerSecond()).isPositive();
    }

    @Test
    void chequesAreComparedWithAppendsAndTakeTwoTransactions() {
        ChequesBench.Result result = new ChequesBench(
                        new ChequesBench.Load(/* purchases= */ 50, /* callers= */ 2), directory, message -> {})
                .run();

        assertThat(result.oneCaller().chequesPerSecond()).isPositive();
        assertThat(result.severalCallers().chequesPerSecond()).isPositive();
        assertThat(result.transactions()).isEqualTo(2);
        assertThat(result.settledUnits()).isEqualTo(50);
    }

    @Test
    void paymentsToAPartnerAreTimedAndTheirClaimsAreSmall() {
        PartnersBench.Result result = new PartnersBench(1, directory, message -> {}).run();

        assertThat(result.outOfRestMillis().median()).isPositive();
        assertThat(result.claimBytes().worst()).isBetween(1L, 4_000L);
    }

    @Test
    void storageIsComparedWithAPlainFile() throws Exception {
        JsonNode result = new ObjectMapper()
                .readTree(Json.write(new StorageBench(2_000, 10_000, directory, message -> {}).run()));

        assertThat(result.path("blocks").asInt()).isEqualTo(2);
        assertThat(result.path("shareOfRaw").asDouble()).isPositive();
        assertThat(result.path("microsToApplyAPayment").path("10000Accounts").asDouble())
                .isPositive();
        assertThat(result.path("microsPerTransaction").path("10000Accounts"))
                .hasSize(6)
                .allSatisfy(part -> assertThat(part.asDouble()).isPositive());
    }

    @Test
    void startsAfterACleanStopAndAfterKillAreMeasured() throws Exception {
        JsonNode result =
                new ObjectMapper().readTree(Json.write(new StartupBench(2_000, 1, directory, message -> {}).run()));

        assertThat(result.path("afterCleanStopSeconds").asDouble()).isPositive();
        assertThat(result.path("afterKillSeconds").asDouble()).isPositive();
    }

    @Test
    void aStalledPeerIsComparedWithAHealthyOne() throws Exception {
        JsonNode result =
                new ObjectMapper().readTree(Json.write(new StallBench(200, 1, directory, message -> {}).run()));

        assertThat(result.path("stalled").path("slotsNotFinal").asInt()).isGreaterThanOrEqualTo(200);
        assertThat(result.path("healthy").path("slotsNotFinal").asInt()).isEqualTo(2);
        assertThat(result.path("stalledToHealthy"))
                .hasSize(4)
                .allSatisfy(ratio -> assertThat(ratio.asDouble()).isPositive());
    }

    @Test
    void filesAreTimedFromOnePeerToAnother() throws Exception {
        FilesBench.Load load = new FilesBench.Load(/* fileBytes= */ 20_000, /* files= */ 3, /* rounds= */ 1);
        FilesBench.Rivals none = new FilesBench.Rivals(Optional.empty(), Optional.empty());

        JsonNode result =
                new ObjectMapper().readTree(Json.write(new FilesBench(load, none, directory, message -> {}).run()));

        assertThat(result.at("/kindling/seconds").asDouble()).isPositive();
        assertThat(result.at("/kindling/addSeconds").asDouble()).isPositive();
        assertThat(result.at("/kindling/receiverPeakMiB").asLong()).isPositive();
        assertThat(result.has("libtorrent")).isFalse();
    }

    @Test
    void aMissingProgramToCompareFilesWithIsNamed() {
        FilesBench.Load load = new FilesBench.Load(/* fileBytes= */ 20_000, /* files= */ 1, /* rounds= */ 1);
        String missing = directory.resolve("no-ipfs").toString();
        FilesBench.Rivals rivals = new FilesBench.Rivals(Optional.empty(), Optional.of(missing));

        assertThatThrownBy(() -> new FilesBench(load, rivals, directory, message -> {}).run())
                .isInstanceOf(StartFailed.class)
                .hasMessageContainingAll("--kubo must name", missing);
    }

    @Test
    void memoryIsMeasuredIdleAndUnderLoad() throws Exception {
        MemoryBench.Plan plan = new MemoryBench.Plan(1, Duration.ofSeconds(1), 2_000);

        JsonNode result =
                new ObjectMapper().readTree(Json.write(new MemoryBench(plan, directory, message -> {}).run()));

        assertThat(result.path("idleMiB").asLong())
                .isGreaterThan(result.path("emptyJvmMiB").asLong());
    }
}
