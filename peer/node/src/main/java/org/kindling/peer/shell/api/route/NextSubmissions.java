package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;

/** The peer as one request sees it: it takes only the transactions that continue the nonces of their senders. */
public final class NextSubmissions implements PeerAccess {
    private final PeerAccess peer;
    private final List<Transaction> transactions = new ArrayList<>();
    private final List<Promise<Verdict>> verdicts = new ArrayList<>();

    private NextSubmissions(PeerAccess peer) {
        this.peer = peer;
    }

    /** Handles a request as {@link SubmissionRoutes#submit} does. */
    public static void submit(PeerAccess peer, RoutingContext context, Visibility visibility) {
        NextSubmissions next = new NextSubmissions(peer);
        new SubmissionRoutes(next).submit(context, visibility);
        next.start();
    }

    @Override
    public NodeId node() {
        return peer.node();
    }

    @Override
    public NetworkSpec spec() {
        return peer.spec();
    }

    @Override
    public <T> Future<T> ask(Function<PeerView, T> question) {
        return peer.ask(question);
    }

    @Override
    public <T> Future<T> askIndex(Function<Index, T> question) {
        return peer.askIndex(question);
    }

    @Override
    public Future<Void> instruct(Instruction instruction) {
        return peer.instruct(instruction);
    }

    @Override
    public PeerAccess.Subscription listen(Consumer<Fact> listener) {
        return peer.listen(listener);
    }

    @Override
    public PeerAccess.Vitals vitals() {
        return peer.vitals();
    }

    @Override
    public Optional<PeerAccess.DiskHealth> diskHealth() {
        return peer.diskHealth();
    }

    /** The verdict comes once all transactions of the request are known. */
    @Override
    public Future<Verdict> submit(Transaction transaction) {
        Promise<Verdict> verdict = Promise.promise();
        transactions.add(transaction);
        verdicts.add(verdict);
        return verdict.future();
    }

    private void start() {
        peer.ask(view -> view.areNext(transactions)).onComplete(areNext -> {
            RequestRejected notNext = null;
            for (int i = 0; i < transactions.size(); i++) {
                if (areNext.failed()) {
                    verdicts.get(i).fail(areNext.cause());
                } else if (areNext.result().get(i)) {
                    peer.submit(transactions.get(i)).onComplete(verdicts.get(i));
                } else {
                    notNext = notNext == null ? ApiError.NOT_NEXT.rejection() : notNext;
                    verdicts.get(i).fail(notNext);
                }
            }
        });
    }
}
