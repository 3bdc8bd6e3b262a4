package org.kindling.peer.shell;

import io.vertx.core.Promise;
import java.util.LinkedHashMap;
import java.util.Map;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.ledger.Transaction;

/**
 * Submitted transactions whose verdict is pending. Not thread-safe. Tokens count down from -1, because those of the
 * core count up.
 */
final class PendingSubmissions {
    private final int max;
    private final Map<Token, Promise<Verdict>> waiting = new LinkedHashMap<>();
    private long last;

    PendingSubmissions(int max) {
        this.max = max;
    }

    boolean isFull() {
        return waiting.size() >= max;
    }

    Event.Submitted add(Transaction transaction, boolean mayReplace, Promise<Verdict> verdict) {
        Token token = new Token(--last);
        waiting.put(token, verdict);
        return new Event.Submitted(token, transaction, mayReplace);
    }

    void settled(Fact.SubmissionSettled fact) {
        Promise<Verdict> verdict = waiting.remove(fact.token());
        if (verdict != null) {
            verdict.tryComplete(fact.verdict());
        }
    }

    void end() {
        waiting.values()
                .forEach(verdict ->
                        verdict.tryFail(new PeerStopped("the peer stopped before it decided on this transaction")));
        waiting.clear();
    }
}
