package org.kindling.client.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.MarksAnswer;
import org.kindling.client.http.RouteClient;
import org.kindling.client.http.UnreachableException;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;

/** An account that pays with ids, through a trusted peer or through public listeners. Equal ones share a queue. */
public interface IdAccount {
    Address address();

    /** How long its payments wait without progress. */
    Duration timeout();

    /** @return why this network or this peer cannot keep the promise of an id; empty if it can */
    Optional<IOException> obstacle() throws IOException;

    /** At most {@link MarksAnswer#MARKS_MAX}. What it calls final is so. */
    MarksAnswer marks(List<Hash> marks) throws IOException;

    /** Those of at most {@link MarksAnswer#MARKS_MAX} transactions that the account cancels, by the word of a peer. */
    List<Hash> cancelled(List<Hash> sent) throws IOException;

    /** Signs and submits in this order. The result may end after a failure; the rest is not sent then. */
    List<Sent> send(List<Payload> payments);

    /** Uses up a missing nonce, if that is still the next one. */
    void fill(long nonce) throws IOException;

    /** @param transaction empty if it is certainly not made */
    record Sent(Optional<Hash> transaction, Optional<IOException> failure) {}

    /** Asks a peer, and checks that the answer is to this question. */
    static MarksAnswer ask(RouteClient peer, String account, List<Hash> marks) throws IOException {
        MarksAnswer answer = peer.call(PeerRoutes.MARKS
                .at()
                .with("account", account)
                .with("marks", marks.stream().map(Hash::hex).collect(Collectors.joining(","))));
        if (!answer.account().equals(account)
                || !answer.marks().stream()
                        .map(MarksAnswer.Entry::mark)
                        .toList()
                        .equals(marks)) {
            throw new UnreachableException("the peer answers for other payment ids", /* isUnsent= */ false, null);
        }
        return answer;
    }

    static List<Hash> askCancelled(RouteClient peer, String account, List<Hash> sent) throws IOException {
        return peer.call(PeerRoutes.MARKS
                        .at()
                        .with("account", account)
                        .with("sent", sent.stream().map(Hash::hex).collect(Collectors.joining(","))))
                .cancelled()
                .orElse(List.of());
    }

    /** The transaction that has paid for a mark. */
    static Optional<Transaction> transaction(MarksAnswer.Entry entry) throws UnreachableException {
        try {
            return entry.transaction().isEmpty()
                    ? Optional.empty()
                    : Optional.of(LedgerReader.transaction(
                            Base64.getDecoder().decode(entry.transaction().get())));
        } catch (MalformedException | IllegalArgumentException e) {
            throw new UnreachableException("the receipt of a payment id cannot be read", /* isUnsent= */ false, e);
        }
    }
}
