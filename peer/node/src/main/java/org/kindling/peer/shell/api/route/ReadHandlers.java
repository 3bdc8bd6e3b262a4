package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.api.chain.Assessment;
import org.kindling.api.chain.BlocksAnswer;
import org.kindling.api.chain.BranchesAnswer;
import org.kindling.api.chain.FinalityAnswer;
import org.kindling.api.chain.FinalityTime;
import org.kindling.api.chain.HeadAnswer;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.BlockAnswer;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.ledger.MempoolAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.link.DiscoveryAnswer;
import org.kindling.api.link.KnownPeersAnswer;
import org.kindling.api.link.PeersAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.api.wallet.NotarisationsAnswer;
import org.kindling.peer.boundary.HistoryStatus;
import org.kindling.peer.boundary.MempoolPage;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.ChainAnswers;
import org.kindling.peer.shell.api.answer.FinalityAnswers;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.answer.LedgerAnswers;
import org.kindling.peer.shell.api.answer.LinkAnswers;
import org.kindling.peer.shell.api.answer.StatusAnswers;
import org.kindling.peer.shell.api.answer.TransactionLookup;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.peer.shell.disk.HistoryFilter;
import org.kindling.peer.shell.disk.Location;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TwoVotes;

/**
 * Handlers of all requests that only read. Each reads the peer's state between two steps, so a response is consistent;
 * expensive conversions run outside the peer's thread.
 */
public final class ReadHandlers {
    /** Enough to see whose votes are missing, in all but the largest networks. */
    private static final int VALIDATORS_MAX = 1_000;

    private static final int NOTARISATIONS_MAX = 10;

    private final PeerAccess peer;
    private final LedgerAnswers ledger;
    private final TransactionLookup lookup;
    private final ReferenceSearch references;
    private final FinalityTimes finalityTimes;

    public ReadHandlers(PeerAccess peer, FinalityTimes finalityTimes) {
        this.peer = peer;
        this.finalityTimes = finalityTimes;
        this.ledger = new LedgerAnswers(peer.spec());
        this.lookup = new TransactionLookup(peer, IndexAnswer.NEWEST_BLOCKS_MAX);
        this.references = new ReferenceSearch(peer);
    }

    public Future<StatusAnswer> status() {
        return peer.ask(view -> StatusAnswers.status(view, peer));
    }

    public Future<NetworkAnswer> network(String epoch) {
        return peer.ask(view -> ChainAnswers.network(view, epoch));
    }

    public Future<PeersAnswer> peers() {
        return peer.ask(view -> new PeersAnswer(view.links().stream()
                .map(link -> LinkAnswers.link(link, peer.sentBytes(link.id())))
                .toList()));
    }

    public Future<KnownPeersAnswer> knownPeers(RoutingContext context) {
        int count = Parameters.count(context);
        return peer.ask(view -> view.knownPeers(count))
                .map(known -> LinkAnswers.knownPeers(known, peer.connectionFailures()));
    }

    public Future<BranchesAnswer> branches(RoutingContext context) {
        int count = Parameters.count(context);
        return peer.ask(view -> view.branches(count)).map(ChainAnswers::branches);
    }

    public Future<DiscoveryAnswer> discovery() {
        return peer.ask(view -> LinkAnswers.discovery(view, peer.connectionFailures()));
    }

    public Future<HeadAnswer> head() {
        return peer.ask(ChainAnswers::head);
    }

