package org.kindling.peer.club.tabs;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.RentAnswer;
import org.kindling.api.file.RentRequest;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.api.pledge.TabsAnswer;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.Readers;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Tab;

/** Lists tabs, and passes cheques on to the holders of files. */
final class TabRoutes {
    private static final int COUNT_MAX = 500;
    private static final String RENT_FORM = "{\"holder\": NODE, \"termsHex\": TAB, \"cheque\": \"kindling-cheque:…\"}";

    private final ServiceHost host;
    private final String prefix;

    TabRoutes(ServiceHost host) {
        this.host = host;
        this.prefix = host.peer().spec().addressPrefix();
    }

    void addTo(RouteTable table) {
        Readers members = Readers.wallets(Readers.FROM_DISK);
        table.serve(PeerRoutes.TABS, members, (context, requester) -> tabs(context, requester.visibility()));
        table.serve(PeerRoutes.TAB, members, (context, requester) -> tab(context, requester.visibility()));
        table.serve(PeerRoutes.RENT, this::payRent);
    }

    /** Those of which the account of the query is payer or payee; without one, all. */
    private Future<TabsAnswer> tabs(RoutingContext context, Visibility visibility) {
        Optional<Address> account =
                Parameters.addresses(context, "account", prefix, 1).stream().findFirst();
        account.ifPresent(visibility::require);
        Visibility asked = account.map(own -> new Visibility(true, Set.of(own))).orElse(visibility);
        boolean isOnlyAlive = Parameters.flag(context, "alive");
        List<Hash> before = Parameters.hashes(context, "before", 1);
        int count = Parameters.count(context, COUNT_MAX);
        return read(register -> newestFirst(register.tabs(), asked, before), (state, all) -> {
            List<PledgeRegister.OpenedTab> found = all.stream()
                    .filter(tab -> !isOnlyAlive || state.tab(tab.pledge()).stage() != Tab.Stage.CLOSED)
                    .limit(count + 1L)
                    .toList();
            return new TabsAnswer(
                    found.stream()
                            .limit(count)
                            .map(tab -> TabAnswers.tab(state, prefix, tab))
                            .toList(),
                    found.size() > count
                            ? Optional.of(found.get(count - 1).pledge().id())
                            : Optional.empty());
        });
    }

    private static List<PledgeRegister.OpenedTab> newestFirst(
            List<PledgeRegister.OpenedTab> all, Visibility visibility, List<Hash> before) {
        List<PledgeRegister.OpenedTab> found = new ArrayList<>();
        for (PledgeRegister.OpenedTab tab : all) {
            if (visibility.shows(tab.tab())) {
                if (before.contains(tab.pledge().id())) {
                    Collections.reverse(found);
                    return found;
                }
                found.add(tab);
            }
        }
        if (!before.isEmpty()) {
            throw ApiError.UNKNOWN_TAB.rejection(before.get(0).hex());
        }
        Collections.reverse(found);
        return found;
    }

    private Future<TabAnswer> tab(RoutingContext context, Visibility visibility) {
        Hash id = Parameters.hash(context, "id", "the id of a tab");
        return read(
                register -> register.tab(new Pledge(id)).filter(tab -> visibility.shows(tab.tab())),
                (state, tab) ->
                        TabAnswers.tab(state, prefix, tab.orElseThrow(() -> ApiError.UNKNOWN_TAB.rejection(id.hex()))));
    }

    private Future<RentAnswer> payRent(RoutingContext context) {
        RentRequest request = Parameters.body(context, PeerRoutes.RENT, RENT_FORM);
        try {
            FileStep.Rent rent = new FileStep.Rent(
                    Tab.decode(Bytes.fromHex(request.termsHex()).toArray()), Cheque.parse(request.cheque()));
            return host.peer()
                    .files(new FileRequest.Pay(request.holder(), rent))
                    .map(reply -> new RentAnswer(reply instanceof FileReply.Begun));
        } catch (MalformedException | IllegalArgumentException e) {
            throw Parameters.badBody(Problem.printable(String.valueOf(e.getMessage())) + "; send " + RENT_FORM);
        }
    }

    private <T, A> Future<A> read(Function<PledgeRegister, T> query, BiFunction<StateView, T, A> answer) {
        return IndexAnswer.ofRegister(
                host.peer(),
                host.registers().pledges(),
                query,
                (view, read) -> answer.apply(PledgeClaims.state(view, host.nowMillis()), read));
    }
}
