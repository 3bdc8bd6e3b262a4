package org.kindling.peer.core.transaction;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.state.Quota;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;

/**
 * Decides which transactions of one request continue the nonces of their senders. Those replace nothing, and leave no
 * gap. It only selects: each still gets its verdict when it is submitted.
 *
 * <p>Rationale: a client can then sign several payments ahead with a nonce that it remembers. If one of them is
 * refused, the later ones would otherwise be acknowledged, and wait behind its nonce.
 */
public final class NextInLine {
    private final Mempool mempool;
    private final OwnTransactions own;
    private final StateTrie state;
    private final Height height;
    private final Map<Address, Line> lines = new LinkedHashMap<>();

    public NextInLine(Chain chain, Mempool mempool, OwnTransactions own) {
        this.mempool = mempool;
        this.own = own;
        this.state = chain.stateNow();
        this.height = chain.height().next();
    }

    /** Whether to submit this one after those that were taken before; also if it is known or may be in a block. */
    public boolean takes(Transaction transaction) {
        Account account = state.account(transaction.sender());
        long nonce = transaction.body().nonce();
        if (mempool.contains(transaction.id()) || own.waiting(transaction.id()).isPresent()) {
            return true;
        }
        boolean isUsed = nonce < account.nonce();
        Line line = lines.get(transaction.sender());
        if (line != null) {
            return isUsed || line.takes(transaction);
        }
        // After a stale nonce a later one may be the next by chance, and would overtake the earlier ones.
        boolean isNext = nonce == own.nextNonce(transaction.sender(), account, mempool);
        lines.put(transaction.sender(), new Line(transaction, isNext));
        return isUsed || isNext;
    }

    /** The transactions that are taken of one sender. Only payments follow each other, because they void nothing. */
    private final class Line {
        private final Transaction first;
        private final Set<Hash> marks = new LinkedHashSet<>();
        private int length = 1;
        private boolean isOpen;
        private long unitsLeft;
        private long freeBytesLeft;

        Line(Transaction first, boolean isOpen) {
            this.first = first;
            this.isOpen = isOpen;
        }

        boolean takes(Transaction transaction) {
            isOpen = isOpen
                    && transaction.body().nonce() == first.body().nonce() + length
                    && (length > 1 || canLead())
                    && fits(transaction);
            length++;
            return isOpen;
        }

        private boolean canLead() {
            unitsLeft = state.funds(first).balance().units();
            freeBytesLeft = Quota.left(state, first.body().sender()).orElse(Long.MAX_VALUE);
            List<Transaction> waiting = mempool.of(first.sender());
            waiting.forEach(this::spend);
            boolean isLast = waiting.isEmpty()
                    || waiting.getLast().body().nonce() < first.body().nonce();
            return isLast && fits(first);
        }

        private boolean fits(Transaction transaction) {
            spend(transaction);
            return unitsLeft >= 0
                    && freeBytesLeft >= 0
                    && Payloads.isPlainPayment(transaction.body().payload())
                    && Payloads.mark(transaction.body().payload())
                            .map(marks::add)
                            .orElse(true)
                    && mempool.submittable(transaction, state, height).isAccepted();
        }

        private void spend(Transaction transaction) {
            unitsLeft -= transaction.cost().units();
            freeBytesLeft -= Quota.charge(state, transaction);
        }
    }
}
