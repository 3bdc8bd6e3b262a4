package org.kindling.cli.once;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.api.wallet.Cursor;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.client.light.FinalWatch;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.proof.WalletLink;

/** Adds up what an address receives in the stream of docs/api.md, up to the reference {@link #LAST}. */
final class Shop {
    static final String LAST = "closing-time";

    private final String address;
    private String cursor;
    private long sum;

    Shop(String address, long afterHeight) {
        this.address = address;
        this.cursor = Long.toString(afterHeight);
    }

    /** @param readsMovements false for a shop from an earlier manual, which reads {@code payments} */
    long follow(List<String> urls, boolean readsMovements) throws IOException {
        for (int attempt = 0; ; attempt++) {
            URI uri = URI.create(urls.get(attempt % urls.size()) + "/v1/events/final?address=" + address
                    + "&kind=payment&after=" + cursor);
            try (InputStream in = new BufferedInputStream(
                    uri.toURL().openConnection(Proxy.NO_PROXY).getInputStream())) {
                while (true) {
                    String line = Gateway.line(in);
                    if (line.startsWith("data:")) {
                        book(Program.JSON.readTree(line.substring("data:".length())), readsMovements);
                        if (line.contains(LAST)) {
                            return sum;
                        }
                    }
                }
            } catch (IOException cut) {
                Cluster.pause(200);
            }
        }
    }

    /** The same through a {@link VerifiedClient}. */
    long watch(WalletLink link) throws IOException, MalformedException {
        Address own = Address.parse("kd", address);
        while (true) {
            try {
                FinalWatch watch =
                        FinalWatch.ofMovements(List.of(address), Set.of(FinalEvent.Kind.PAYMENT), Cursor.parse(cursor));
                VerifiedClient.connect(link, Wallet.generate()).watch(watch, event -> book(event, own));
                return sum;
            } catch (IOException refused) {
                Cluster.pause(200);
            }
        }
    }

    private boolean book(VerifiedClient.Final event, Address own) {
        sum += event.movements().stream()
                .filter(each -> each.payee().equals(Optional.of(own)))
                .mapToLong(each -> each.amount().units())
                .sum();
        cursor = event.cursor().toString();
        return !Payloads.transfer(event.body().payload())
                .flatMap(Payload.Transfer::reference)
                .equals(Optional.of(LAST));
    }

    private void book(JsonNode event, boolean readsMovements) {
        for (JsonNode each : readsMovements ? event.path("movements") : event.at("/transaction/payments")) {
            if (each.path(readsMovements ? "payee" : "to").asText().equals(address)) {
                sum += each.path("amount").asLong();
            }
        }
        cursor = event.path("cursor").asText();
    }
}
