package org.kindling.localnet.show;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.kindling.localnet.compare.Submission;
import org.kindling.peer.lab.compare.DoubleSpends;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * Submits payments, each through the API that its member uses.
 *
 * <p>The members take turns. Rationale: with random payers, a share of twenty payments is often far from the share of
 * the members that can pay.
 */
final class PaymentSubmitter {
    /** Peers refuse payments that are valid for much longer. */
    private static final Height EXPIRY = Height.of(1_000_000);

    private final LiveNetwork network;
    private final Executor workers;
    private int turn;

    /** @param workers run requests, which block */
    PaymentSubmitter(LiveNetwork network, Executor workers) {
        this.network = network;
        this.workers = workers;
    }

    /** Lets one member pay that runs, has joined before and waits for no answer. Call this on one thread. */
    void payOnce(double second) {
        List<Member> payers = new ArrayList<>(network.members().stream()
                .filter(member -> member.isAlive() && member.hasJoined())
                .toList());
        Collections.rotate(payers, -turn++);
        for (Member payer : payers) {
            if (payer.beginPayment()) {
                Address payee =
                        Address.of(payers.get(payers.size() - 1).account().publicKey());
                workers.execute(() -> {
                    try {
                        pay(payer, payee, second);
                    } finally {
                        payer.endPayment();
                    }
                });
                return;
            }
        }
    }

    private void pay(Member payer, Address payee, double second) {
        Optional<ApiClient> api = network.api(payer);
        if (api.isEmpty()) {
            network.payments().failed(second);
            return;
        }
        try {
            if (payer.nonce() < 0) {
                payer.setNonce(nextNonce(api.get(), Address.of(payer.account().publicKey())));
            }
        } catch (IOException unreachable) {
            network.payments().failed(second);
            return;
        }
        Transaction payment = payment(payer, payee);
        Hash id = payment.id();
        network.payments().submitted(id, second);
        Submission answer = network.submit(api.get(), payer, payment);
        if (answer == Submission.ACCEPTED) {
            payer.setNonce(payer.nonce() + 1);
        } else {
            payer.setNonce(-1);
            network.payments().failed(id);
        }
    }

    /** Pays the same money to a member on each side of the split; each hands its payment to the ledger that it uses. */
    void spendTwice() {
        List<Member> payees = Stream.of(false, true)
                .flatMap(isCutOff -> network.members().stream()
                        .filter(member -> member.isAlive() && member.hasJoined())
                        .filter(member -> network.cutOff().contains(member.number()) == isCutOff)
                        .limit(1))
                .toList();
        DoubleSpends doubleSpends = network.doubleSpends();
        long nonce = 0;
        Map<Member, ApiClient> reachable = new HashMap<>();
        for (Member payee : payees) {
            Optional<ApiClient> api = network.api(payee);
            try {
                if (api.isPresent()) {
                    nonce = Math.max(nonce, nextNonce(api.get(), doubleSpends.payer()));
                    reachable.put(payee, api.get());
                }
            } catch (IOException unreachable) {
                // its payment is not accepted
            }
        }
        List<Transaction> two = doubleSpends.attempt(
                nonce, network.plan().account(0), network.plan().account(1));
        for (int i = 0; i < payees.size(); i++) {
            ApiClient api = reachable.get(payees.get(i));
            if (api != null && network.submit(api, payees.get(i), two.get(i)) == Submission.ACCEPTED) {
                doubleSpends.accepted(two.get(i).id());
            }
        }
    }

    private long nextNonce(ApiClient api, Address payer) throws IOException {
        String address = payer.text(network.plan().spec().addressPrefix());
        return api.read("/v1/accounts/" + address).path("nextNonce").asLong();
    }

    private Transaction payment(Member payer, Address payee) {
        return new TransactionBody(
                        network.plan().spec().id(),
                        network.plan().spec().branch(),
                        payer.account().publicKey(),
                        payer.nonce(),
                        Amount.of(1),
                        EXPIRY,
                        Payload.Transfer.to(payee, Amount.of(1)))
                .sign(payer.account());
    }
}
