package org.kindling.peer.shell.api.light;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.kindling.api.wallet.WalletsAnswer;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Inclusion;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ProofRequest;
import org.kindling.protocol.proof.StepSelection;
import org.kindling.protocol.proof.ValidatorStep;
import org.kindling.protocol.proof.WalletLink;

/** Proves accounts and transactions, all as of the same final block. */
public final class ProofRoutes {
    private static final int URLS_MAX = 8;

    private final PeerAccess peer;
    private final Charter charter;
    private final RouteTable.Disclosure provable;

    public ProofRoutes(PeerAccess peer, RouteTable.Disclosure provable) {
        this.provable = provable;
        this.peer = peer;
        this.charter = Charter.of(peer.spec());
    }

    /** Transactions that are not final here, or that the client cannot decode or may not see, are left out. */
    public Future<byte[]> proof(RoutingContext context, Visibility visibility) {
        List<Address> accounts = accounts(context);
        List<Hash> transactions = Parameters.hashes(context, "transactions", LedgerProof.TRANSACTIONS_MAX);
        ProofRequest request = new ProofRequest(
                Parameters.height(context, "since")
                        .map(number -> Slot.of(number.value()))
                        .orElse(Slot.GENESIS),
                Parameters.hashes(context, "electorate", 1).stream().findFirst(),
                Parameters.words(context, "with").contains("evidence"));
        KnownPayloads known = KnownPayloads.of(context);
        BiPredicate<Index, Transaction> isSent =
                (index, transaction) -> known.include(transaction) && provable.shows(index, visibility, transaction);
        return peer.ask(view -> view.prove(accounts).orElseThrow(ApiError.NO_FINAL_STATE::rejection))
                .compose(state -> completed(state, request, transactions, isSent))
                .map(ProofCodec::encode);
    }

    /** The addresses that a request wants proven. */
    public List<Address> accounts(RoutingContext context) {
        return Parameters.addresses(context, "accounts", charter.rules().addressPrefix(), LedgerProof.ACCOUNTS_MAX);
    }

    private Future<LedgerProof> completed(
            LedgerProof state, ProofRequest request, List<Hash> transactions, BiPredicate<Index, Transaction> isSent) {
        Optional<Charter> sent =
                Optional.of(charter).filter(any -> request.electorate().isEmpty());
        LedgerProof bare = state.with(sent, List.of(), List.of());
        Optional<ValidatorStep.Certified> changed = state.finality().filter(step -> request.needsSteps(charter, step));
        if (changed.isEmpty() && transactions.isEmpty()) {
            return Future.succeededFuture(bare);
        }
        // A link usually names the present validators, so a peer without a complete index can still open it.
        boolean opensLink = sent.isPresent() && request.since().isAfter(Slot.GENESIS) && transactions.isEmpty();
        BlockHeader last = state.header();
        return IndexAnswer.of(
                        peer,
                        index -> Optional.of(index)
                                .filter(any -> index.contains(last.height(), last.id()))
                                .map(any -> state.with(
                                        sent,
                                        changed.map(finality -> StepSelection.of(
                                                        charter, request, index.steps(request.since()), finality))
                                                .orElse(List.of()),
                                        inclusions(index, transactions, isSent, last.height()))))
                .compose(answer -> answer.value()
                        .or(() -> Optional.of(bare).filter(any -> opensLink))
                        .map(Future::succeededFuture)
                        .orElseGet(() -> peer.ask(view -> {
                            throw IndexAnswer.incomplete(view, answer.height());
                        })));
    }

    private static List<Inclusion> inclusions(
            Index index, List<Hash> ids, BiPredicate<Index, Transaction> isSent, Height last) {
        return ids.stream()
                .flatMap(id -> index
                        .transaction(id)
                        .filter(location -> isSent.test(index, location.transaction()))
                        .flatMap(location -> index.inclusion(location.position(), last))
                        .stream())
                .toList();
    }

    public Future<WalletsAnswer> walletsForOperator() {
        return wallets().map(all -> new WalletsAnswer(all.urls(), all.link(), peer.publicListener()));
    }

    public Future<WalletsAnswer> wallets() {
        return peer.ask(view -> {
            List<WalletUrl> urls = view.walletUrls().stream().limit(URLS_MAX).toList();
            return new WalletsAnswer(
                    urls.stream().map(WalletUrl::text).toList(),
                    urls.isEmpty()
                            ? Optional.empty()
                            : Optional.of(WalletLink.of(
                                            charter, urls, view.prove(List.of()).flatMap(LedgerProof::finality))
                                    .text()));
        });
    }
}
