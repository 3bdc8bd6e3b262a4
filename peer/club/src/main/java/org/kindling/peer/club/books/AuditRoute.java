package org.kindling.peer.club.books;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.kindling.api.PeerRoutes;
import org.kindling.peer.club.books.statement.AuditWriter;
import org.kindling.peer.club.books.statement.Bookkeeper;
import org.kindling.peer.club.books.statement.IndexedBooks;
import org.kindling.peer.club.books.statement.StatementScope;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.ApiReply;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofRequest;
import org.kindling.protocol.proof.StepSelection;

/** Streams the proof of statements, as fast as the client reads it. Used on the event loop of one listener. */
final class AuditRoute {
    private static final int AT_ONCE_MAX = 2;
    private static final int ATTEMPTS_MAX = 4;
    private static final long TURN_NANOS = 10_000_000;
    private static final long WRITE_SECONDS_MAX = 30;

    private final PeerAccess peer;
    private final BooksReader books;
    private final Charter charter;
    private int running;

    /**
     * What the books say about the proof.
     *
     * @param renewalMillis the time of the last transaction that contains a secret
     */
    private record Needs(
            List<Address> addresses, List<ChainPosition> namings, long renewalMillis, List<PledgeAct.Open> unsealed) {}

    /** @param hides whether the proof must show no secret */
    private record Wish(long beginMillis, List<Address> also, boolean hides) {}

    private record Plan(LedgerProof state, Needs needs) {}

    AuditRoute(PeerAccess peer, BooksReader books) {
        this.peer = peer;
        this.books = books;
        this.charter = Charter.of(peer.spec());
    }

    /** @param also an account to prove even if it was never used */
    void answer(RoutingContext context, long beginMillis, List<Address> also) {
        Wish wish = new Wish(
                beginMillis,
                also,
                !Parameters.flag(context, "secret") && peer.spec().membership().isPrivate());
        if (!peer.spec().voting().isOn()) {
            throw ApiError.NO_FINALITY.rejection();
        }
        if (running == AT_ONCE_MAX) {
            throw ApiError.BUSY.rejection("this peer sends " + AT_ONCE_MAX + " proofs already; try again");
        }
        running++;
        AuditWriter file = new AuditWriter(peer.spec());
        Promise<Void> sent = Promise.promise();
        books.lastFinal()
                .compose(last -> needs(last, wish))
                .compose(needs -> plan(needs, wish, 1))
                .map(plan -> {
                    if (wish.hides()) {
                        requireNoSecret(plan.needs(), beginMillis);
                    }
                    return new Download(plan, beginMillis, file);
                })
                .onSuccess(download -> send(context, download, sent))
                .onFailure(sent::fail);
        sent.future().recover(StatementRoutes::explained).onComplete(result -> {
            running--;
            file.finish();
            if (result.failed() && context.response().headWritten()) {
                context.response().reset();
            } else if (result.failed()) {
                ApiReply.failure(context, result.cause());
            }
        });
    }

    private static void requireNoSecret(Needs needs, long beginMillis) {
        List<String> shown = new ArrayList<>();
        if (needs.renewalMillis() >= beginMillis) {
            shown.add(
                    "the secret of the network was renewed since the first day, so the proof would show it; if the auditor may know it, add --with-secret (secret=true); if not, do the same, and then run 'kindling member renew-secret' before you hand over the file");
        }
        for (PledgeAct.Open open : needs.unsealed()) {
            shown.add("the proof would show the password for the payments with '" + open.name() + "', which reads"
                    + " those payments and finds members by name, but moves no money; if the auditor may know it, add"
                    + " --with-secret (secret=true); if not, leave out --with-proof");
        }
        if (!shown.isEmpty()) {
            throw ApiError.CONTAINS_SECRET.rejection(String.join(". Also, ", shown));
        }
    }

    private Future<Needs> needs(BlockHeader last, Wish wish) {
        return peer.ask(view -> StateView.of(view::account).treasury().map(Address::of))
                .compose(treasury -> books.upTo(
                        last,
                        StatementScope.since(wish.beginMillis()),
                        (keeper, reached) -> needs(keeper, wish, treasury)));
    }

