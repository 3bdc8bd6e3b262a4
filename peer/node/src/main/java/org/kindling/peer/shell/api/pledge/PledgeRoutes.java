package org.kindling.peer.shell.api.pledge;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.PartnersAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.api.pledge.TabsAnswer;
import org.kindling.http.Problem;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.chain.register.SentPayments;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.pledge.PostOffice;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Tab;

/** Lists tabs, other ledgers and the payments to them. */
public final class PledgeRoutes {
    private static final int COUNT_MAX = 500;

    private final PeerAccess peer;
    private final String prefix;

    public PledgeRoutes(PeerAccess peer) {
        this.peer = peer;
        this.prefix = peer.spec().addressPrefix();
    }

    /** Those of which the account of the query is payer or payee; without one, all. */
    public Future<TabsAnswer> tabs(RoutingContext context, Visibility visibility) {
        Optional<Address> account = account(context, visibility);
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
                            .map(tab -> PledgeAnswers.tab(state, prefix, tab))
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

    public Future<TabAnswer> tab(RoutingContext context, Visibility visibility) {
        Hash id = Parameters.hash(context, "id", "the id of a tab");
        return read(
                register -> register.tab(new Pledge(id)).filter(tab -> visibility.shows(tab.tab())),
                (state, tab) -> PledgeAnswers.tab(
                        state, prefix, tab.orElseThrow(() -> ApiError.UNKNOWN_TAB.rejection(id.hex()))));
    }

    public Future<PartnersAnswer> partners() {
        return contacts()
                .compose(contacts -> read(PledgeRegister::partners, (state, all) -> {
                    List<PartnerAnswer> answers = new ArrayList<>();
                    all.stream()
                            .filter(partner -> isInState(state, partner))
                            .forEach(partner -> answers.add(0, answer(state, partner, contacts)));
                    return new PartnersAnswer(answers);
                }));
    }

    public Future<PartnerAnswer> partner(RoutingContext context) {
        String name = context.pathParam("name");
        return contacts()
                .compose(contacts -> read(
                        register -> find(register, name),
                        (state, found) -> answer(state, require(state, found, name), contacts)));
    }

    private Future<Map<Pledge, PostOffice.Contact>> contacts() {
        return peer.postOffice().map(PostOffice::contacts).orElseGet(() -> Future.succeededFuture(Map.of()));
    }

    /** The partnership that the path names. */
    Future<PledgeRegister.Partner> named(RoutingContext context) {
        String name = context.pathParam("name");
        return read(register -> find(register, name), (state, found) -> require(state, found, name));
    }

    public Future<ForeignPaymentsAnswer> payments(RoutingContext context, Visibility visibility) {
        Optional<Address> account = account(context, visibility);
        List<Hash> transaction = Parameters.hashes(context, "transaction", 1);
        int count = Parameters.count(context, COUNT_MAX);
        Predicate<SentPayments.Sent> isAsked =
                sent -> visibility.shows(sent.payment().payer())
                        && account.stream().allMatch(sent.payment().payer()::equals)
                        && transaction.stream().allMatch(sent.transaction()::equals);
        return named(context)
                .compose(partner -> read(
                        register -> newest(register.sent(partner.pledge()).payments(), isAsked, count),
                        (state, found) -> new ForeignPaymentsAnswer(found.stream()
                                .map(sent ->
                                        PledgeAnswers.payment(state.partner(partner.pledge()), prefix, partner, sent))
                                .toList())));
    }

    private static <T> List<T> newest(List<T> all, Predicate<T> isAsked, int count) {
        return IntStream.range(0, all.size())
                .mapToObj(back -> all.get(all.size() - 1 - back))
                .filter(isAsked)
                .limit(count)
                .toList();
    }

    private PartnerAnswer answer(
            StateView state, PledgeRegister.Partner partner, Map<Pledge, PostOffice.Contact> contacts) {
        return PledgeAnswers.partner(
                state, prefix, partner, contacts.getOrDefault(partner.pledge(), PostOffice.Contact.NONE));
    }

    private static Optional<PledgeRegister.Partner> find(PledgeRegister register, String name) {
        return register.partners().stream()
                .filter(partner -> partner.open().name().equals(name)
                        || partner.pledge().id().hex().equals(name))
                .reduce((older, newer) -> newer);
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private static PledgeRegister.Partner require(
            StateView state, Optional<PledgeRegister.Partner> found, String name) {
        return found.filter(partner -> isInState(state, partner))
                .orElseThrow(() -> ApiError.UNKNOWN_PARTNER.rejection(Problem.printable(name)));
    }

    /** In a fork, the entries of a partnership arrive after its terms. */
    private static boolean isInState(StateView state, PledgeRegister.Partner partner) {
        return state.partner(partner.pledge()).status().stage() != Partnership.Stage.UNKNOWN;
    }

    private Optional<Address> account(RoutingContext context, Visibility visibility) {
        Optional<Address> account =
                Parameters.addresses(context, "account", prefix, 1).stream().findFirst();
        account.ifPresent(visibility::require);
        return account;
    }

    private <T, A> Future<A> read(Function<PledgeRegister, T> query, BiFunction<StateView, T, A> answer) {
        return IndexAnswer.complete(
                peer,
                index -> peer.pledges().read(index, query),
                (view, read) -> answer.apply(PledgeClaims.state(view, System.currentTimeMillis()), read.value()));
    }
}
