package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.MempoolPage;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.json.ConfirmationLabel;
import org.kindling.peer.shell.api.json.FinalityShape;
import org.kindling.peer.shell.api.json.JsonShapes;
import org.kindling.peer.shell.api.json.TransactionLookup;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.ApiReply;
import org.kindling.peer.shell.api.request.IndexAnswer;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.peer.shell.disk.HistoryFilter;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TwoVotes;

/**
 * Handlers of all requests that only read. Each reads the peer's state between two steps, so a response is consistent;
 * expensive conversions to JSON run outside the peer's thread.
 */
public final class ReadHandlers {
    /** Enough to see whose votes are missing, in all but the largest networks. */
    private static final int VALIDATORS_MAX = 1_000;

    private final PeerAccess peer;
    private final JsonShapes jsonShapes;
    private final TransactionLookup lookup;
    private final ReferenceSearch references;
    private final FinalityTimes finalityTimes;

    public ReadHandlers(PeerAccess peer, FinalityTimes finalityTimes) {
        this.peer = peer;
        this.finalityTimes = finalityTimes;
        this.jsonShapes = new JsonShapes(peer.spec());
        this.lookup = new TransactionLookup(peer, IndexAnswer.NEWEST_BLOCKS_MAX);
        this.references = new ReferenceSearch(peer);
    }

    public void status(RoutingContext context) {
        answer(context, view -> JsonShapes.status(view, peer), Function.identity());
    }

    public void network(RoutingContext context) {
        ApiReply.json(context, 200, JsonShapes.network(peer.spec()));
    }

    public void peers(RoutingContext context) {
        answer(
                context,
                view -> view.links().stream()
                        .map(link -> JsonShapes.link(link, peer.sentBytes(link.id())))
                        .toList(),
                links -> new JsonObject().put("peers", new JsonArray(links)));
    }

    public void knownPeers(RoutingContext context) {
        int count = Parameters.count(context);
        answer(context, view -> view.knownPeers(count), known -> {
            JsonArray peers = new JsonArray();
            known.forEach(each -> peers.add(JsonShapes.knownPeer(each, peer.connectionFailures())));
            return new JsonObject().put("peers", peers);
        });
    }

    public void branches(RoutingContext context) {
        int count = Parameters.count(context);
        answer(context, view -> view.branches(count), branches -> {
            JsonArray list = new JsonArray();
            branches.forEach(branch -> list.add(JsonShapes.branch(branch)));
            return new JsonObject().put("branches", list);
        });
    }

    public void discovery(RoutingContext context) {
        answer(context, view -> JsonShapes.discovery(view, peer.connectionFailures()), Function.identity());
    }

    public void head(RoutingContext context) {
        answer(context, JsonShapes::head, Function.identity());
    }

    public void finality(RoutingContext context) {
        int count = Parameters.count(context, VALIDATORS_MAX);
        answer(context, view -> FinalityShape.whole(view, count, jsonShapes), Function.identity());
    }

    private record Waiting(int size, List<Explained> transactions, Optional<MempoolPage.Position> next) {
        static Waiting of(PeerView view, MempoolPage page) {
            return new Waiting(
                    view.mempoolSize(),
                    page.transactions().stream()
                            .map(transaction -> new Explained(transaction, ReferenceSearch.waiting(view, transaction)))
                            .toList(),
                    page.next());
        }
    }

    /** @param reference what the payment is for */
    private record Explained(Transaction transaction, Optional<String> reference) {}

    public void mempool(RoutingContext context) {
        int count = Parameters.count(context);
        Optional<MempoolPage.Position> after = Parameters.mempoolCursor(context, "after");
        answer(context, view -> Waiting.of(view, view.mempool(after, count)), waiting -> {
            JsonArray transactions = new JsonArray();
            waiting.transactions()
                    .forEach(each -> transactions.add(jsonShapes.transaction(each.transaction(), each.reference())));
            JsonObject shape = new JsonObject().put("size", waiting.size()).put("transactions", transactions);
            waiting.next().ifPresent(next -> shape.put("next", next.feeRate() + "." + next.arrival()));
            return shape;
        });
    }

    public void blocks(RoutingContext context) {
        int count = Parameters.count(context);
        Optional<Height> from = Parameters.height(context, "from");
        answer(context, view -> headers(view, from, count), headers -> {
            JsonArray blocks = new JsonArray();
            headers.forEach(known ->
                    blocks.add(finalityTimes.on(known.confirmationLabel().on(jsonShapes.header(known.header())))));
            return new JsonObject().put("blocks", blocks);
        });
    }

