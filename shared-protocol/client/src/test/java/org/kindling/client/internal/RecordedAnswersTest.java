package org.kindling.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.kindling.api.json.Json;
import org.kindling.client.PeerClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentId;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** Java reads the recorded cases as JavaScript does. */
final class RecordedAnswersTest {
    record Cases(List<Mark> marks, List<String> invalidIds, List<Recorded> answers) {}

    record Mark(String id, Hash mark) {}

    record Recorded(String name, int status, String contentType, String body, String reading) {}

    private final Cases cases =
            Json.read(Files.readString(Path.of("../web/src/test/resources/submissions.json")), Cases.class);

    RecordedAnswersTest() throws IOException {}

    @Test
    void idsHaveTheirMarks() {
        assertThat(cases.marks())
                .isNotEmpty()
                .allSatisfy(each -> assertThat(new PaymentId(each.id()).mark()).isEqualTo(each.mark()));
        assertThat(cases.invalidIds())
                .isNotEmpty()
                .allSatisfy(id -> assertThatIllegalArgumentException().isThrownBy(() -> new PaymentId(id)));
    }

    @Test
    void eachAnswerHasItsReadingAndNoneRefutesAPayment() throws IOException {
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
        Queue<Recorded> left = new ConcurrentLinkedQueue<>(cases.answers());
        HttpServer gateway = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        gateway.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                Recorded answer = left.remove();
                byte[] body =
                        answer.body().replace("$ID", transaction.id().hex()).getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().set("Content-Type", answer.contentType());
                exchange.getResponseHeaders().set("Connection", "close");
                exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            }
        });
        gateway.start();
        try {
            SharedRequests requests = new SharedRequests(
                    PeerClient.of("http://127.0.0.1:" + gateway.getAddress().getPort()));

            assertThat(cases.answers()).isNotEmpty().allSatisfy(answer -> {
                InFlight sent = InFlight.forTrustedPeer(transaction, Optional.of("0".repeat(32)));
                sent.replied(requests.submit(List.of(sent)).get(0));
                assertThat(sent.acknowledgement().isPresent() ? "accepted" : Slug.of(sent.reason()))
                        .isEqualTo(answer.reading());
                assertThat(sent.isNotMade()).isFalse();
            });
        } finally {
            gateway.stop(0);
        }
    }
}