    private static Needs needs(Bookkeeper keeper, Wish wish, Optional<Address> treasury) {
        Set<Address> accounts = new HashSet<>(keeper.accounts(wish.beginMillis()));
        accounts.addAll(wish.also());
        List<ChainPosition> context = new ArrayList<>(keeper.context(wish.beginMillis()));
        if (wish.hides()) {
            context.removeAll(keeper.unsealed().keySet());
        }
        return new Needs(
                AuditWriter.addresses(accounts, keeper.names().keys()),
                context,
                keeper.renewalMillis(),
                keeper.unsealed().values().stream()
                        .filter(open -> keeper.needs(open, wish.beginMillis(), wish.also(), treasury))
                        .toList());
    }

    /** Another block may have become final meanwhile, with further accounts. */
    private Future<Plan> plan(Needs known, Wish wish, int attempt) {
        return peer.ask(view -> view.prove(known.addresses()).orElseThrow(ApiError.NO_FINAL_STATE::rejection))
                .compose(state -> needs(state.header(), wish).compose(needs -> {
                    if (needs.addresses().equals(known.addresses())) {
                        return Future.succeededFuture(new Plan(state, needs));
                    }
                    return attempt < ATTEMPTS_MAX
                            ? plan(needs, wish, attempt + 1)
                            : Future.failedFuture(ApiError.NO_FINAL_STATE.rejection());
                }));
    }

    private void send(RoutingContext context, Download download, Promise<Void> sent) {
        HttpServerResponse response = context.response();
        IndexAnswer.of(peer, download::turn)
                .compose(piece -> {
                    if (!response.headWritten()) {
                        StatementRoutes.attach(context, "statement.proof");
                        response.setChunked(true).putHeader("Content-Type", PeerRoutes.STATEMENT_PROOF.mediaType());
                    }
                    Buffer bytes = Buffer.buffer(piece.value());
                    return (download.isDone ? response.end(bytes) : response.write(bytes))
                            .timeout(WRITE_SECONDS_MAX, TimeUnit.SECONDS);
                })
                .onFailure(sent::fail)
                .onSuccess(written -> {
                    if (download.isDone) {
                        sent.complete();
                    } else {
                        send(context, download, sent);
                    }
                });
    }

    /** One file. Its turns run on the disk thread, one after the other. */
    private final class Download {
        private final LedgerProof state;
        private final Queue<ChainPosition> namings;
        private final long beginMillis;
        private final AuditWriter file;
        private final long end;

        /** The height of the last block before the period; -1 before the first turn. */
        private long start = -1;

        private long next;
        private volatile boolean isDone;

        Download(Plan plan, long beginMillis, AuditWriter file) {
            this.state = plan.state();
            this.namings = new ArrayDeque<>(plan.needs().namings());
            this.beginMillis = beginMillis;
            this.file = file;
            this.end = state.header().height().value();
        }

        byte[] turn(Index index) {
            long started = System.nanoTime();
            if (start < 0) {
                begin(index);
            }
            while (next <= end && System.nanoTime() - started < TURN_NANOS) {
                if (!namings.isEmpty() && namings.element().height().value() <= start) {
                    ChainPosition naming = namings.remove();
                    file.naming(
                            state.header(),
                            index.inclusion(naming, state.header().height())
                                    .orElseThrow(() -> unreadable(naming.height())));
                } else if (next == start) {
                    file.start(header(index, next++));
                } else {
                    file.block(block(index, next++));
                }
            }
            if (next > end) {
                file.finish();
                isDone = true;
            }
            return file.take();
        }

        private void begin(Index index) {
            long low = IndexedBooks.lastBefore(
                            index, beginMillis, state.header().height())
                    .value();
            if (end - low > AuditWriter.BLOCKS_MAX) {
                throw AuditWriter.tooLarge(AuditWriter.BLOCKS_MAX + " blocks, from the first day until now");
            }
            start = low;
            next = Math.max(1, start);
            ProofRequest request = new ProofRequest(Slot.GENESIS, Optional.empty(), /* readsEvidence= */ true);
            file.state(state.with(
                    Optional.of(charter),
                    state.finality()
                            .filter(step -> request.needsSteps(charter, step))
                            .map(step -> StepSelection.of(charter, request, index.steps(Slot.GENESIS), step))
                            .orElse(List.of()),
                    List.of()));
        }

        private BlockHeader header(Index index, long height) {
            return index.header(Height.of(height)).orElseThrow(() -> unreadable(Height.of(height)));
        }

        private Block block(Index index, long height) {
            return index.block(Height.of(height)).orElseThrow(() -> unreadable(Height.of(height)));
        }

        private RequestRejected unreadable(Height height) {
            return ApiError.BLOCK_DAMAGED.rejection(height.value());
        }
    }
}
