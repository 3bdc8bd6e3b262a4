package org.kindling.bench.network;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.kindling.api.PeerRoutes;
import org.kindling.api.json.Json;
import org.kindling.api.json.JsonInline;
import org.kindling.api.ledger.SubmitRequest;
import org.kindling.bench.Rounding;
import org.kindling.client.PeerDirectory;
import org.kindling.client.wallet.Wallet;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.localnet.DistinctMessages;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalNetworkBuilder;
import org.kindling.localnet.LocalPeer;
import org.kindling.localnet.load.Payer;
import org.kindling.localnet.process.StartFailed;
import org.kindling.peer.lab.scenario.measure.Distribution;

/**
 * Measures how fast one validator, a process of its own, acknowledges payments. Each acknowledgement follows a sync of
 * the disk, whose time is measured in the same run as the limit of one connection.
 */
public final class PaymentsBench {
    private static final int SYNCS = 500;
    private static final int SYNCED_BYTES = 200;

    private final RequestLoad load;
    private final Path directory;
    private final Consumer<String> progress;

    /** @param directory directory for the data of the peer; not deleted */
    public PaymentsBench(RequestLoad load, Path directory, Consumer<String> progress) {
        this.load = load;
        this.directory = directory;
        this.progress = new DistinctMessages(progress);
    }

    /** The figures. */
    public record Result(
            @JsonInline RequestLoad load,
            @JsonInline RequestLoad.Result requests,
            double syncMillisMedian,
            Map<String, Double> cpuMillisByPart) {}

    public Result run() {
        LocalNetworkBuilder settings = LocalNetwork.builder(directory).peers(1).accounts(load.accounts());
        return BenchNetwork.measure(settings, progress, network -> {
            progress.accept("signing " + load.transactions() + " payments");
            List<List<String>> payments = sign(network);
            LocalPeer peer = network.peer(0);
            List<Long> process = List.of(peer.process().pid());
            try {
                RequestLoad.Server server = new RequestLoad.Server(
                        URI.create(peer.apiUrl() + PeerRoutes.SUBMIT.path()),
                        TextFile.value(peer.directory().resolve(PeerDirectory.TOKEN_FILE)),
                        answer -> answer.contains("\"detail\""));
                progress.accept("sending them");
                WorkByPart before = WorkByPart.of(process);
                RequestLoad.Result requests = load.send(server, payments);
                Map<String, Double> byPart = WorkByPart.of(process).since(before, load.transactions());
                return new Result(load, requests, syncMillis(), byPart);
            } catch (IOException e) {
                throw new StartFailed("'" + directory + "' cannot be used: " + FileFailure.reason(e), e);
            }
        });
    }

    private List<List<String>> sign(LocalNetwork network) {
        List<Wallet> wallets =
                IntStream.range(0, load.accounts()).mapToObj(network::wallet).toList();
        return load.turns().stream()
                .map(own -> own.parallelStream()
                        .map(turn -> Payer.sign(
                                network.spec(),
                                wallets.get(turn.account()).key(),
                                turn.nonce(),
                                wallets.get((turn.account() + 1) % wallets.size())
                                        .address()))
                        .map(payment -> Json.write(SubmitRequest.of(payment)))
                        .toList())
                .toList();
    }

    /** The median time to append as many bytes as a payment has to a file, and to sync it. */
    private double syncMillis() throws IOException {
        List<Double> millis = new ArrayList<>();
        try (FileChannel file =
                FileChannel.open(directory.resolve("synced"), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (int i = 0; i < SYNCS; i++) {
                long start = System.nanoTime();
                file.write(ByteBuffer.allocate(SYNCED_BYTES));
                file.force(false);
                millis.add((System.nanoTime() - start) / 1e6);
            }
        }
        return Rounding.thousandths(new Distribution(millis).median());
    }
}
