package org.kindling.peer.club.partners;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.kindling.api.PeerRoutes;
import org.kindling.api.pledge.ChildAccountsAnswer;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.PartnerPassword;
import org.kindling.api.pledge.PartnersAnswer;
import org.kindling.http.Problem;
import org.kindling.peer.club.partners.step.Post;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.chain.register.SentPayments;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.Readers;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.SealedPasswords;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;

/** Lists other ledgers and the payments to them. */
final class PartnerRoutes {
    private static final int COUNT_MAX = 500;

    private final ServiceHost host;
    private final PostDriver post;
    private final String prefix;

    PartnerRoutes(ServiceHost host, PostDriver post) {
        this.host = host;
        this.post = post;
        this.prefix = host.peer().spec().addressPrefix();
    }

    void addTo(RouteTable table) {
        Readers members = Readers.wallets(Readers.FROM_DISK);
        table.serve(PeerRoutes.SEAL_PASSWORD, members, (context, any) -> seal(context));
        table.serve(PeerRoutes.PARTNERS, members, (context, any) -> partners());
        table.serve(PeerRoutes.PARTNER, members, (context, any) -> partner(context));
        table.serve(
                PeerRoutes.PARTNER_PAYMENTS,
                members,
                (context, requester) -> payments(context, requester.visibility()));
        table.serve(
                PeerRoutes.CHILD_ACCOUNTS, members, (context, requester) -> accounts(context, requester.visibility()));
    }

    /** Under earlier rules the ledger may have peers that cannot unseal it. */
    private Future<PartnerPassword> seal(RoutingContext context) {
        PartnerPassword plain = Parameters.body(context, PeerRoutes.SEAL_PASSWORD, "{\"password\": HEX}");
        return host.peer()
                .ask(view -> StateView.of(view::account).has(Feature.MASKS)
                        ? new PartnerPassword(
                                SealedPasswords.seal(view.spec().membership().secret(), plain.password()))
                        : plain);
    }

    private Future<PartnersAnswer> partners() {
        return post.contacts()
                .compose(contacts -> read(PledgeRegister::partners, (state, all) -> {
                    List<PartnerAnswer> answers = new ArrayList<>();
                    all.stream()
                            .filter(partner -> isInState(state, partner))
                            .forEach(partner -> answers.add(0, answer(state, partner, contacts)));
                    return new PartnersAnswer(answers);
                }));
    }

    private Future<PartnerAnswer> partner(RoutingContext context) {
        String name = context.pathParam("name");
        return post.contacts()
                .compose(contacts -> read(
                        register -> find(register, name),
                        (state, found) -> answer(state, require(state, found, name), contacts)));
    }

    /** The partnership that the path names. */
    Future<PledgeRegister.Partner> named(RoutingContext context) {
        String name = context.pathParam("name");
        return read(register -> find(register, name), (state, found) -> require(state, found, name));
    }

    private Future<ForeignPaymentsAnswer> payments(RoutingContext context, Visibility visibility) {
        Optional<Address> account =
                Parameters.addresses(context, "account", prefix, 1).stream().findFirst();
        account.ifPresent(visibility::require);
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
                                        PartnerAnswers.payment(state.partner(partner.pledge()), prefix, partner, sent))
                                .toList())));
    }

    private Future<ChildAccountsAnswer> accounts(RoutingContext context, Visibility visibility) {
        String name = context.pathParam("name");
        List<Address> owner = Parameters.addresses(context, "owner", prefix, 1);
        owner.forEach(visibility::require);
        return read(register -> find(register, name), (state, found) -> {
            PledgeRegister.Partner child = require(state, found, name);
            return new ChildAccountsAnswer(child.owners().stream()
                    .filter(choice -> child.open().role() == Partnership.Role.PARENT
                            && visibility.shows(choice.payee())
                            && owner.stream().allMatch(choice.payee()::equals))
                    .map(choice -> PartnerAnswers.account(state.partner(child.pledge()), prefix, choice))
                    .toList());
        });
    }

    private static <T> List<T> newest(List<T> all, Predicate<T> isAsked, int count) {
        return IntStream.range(0, all.size())
                .mapToObj(back -> all.get(all.size() - 1 - back))
                .filter(isAsked)
                .limit(count)
                .toList();
    }

    private PartnerAnswer answer(StateView state, PledgeRegister.Partner partner, Map<Pledge, Post.Contact> contacts) {
        return PartnerAnswers.partner(
                state, prefix, partner, contacts.getOrDefault(partner.pledge(), Post.Contact.NONE));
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

    private <T, A> Future<A> read(Function<PledgeRegister, T> query, BiFunction<StateView, T, A> answer) {
        return IndexAnswer.ofRegister(
                host.peer(),
                host.registers().pledges(),
                query,
                (view, read) -> answer.apply(PledgeClaims.state(view, host.nowMillis()), read));
    }
}
