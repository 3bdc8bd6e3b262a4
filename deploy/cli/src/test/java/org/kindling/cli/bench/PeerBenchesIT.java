package org.kindling.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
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
import org.kindling.cli.InstalledPeers;
import org.kindling.client.KindlingClient;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.process.StartFailed;
import org.kindling.tracker.Patience;

/** Each benchmark does the work that it reports, at its smallest size. Speeds depend on the machine. */
@Tag("processes")
@ExtendWith(InstalledPeers.class)
final class PeerBenchesIT {
    @TempDir
    private Path directory;

    @Test
    void propagationOfPaymentsAndBlocksIsMeasured() throws Exception {
        PropagationBench.Load load = new PropagationBench.Load(
                3,
                /* payments= */ 5,
                /* blockPayments= */ 120,
                /* blocks= */ 1,
                /* warmUpSlots= */ 0,
                Optional.of(Duration.ofSeconds(1)));

        JsonNode result =
                new ObjectMapper().readTree(Json.write(new PropagationBench(load, directory, message -> {}).run()));

        assertThat(result.path("paymentMillis").path("median").asDouble()).isPositive();
        assertThat(result.path("paymentsInBlock").path("median").asDouble()).isBetween(108.0, 120.0);
        long inBlocks = transactions(100, 125) - 5;
        assertThat(inBlocks % 120)
                .as("payments besides the timed ones and full blocks")
                .isZero();
    }

    @Test
    void theJavaClientPaysInEachWayWithoutARefusal() throws IOException {
        ClientsBench.Result result =
                new ClientsBench(/* threads= */ 4, /* transactions= */ 16, directory, message -> {}).run();

        // Four ways with a warm-up of a quarter, and a quarter of both one at a time.
        long payments = 4 * (4 + 16) + (1 + 4);
        assertThat(transactions(4, payments)).isEqualTo(payments);
        assertThat(List.of(
                        result.ownWalletsPerSecond(),
                        result.oneWalletPerSecond(),
                        result.oneThreadPerSecond(),
                        result.oneAtATimePerSecond()))
                .doesNotContain(0L);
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
        assertThat(directory.resolve("appends")).hasSize(50 * 320);
    }

    @Test
    void paymentsToAPartnerAreTimedAndTheirClaimsAreSmall() throws IOException {
        PartnersBench.Result result = new PartnersBench(1, directory, message -> {}).run();

        assertThat(result.outOfRestMillis().median()).isPositive();
        assertThat(result.claimBytes().worst()).isBetween(1L, 4_000L);
        try (LocalNetwork partner = LocalNetwork.start(directory.resolve("chess"), 1)) {
            KindlingClient client = partner.peer(0).client();
            assertThat(client.balance(partner.wallet(2)) - client.balance(partner.wallet(1)))
                    .as("units of the first payment, one out of rest and one awake")
                    .isEqualTo(3);
        }
    }

    @Test
    void storageIsComparedWithAPlainFile() throws Exception {
        JsonNode result = new ObjectMapper()
                .readTree(Json.write(new StorageBench(2_000, 10_000, directory, message -> {}).run()));

        assertThat(result.path("blocks").asInt()).isEqualTo(2);
        assertThat(Files.size(directory.resolve("raw")))
                .as("bytes of the plain file, with a signature and a key for each payment")
                .isBetween(2_000L * (64 + 32), Files.size(directory.resolve("peer/blocks.log")));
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
                new ObjectMapper().readTree(Json.write(new StartupBench(1, 1, directory, message -> {}).run()));

        assertThat(directory.resolve("peer/peer.log.old")).content().doesNotContain("ended suddenly");
        assertThat(directory.resolve("peer/peer.log")).content().contains("ended suddenly");
        assertThat(result.path("afterCleanStopSeconds").asDouble()).isPositive();
        assertThat(result.path("afterKillSeconds").asDouble()).isPositive();
    }

    @Test
    void aStalledPeerIsComparedWithAHealthyOne() throws Exception {
        JsonNode result =
                new ObjectMapper().readTree(Json.write(new StallBench(20, 1, directory, message -> {}).run()));

        assertThat(result.path("stalled").path("slotsNotFinal").asInt()).isBetween(20, 22);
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

        assertThat(directory.resolve("source").toFile().listFiles())
                .hasSize(3)
                .allSatisfy(file -> assertThat(file).hasSize(20_000));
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
        MemoryBench.Plan plan = new MemoryBench.Plan(1, Duration.ZERO, 200);

        JsonNode result =
                new ObjectMapper().readTree(Json.write(new MemoryBench(plan, directory, message -> {}).run()));

        assertThat(transactions(200, 200)).isEqualTo(200);
        assertThat(result.path("idleMiB").asLong())
                .isGreaterThan(result.path("emptyJvmMiB").asLong());
    }

    /** Starts the first peer that a benchmark has left, and counts the transactions of its first accounts. */
    private long transactions(int accounts, long least) throws IOException {
        try (LocalNetwork network = LocalNetwork.start(directory, 1)) {
            Patience.until("the peer has " + least + " transactions", () -> nonces(network, accounts) >= least);
            return nonces(network, accounts);
        }
    }

    private static long nonces(LocalNetwork network, int accounts) throws IOException {
        KindlingClient client = network.peer(0).client();
        long sum = 0;
        for (int account = 0; account < accounts; account++) {
            sum += client.peer()
                    .account(client.address(network.wallet(account)))
                    .nextNonce();
        }
        return sum;
    }
}
