package org.kindling.client.tab;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.client.http.ProblemException;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.club.tab.RunningTotal;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Wait;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.proof.Charter;

/** Sends one settlement for each of some tabs: free if the ledger takes that, and else as an ordinary transaction. */
final class SettlementRound {
    private static final long DAY_MILLIS = 86_400_000;

    /** How long the transactions of an earlier round may take to get into a block. */
    private static final Duration BLOCK_TIMEOUT = Duration.ofSeconds(10);

    private final LedgerAccess peer;
    private final @Nullable TabSender sender;
    private final Charter charter;
    private final Map<Tab, Attempt> attempts = new LinkedHashMap<>();
    private final Map<Tab, IOException> unclosed = new HashMap<>();
    private final Wait forBlocks = Wait.upTo(BLOCK_TIMEOUT);
    private boolean hasSigned;

    private record Attempt(
            HeldTab before,
            boolean closes,
            @Nullable Hash transaction,
            @Nullable IOException failure) {
        boolean isDone(Tab.Status status) {
            return status.stage() == Tab.Stage.CLOSED || (!closes && status.paid() >= before.collectable());
        }
    }

    SettlementRound(LedgerAccess peer, @Nullable TabSender sender, Charter charter) {
        this.peer = peer;
        this.sender = sender;
        this.charter = charter;
    }

    /** @param head an act names what was paid in the newest block; a lie only gets the act refused */
    static Optional<PledgeAct.Settle> act(HeldTab tab, TabAnswer head, boolean closes) throws IOException {
        try {
            return new RunningTotal(tab.terms(), head.paid(), tab.total(), tab.sinceMillis())
                    .settlement(tab.latest(), closes);
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "the peer contradicts the terms of tab " + tab.id().shortHex(), e);
        }
    }

    void send(HeldTab tab, boolean closes) throws InterruptedIOException {
        try {
            attempts.put(
                    tab.terms(), new Attempt(tab, closes, submit(tab, closes).orElse(null), null));
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("interrupted while settling");
            }
            attempts.put(tab.terms(), new Attempt(tab, closes, null, e));
            // A payee that cannot close, as for lack of a fee, must still be paid.
            if (closes && tab.unsettled() > 0) {
                send(tab, /* closes= */ false);
                unclosed.put(tab.terms(), e);
            }
        }
    }

    void refuse(HeldTab tab, IOException reason) {
        attempts.put(tab.terms(), new Attempt(tab, /* closes= */ true, null, reason));
    }

    /** Empty if a block has it already. */
    private Optional<Hash> submit(HeldTab tab, boolean closes) throws IOException {
        boolean isFree = !closes || tab.collectable() == tab.terms().amount().units();
        if (isFree) {
            try {
                awaitBlock(tab.terms().pledge().collector().publicKey());
                Optional<PledgeAct.Settle> act = missing(tab, closes);
                return act.isEmpty() ? Optional.empty() : Optional.of(sendFree(act.get()));
            } catch (IOException e) {
                if (sender == null || !(e instanceof ProblemException || e.getCause() instanceof ProblemException)) {
                    throw e;
                }
            }
        }
        TabSender signer = Objects.requireNonNull(sender);
        // Otherwise each round would add a transaction while the ledger stalls.
        if (!hasSigned && !awaitBlock(signer.account())) {
            throw new IOException("earlier transactions of the wallet still wait for a block");
        }
        Optional<PledgeAct.Settle> act = missing(tab, closes);
        if (act.isEmpty()) {
            return Optional.empty();
        }
        hasSigned = true;
        return Optional.of(signer.send().of(Payload.Pledging.of(act.get())));
    }

    private Optional<PledgeAct.Settle> missing(HeldTab tab, boolean closes) throws IOException {
        TabAnswer head = peer.read(PeerRoutes.TAB.at(tab.id().hex()));
        return head.state() == TabAnswer.State.CLOSED ? Optional.empty() : act(tab, head, closes);
    }

    /** The same act is the same transaction for a day. */
    private Hash sendFree(PledgeAct.Settle act) throws IOException {
        KeyPair key = act.pledge().collector();
        Transaction transaction = new TransactionBody(
                        charter.network(),
                        charter.rules().rulesId(),
                        key.publicKey(),
                        account(key.publicKey()).nonce(),
                        Amount.ZERO,
                        Height.of((System.currentTimeMillis() / DAY_MILLIS + 2) * DAY_MILLIS),
                        Payload.Pledging.free(act))
                .sign(key);
        peer.submit(transaction);
        return transaction.id();
    }

    /** Whether the transactions of a key that wait now get into a block in time. */
    private boolean awaitBlock(PublicKey key) throws IOException {
        AccountAnswer before = account(key);
        return before.nonce() >= before.nextNonce()
                || forBlocks.until(() -> account(key).nonce() >= before.nextNonce());
    }

    private AccountAnswer account(PublicKey key) throws IOException {
        return peer.read(
                PeerRoutes.ACCOUNT.at(Address.of(key).text(charter.rules().addressPrefix())));
    }

    List<Tab> awaited() {
        return attempts.values().stream()
                .filter(attempt -> attempt.failure() == null)
                .map(attempt -> attempt.before().terms())
                .toList();
    }

    boolean isDone(TabStore.Seen seen) {
        return Objects.requireNonNull(attempts.get(seen.terms())).isDone(seen.status());
    }

    private static Optional<IOException> missingCheque(HeldTab tab) {
        return tab.collectable() == tab.total()
                ? Optional.empty()
                : Optional.of(new IOException("the ledger has lost a settlement whose cheque is not in this till;"
                        + " the payer's next purchase makes up for it,"
                        + " or give its latest cheque ('kindling tab proof --cheque')" + " to 'kindling tab resume'"));
    }

    List<Settlement> results(Till till) throws IOException {
        List<Settlement> results = new ArrayList<>();
        for (Attempt attempt : attempts.values()) {
            HeldTab after = till.tab(attempt.before().id()).orElse(attempt.before());
            Optional<Hash> id = Optional.ofNullable(attempt.transaction());
            Optional<IOException> failure = attempt.isDone(after.status())
                    ? Optional.ofNullable(unclosed.get(after.terms()))
                            .or(() -> missingCheque(after))
                            .filter(any -> after.isOpen())
                    : Optional.ofNullable(attempt.failure())
                            .or(() -> id.map(Tabs::notFinal))
                            .or(() -> Optional.of(new IOException("an earlier settlement is not final yet")));
            results.add(new Settlement(
                    after, after.status().paid() - attempt.before().status().paid(), id, failure));
        }
        return results;
    }
}