    private record Labelled(BlockHeader header, ConfirmationLabel confirmationLabel) {
        static Labelled of(PeerView view, BlockHeader header) {
            return new Labelled(header, ConfirmationLabel.of(view, header.height(), header.id()));
        }
    }

    private static List<Labelled> headers(PeerView view, Optional<Height> from, int count) {
        List<Labelled> headers = new ArrayList<>();
        long head = view.head().height().value();
        long top = Math.min(from.map(Height::value).orElse(head), head);
        for (long height = top; height >= 0 && headers.size() < count; height--) {
            view.headerAt(Height.of(height))
                    .map(header -> Labelled.of(view, header))
                    .ifPresent(headers::add);
        }
        return headers;
    }

    /**
     * @param guilty validators that this block proves to have signed contradicting votes
     * @param confirmationLabel null for a block that is not on the best chain
     */
    private record Found(
            BlockHeader header,
            List<Transaction> transactions,
            List<PublicKey> guilty,
            @Nullable ConfirmationLabel confirmationLabel) {}

    /** By height on the best chain, or by id on any branch. */
    public void block(RoutingContext context) {
        String reference = context.pathParam("ref");
        Optional<Height> height = Parameters.heightIn(reference);
        Optional<Hash> id = height.isPresent()
                ? Optional.empty()
                : Optional.of(Parameters.hash(context, "ref", "a height, nor the id of a block"));
        answer(
                context,
                view -> height.isPresent()
                        ? height.flatMap(view::headerAt).flatMap(header -> found(view, header))
                        : id.flatMap(view::header).flatMap(header -> found(view, header)),
                found -> shape(found.orElseThrow(() -> ApiError.UNKNOWN_BLOCK.rejection(reference))));
    }

    private static Optional<Found> found(PeerView view, BlockHeader header) {
        ConfirmationLabel confirmationLabel =
                view.isOnBestChain(header.id()) ? ConfirmationLabel.of(view, header.height(), header.id()) : null;
        if (header.height().isGenesis()) {
            return Optional.of(new Found(header, List.of(), List.of(), confirmationLabel));
        }
        return view.block(header.id())
                .map(block -> new Found(
                        header,
                        block.transactions(),
                        block.votes().guilt().stream().map(TwoVotes::validator).toList(),
                        confirmationLabel));
    }

    private JsonObject shape(Found found) {
        JsonObject shape = jsonShapes
                .header(found.header())
                .put("transactions", jsonShapes.transactions(found.transactions()))
                .put("onBestChain", found.confirmationLabel() != null);
        if (!found.guilty().isEmpty()) {
            shape.put(
                    "guilty",
                    new JsonArray(found.guilty().stream().map(PublicKey::hex).toList()));
        }
        return found.confirmationLabel() == null
                ? shape
                : finalityTimes.on(found.confirmationLabel().on(shape));
    }

    /** Pending here, or in a block. */
    public void transaction(RoutingContext context) {
        Hash id = Parameters.hash(context, "id", "a transaction id");
        ApiReply.with(
                context,
                lookup.of(id)
                        .map(found -> found.orElseThrow(() -> ApiError.UNKNOWN_TRANSACTION.rejection(id.hex())))
                        .compose(this::described),
                Function.identity());
    }

    private Future<JsonObject> described(TransactionLookup.Status found) {
        return references.of(found).map(reference -> {
            JsonObject shape = finalityTimes.on(jsonShapes.status(found));
            reference.ifPresent(text -> shape.put("reference", text));
            return shape;
        });
    }

    private record Holding(Account account, long nextNonce) {}

    public void account(RoutingContext context) {
        Address address = address(context);
        answer(
                context,
                view -> new Holding(view.account(address), view.nextNonce(address)),
                holding -> jsonShapes.account(address, holding.account(), holding.nextNonce()));
    }

    public void history(RoutingContext context) {
        Address address = address(context);
        int count = Parameters.count(context);
        HistoryFilter filter = Parameters.historyFilter(context);
        Optional<ChainPosition> cursor = Parameters.cursor(context, "before");
        ChainPosition before = cursor.or(() ->
                        Parameters.heightBesideCursor(context, "before").map(height -> new ChainPosition(height, 0)))
                .orElse(ChainPosition.END);
        ApiReply.with(
                context,
                IndexAnswer.complete(
                        peer,
                        index -> index.page(address, filter, count, before, cursor.isEmpty()),
                        (view, page) -> page.value()),
                page -> jsonShapes.history(address, page));
    }

    private Address address(RoutingContext context) {
        return Parameters.address(context, peer.spec().addressPrefix());
    }

    private <T> void answer(RoutingContext context, Function<PeerView, T> question, Function<T, JsonObject> shape) {
        ApiReply.with(context, peer.ask(question), shape);
    }
}
