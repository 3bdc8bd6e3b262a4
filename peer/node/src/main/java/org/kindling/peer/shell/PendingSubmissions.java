package org.kindling.peer.shell;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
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
    private final Map<Token, Submission> waiting = new LinkedHashMap<>();
    private final Map<Context, List<Settled>> settled = new LinkedHashMap<>();
    private long last;

    record Submission(Transaction transaction, Promise<Verdict> verdict, Context caller) {}

    private record Settled(Promise<Verdict> promise, Verdict verdict) {}

    PendingSubmissions(int max) {
        this.max = max;
    }

    boolean isFull() {
        return waiting.size() >= max;
    }

    Event.Submitted add(Submission submission, boolean mayReplace) {
        Token token = new Token(--last);
        waiting.put(token, submission);
        return new Event.Submitted(token, submission.transaction(), mayReplace);
    }

    void settled(Fact.SubmissionSettled fact) {
        Submission submission = waiting.remove(fact.token());
        if (submission != null) {
            settled.computeIfAbsent(submission.caller(), first -> new ArrayList<>())
                    .add(new Settled(submission.verdict(), fact.verdict()));
        }
    }

    /** Hands each caller its new verdicts together, which wakes its thread once. */
    void flush() {
        settled.forEach((caller, all) ->
                caller.runOnContext(there -> all.forEach(one -> one.promise().tryComplete(one.verdict()))));
        settled.clear();
    }

    void end() {
        flush();
        waiting.values()
                .forEach(submission -> submission
                        .verdict()
                        .tryFail(new PeerStopped("the peer stopped before it decided on this transaction")));
        waiting.clear();
    }
}
