package org.kindling.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.kindling.client.PeerClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

final class SharedRequestsTest {
    @Test
    void eightThreadsShareASecondRequestWhileTheFirstIsUnanswered() throws Exception {
        KeyPair key = Wallet.generate().key();
        Transaction transaction = new TransactionBody(
                        new NetworkId(Hash.ZERO),
                        1,
                        key.publicKey(),
                        0,
                        Amount.ZERO,
                        Height.of(9),
                        new Payload.Notarisation(Hash.ZERO),
                        Optional.empty())
                .sign(key);
        BlockingQueue<HttpExchange> held = new LinkedBlockingQueue<>();
        HttpServer peer = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        peer.createContext("/", held::add);
        peer.start();
        SharedRequests requests = new SharedRequests(
                PeerClient.of("http://127.0.0.1:" + peer.getAddress().getPort()));
        List<CompletableFuture<List<PeerReply>>> calls = new ArrayList<>();

        try {
            for (int threads : List.of(1, 8)) {
                for (int i = 0; i < threads; i++) {
                    calls.add(CompletableFuture.supplyAsync(
                            () -> requests.submit(List.of(InFlight.inDoubt(transaction))), ClientThreads.SENDERS));
                }
                String body = new String(held.take().getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                assertThat(body.split("\"transaction\"", -1)).hasSize(threads + 1);
            }
            assertThat(calls).noneMatch(CompletableFuture::isDone);
        } finally {
            peer.stop(0);
        }

        assertThat(calls)
                .allSatisfy(call -> assertThat(call.join()).singleElement().isInstanceOf(PeerReply.Failed.class));
    }
}