    public Future<FinalityAnswer> finality(RoutingContext context) {
        int count = Parameters.count(context, VALIDATORS_MAX);
        return peer.ask(view -> FinalityAnswers.whole(view, count));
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

    public Future<MempoolAnswer> mempool(RoutingContext context) {
        int count = Parameters.count(context);
        Optional<MempoolPage.Position> after = Parameters.mempoolCursor(context, "after");
        return peer.ask(view -> Waiting.of(view, view.mempool(after, count)))
                .map(waiting -> new MempoolAnswer(
                        waiting.size(),
                        waiting.transactions().stream()
                                .map(each -> ledger.transaction(each.transaction(), each.reference()))
                                .toList(),
                        waiting.next().map(next -> next.feeRate() + "." + next.arrival())));
    }

    public Future<BlocksAnswer> blocks(RoutingContext context) {
        int count = Parameters.count(context);
        Optional<Height> from = Parameters.height(context, "from");
        return peer.ask(view -> headers(view, from, count))
                .map(headers ->
                        new BlocksAnswer(headers.stream().map(this::entry).toList()));
    }

    private BlocksAnswer.Entry entry(Assessed known) {
        return new BlocksAnswer.Entry(
                ChainAnswers.header(known.header(), peer.spec()),
                known.assessment(),
                finalityTimes.of(known.header().height(), known.assessment()));
    }

    private record Assessed(BlockHeader header, Assessment assessment) {
        static Assessed of(PeerView view, BlockHeader header) {
            return new Assessed(header, ChainAnswers.assessment(view, header.height(), header.id()));
        }
    }

    /** A list that begins at a snapshot or above it ends there, and one below it in the blocks that are here. */
    private static long lowest(PeerView view, long top) {
        HistoryStatus history = view.history();
        if (history.hasGap()
                && top > history.checked().value()
                && top < history.base().value()) {
            throw IndexAnswer.missing(view).orElseThrow();
        }
        return top >= history.base().value() ? history.base().value() : 0;
    }

    private static List<Assessed> headers(PeerView view, Optional<Height> from, int count) {
        List<Assessed> headers = new ArrayList<>();
        long head = view.head().height().value();
        long top = Math.min(from.map(Height::value).orElse(head), head);
        long lowest = lowest(view, top);
        for (long height = top; height >= lowest && headers.size() < count; height--) {
            view.headerAt(Height.of(height))
                    .map(header -> Assessed.of(view, header))
                    .ifPresent(headers::add);
        }
        return headers;
    }

    /**
     * @param guilty validators that this block proves to have signed contradicting votes
     * @param assessment empty for a block that is not on the best chain
     */
    private record Found(
            BlockHeader header,
            List<Transaction> transactions,
            List<PublicKey> guilty,
            Optional<Assessment> assessment) {}

    /** By height on the best chain, or by id on any branch. */
    public Future<BlockAnswer> block(RoutingContext context) {
        String reference = context.pathParam("ref");
        Optional<Height> height = Parameters.heightIn(reference);
        Optional<Hash> id = height.isPresent()
                ? Optional.empty()
                : Optional.of(Parameters.hash(context, "ref", "a height, nor the id of a block"));
        return peer.ask(view -> (height.isPresent() ? height.flatMap(view::headerAt) : id.flatMap(view::header))
                        .flatMap(header -> found(view, header))
                        .orElseThrow(() -> IndexAnswer.missing(view)
                                .filter(any -> height.filter(asked ->
                                                asked.isAbove(view.head().height()))
                                        .isEmpty())
                                .orElseGet(() -> ApiError.UNKNOWN_BLOCK.rejection(reference))))
                .map(this::answer);
    }

    private static Optional<Found> found(PeerView view, BlockHeader header) {
        Optional<Assessment> assessment = view.isOnBestChain(header.id())
                ? Optional.of(ChainAnswers.assessment(view, header.height(), header.id()))
                : Optional.empty();
        if (header.height().isGenesis()) {
            return Optional.of(new Found(header, List.of(), List.of(), assessment));
        }
        return view.block(header.id())
                .map(block -> new Found(
                        header,
                        block.transactions(),
                        block.votes().guilt().stream().map(TwoVotes::validator).toList(),
                        assessment));
    }

    private BlockAnswer answer(Found found) {
        return new BlockAnswer(
                ChainAnswers.header(found.header(), peer.spec()),
                found.transactions().stream()
                        .map(transaction -> ledger.transaction(transaction, Optional.empty()))
                        .toList(),
                /* onBestChain= */ found.assessment().isPresent(),
                found.guilty().isEmpty() ? Optional.empty() : Optional.of(found.guilty()),
                found.assessment(),
                found.assessment()
                        .map(assessment -> finalityTimes.of(found.header().height(), assessment))
                        .orElse(FinalityTime.NONE));
    }

    /** Pending here, or in a block. A hidden transaction is unknown. */
    public Future<TransactionAnswer> transaction(RoutingContext context, Visibility visibility) {
        Hash id = Parameters.hash(context, "id", "a transaction id");
        Set<String> wait = Parameters.words(context, "wait");
        if (wait.isEmpty()) {
            return transaction(id, visibility);
        }
        if (!wait.equals(Set.of("final"))) {
            throw Parameters.bad("wait", "the only value of wait is final");
        }
        if (!peer.spec().voting().isOn()) {
            throw ApiError.NO_FINALITY.rejection();
        }
        return FinalWait.of(peer, context.vertx().getOrCreateContext(), () -> transaction(id, visibility));
    }

    /** The transaction in a block that has used a nonce. */
    public Future<TransactionAnswer> nonce(RoutingContext context, Visibility visibility) {
        Address sender = address(context);
        long nonce = Parameters.heightIn(context.pathParam("nonce"))
                .orElseThrow(() -> Parameters.bad("nonce", "a nonce is a whole number from 0 on"))
                .value();
        return IndexAnswer.complete(peer, index -> index.withNonce(sender, nonce), (view, found) -> found.value())
                .map(found -> found.map(Location::transaction)
                        .filter(visibility::shows)
                        .orElseThrow(() -> ApiError.UNUSED_NONCE.rejection(nonce)))
                .compose(found -> transaction(found.id(), visibility));
    }

    /** The first notarisations of a document that are in blocks. */
    public Future<NotarisationsAnswer> notarisations(RoutingContext context) {
        Hash document = Parameters.hash(context, "hash", "the SHA-256 of a file");
        return IndexAnswer.complete(
                        peer, index -> index.notarisations(document, NOTARISATIONS_MAX), (view, found) -> found.value())
                .compose(found -> Future.all(found.stream()
                        .map(location -> transaction(location.transaction().id(), Visibility.ALL))
                        .toList()))
                .map(all -> new NotarisationsAnswer(document, all.list()));
    }

    private Future<TransactionAnswer> transaction(Hash id, Visibility visibility) {
        return lookup.of(id)
                .map(found -> found.filter(status -> status.known().stream().allMatch(visibility::shows))
                        .orElseThrow(() -> ApiError.UNKNOWN_TRANSACTION.rejection(id.hex())))
                .compose(found ->
                        references.of(found).map(reference -> ledger.status(found, reference, finalityTimes::of)));
    }

    public Future<AccountAnswer> account(RoutingContext context) {
        Address address = address(context);
        return peer.ask(view -> ledger.account(view, address));
    }

    public Future<HistoryAnswer> history(RoutingContext context) {
        Address address = address(context);
        int count = Parameters.count(context);
        HistoryFilter filter = Parameters.historyFilter(context);
        Optional<ChainPosition> cursor = Parameters.cursor(context, "before");
        ChainPosition before = cursor.or(() ->
                        Parameters.heightBesideCursor(context, "before").map(height -> new ChainPosition(height, 0)))
                .orElse(ChainPosition.END);
        return IndexAnswer.complete(
                        peer,
                        index -> index.page(address, filter, count, before, cursor.isEmpty()),
                        (view, page) -> page.value())
                .map(page -> ledger.history(address, page));
    }

    private Address address(RoutingContext context) {
        return Parameters.address(context, peer.spec().addressPrefix());
    }
}
