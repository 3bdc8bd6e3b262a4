package org.kindling.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.kindling.api.books.MarksAnswer;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.client.internal.IdAccount;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;

/** Pays with ids through the queue of a wallet, and takes the word of its peer. */
record TrustedIdAccount(
        PeerClient peer, String account, WalletQueues queues, Wallet wallet, SigningTerms terms, Duration timeout)
        implements IdAccount {
    /** After this time the marks are asked for again, which may make sending needless. */
    private static final Duration SENDING_MAX = Duration.ofMillis(500);

    @Override
    public Address address() {
        return wallet.address();
    }

    @Override
    public Optional<IOException> obstacle() throws IOException {
        Optional<IOException> obstacle = RefusedException.ofPaymentIds(queues.checked(peer.network()));
        return obstacle.isEmpty() && lacksValidators()
                ? Optional.of(new RefusedException(
                        RefusedException.Reason.NO_VALIDATORS,
                        "payment ids need a network with validators; nothing was sent"))
                : obstacle;
    }

    private boolean lacksValidators() throws IOException {
        return peer.finality().state() == FinalitySummary.State.OFF;
    }

    @Override
    public MarksAnswer marks(List<Hash> marks) throws IOException {
        return IdAccount.ask(peer, account, marks);
    }

    @Override
    public List<Hash> cancelled(List<Hash> sent) throws IOException {
        return IdAccount.askCancelled(peer, account, sent);
    }

    @Override
    public List<Sent> send(List<Payload> payments) {
        List<CompletableFuture<Receipt>> receipts = queues.sendAll(
                wallet,
                payments.stream()
                        .map(payment -> new WalletQueues.Order(payment, Optional.empty(), terms, SENDING_MAX))
                        .toList());
        List<Sent> sent = new ArrayList<>();
        for (int i = 0, end = receipts.size(); i < end; i++) {
            try {
                sent.add(new Sent(Optional.of(receipts.get(i).join().id()), Optional.empty()));
            } catch (CompletionException e) {
                while (end > i + 1 && receipts.get(end - 1).cancel(false)) {
                    end--;
                }
                if (e.getCause() instanceof OutcomeUnknownException unknown) {
                    sent.add(
                            new Sent(Optional.of(unknown.id()), Optional.ofNullable((IOException) unknown.getCause())));
                } else if (e.getCause() instanceof IOException failure) {
                    sent.add(new Sent(Optional.empty(), Optional.of(failure)));
                } else {
                    throw e;
                }
            }
        }
        return sent;
    }

    @Override
    public void fill(long nonce) throws IOException {
        wallet.exclusively(() -> new TransactionSender(peer, Duration.ZERO)
                .sendNew(terms.sign(
                        queues.ask(wallet, terms).withNonce(nonce),
                        new Payload.Notarisation(Hash.ZERO),
                        Optional.empty())));
    }
}
