package org.kindling.peer.club.books;

import static org.kindling.peer.shell.api.request.Readers.FROM_DISK;
import static org.kindling.peer.shell.api.request.Readers.FROM_MEMORY;
import static org.kindling.peer.shell.api.request.Readers.wallets;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.BooksAnswer;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.books.RequestsAnswer;
import org.kindling.api.books.SettingAnswer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.books.RequestRegister;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Setting;

/** The treasury, settings, requests and standing orders. */
final class BooksRoutes {
    private static final int COUNT_MAX = 500;

    private final PeerAccess peer;
    private final ServiceHost host;

    BooksRoutes(ServiceHost host) {
        this.peer = host.peer();
        this.host = host;
    }

    void addTo(RouteTable table) {
        table.serve(PeerRoutes.BOOKS, wallets(FROM_MEMORY), (context, who) -> books(who.visibility()));
        table.serve(PeerRoutes.SETTING, wallets(FROM_MEMORY), (context, who) -> setting(context, who.visibility()));
        table.serve(PeerRoutes.REQUESTS, wallets(FROM_DISK), (context, who) -> requests(context, who.visibility()));
        table.serve(PeerRoutes.REQUEST, wallets(FROM_DISK), (context, who) -> request(context, who.visibility()));
    }

    private Future<BooksAnswer> books(Visibility visibility) {
        return peer.ask(view -> StateView.of(view::account).pledges() > 0)
                .compose(hasPledges -> hasPledges ? partnerships() : Future.succeededFuture(List.<Address>of()))
                .compose(partnerships ->
                        peer.ask(view -> BooksAnswers.books(view, partnerships, visibility.isRestricted())));
    }

    /** Without a complete index it searches the state, because payments need the treasury and the settings. */
    private Future<List<Address>> partnerships() {
        return IndexAnswer.ofRegister(
                        peer,
                        host.registers().pledges(),
                        PledgeRegister::partners,
                        (view, all) -> all.stream()
                                .map(partner -> partner.pledge().address())
                                .toList())
                .recover(incomplete -> peer.ask(
                                view -> view.stateAfter(view.head().block()))
                        .compose(state -> state.map(found -> host.work(() -> withUnitsIn(found)))
                                .orElseGet(() -> Future.failedFuture(incomplete))));
    }

    private static List<Address> withUnitsIn(PeerView.State state) {
        List<Address> partnerships = new ArrayList<>();
        state.forEachAddress(address -> {
            if (!state.account(address).balance().isZero()
                    && state.account(EntryKind.PARTNER.at(address, 0)).nonce() > 0) {
                partnerships.add(address);
            }
        });
        return partnerships;
    }

    private Future<SettingAnswer> setting(RoutingContext context, Visibility visibility) {
        List<String> names = Arrays.stream(Setting.values()).map(Slug::of).toList();
        Setting setting = Arrays.stream(Setting.values())
                .filter(known -> Slug.of(known).equals(context.pathParam("name")))
                .findFirst()
                .orElseThrow(() -> Parameters.bad("name", "the settings are " + String.join(", ", names)));
        Optional<PublicKey> member =
                Parameters.hashes(context, "member", 1).stream().findFirst().map(key -> new PublicKey(key.bytes()));
        if (member.isEmpty() && setting == Setting.TREASURY) {
            throw Parameters.bad("member", "member is required: the key of an account; /v1/books names the treasury");
        }
        if (setting != Setting.TREASURY) {
            member.map(Address::of).ifPresent(visibility::require);
        }
        return peer.ask(view -> BooksAnswers.setting(view, setting, member));
    }

    /** Those in which the account of the query is payer or payee; without one, all. */
    private Future<RequestsAnswer> requests(RoutingContext context, Visibility visibility) {
        List<Address> account =
                Parameters.addresses(context, "account", peer.spec().addressPrefix(), 1);
        account.forEach(visibility::require);
        boolean isOnlyAlive = Parameters.flag(context, "alive");
        List<Hash> before = Parameters.hashes(context, "before", 1);
        int count = Parameters.count(context, COUNT_MAX);
        return read(visibility, (view, all) -> {
            int end = before.isEmpty() ? all.size() : position(all, before.get(0));
            StateView state = view::account;
            List<RequestRegister.Entry> found = IntStream.range(0, end)
                    .mapToObj(back -> all.get(end - 1 - back))
                    .filter(entry -> account.isEmpty()
                            || account.contains(entry.request().payee())
                            || account.contains(entry.request().from()))
                    .filter(entry -> !isOnlyAlive || entry.progress(state).isAlive())
                    .limit(count + 1L)
                    .toList();
            return new RequestsAnswer(
                    found.stream()
                            .limit(count)
                            .map(entry -> BooksAnswers.request(view, entry, host.nowMillis()))
                            .toList(),
                    found.size() > count && count > 0
                            ? Optional.of(found.get(count - 1).id())
                            : Optional.empty());
        });
    }

    private Future<RequestAnswer> request(RoutingContext context, Visibility visibility) {
        Hash id = Parameters.hash(context, "id", "the id of a request");
        return read(
                visibility, (view, all) -> BooksAnswers.request(view, all.get(position(all, id)), host.nowMillis()));
    }

    private <A> Future<A> read(Visibility visibility, BiFunction<PeerView, List<RequestRegister.Entry>, A> answer) {
        return IndexAnswer.ofRegister(
                peer, host.registers().requests(), all -> shown(all.entries(), visibility), answer);
    }

    private static List<RequestRegister.Entry> shown(List<RequestRegister.Entry> all, Visibility visibility) {
        return visibility.isRestricted()
                ? all.stream()
                        .filter(entry -> visibility.shows(entry.request()))
                        .toList()
                : all;
    }

    private static int position(List<RequestRegister.Entry> all, Hash id) {
        return IntStream.range(0, all.size())
                .filter(index -> all.get(index).id().equals(id))
                .findFirst()
                .orElseThrow(() -> ApiError.UNKNOWN_REQUEST.rejection(id.hex()));
    }
}
