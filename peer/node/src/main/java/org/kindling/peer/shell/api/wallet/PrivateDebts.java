package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.books.RequestRegister;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.membership.ReadAccess;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.Services;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Requester;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.api.route.MemberKeys;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.Registers;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.membership.Grant;

/** Decides what a session may read, by the state at the head. Confined to one event loop. */
final class PrivateDebts {
    /** For a link that is opened in several browsers. */
    private static final int SPARE_KEYS = 4;

    private static final int INVITATIONS_MAX = 1_024;

    private final PeerAccess peer;
    private final MemberKeys members;
    private final Registers registers;

    /** The keys that have read with each invitation before they joined. */
    private final BoundedMap<PublicKey, Set<PublicKey>> guests = new BoundedMap<>(INVITATIONS_MAX);

    /**
     * @param accounts the first keys of those for which the session signs
     * @param isGuest whether it has only an invitation
     * @param isFormer whether it has only a notice of closing
     */
    private record Reader(List<PublicKey> accounts, boolean isGuest, boolean isFormer) {
        static Reader of(PeerView view, Requester.Session session, List<PublicKey> members) {
            StateView state = view::account;
            if (isOfFormer(view, session)) {
                return new Reader(
                        Stream.of(session.account())
                                .filter(own -> ReadAccess.hasNotice(state, own, session.key()))
                                .toList(),
                        /* isGuest= */ false,
                        /* isFormer= */ true);
            }
            List<PublicKey> signed = Stream.concat(members.stream(), Stream.of(session.account()))
                    .filter(account -> ReadAccess.signsFor(view, account, session.key()))
                    .toList();
            return new Reader(
                    // Keys that others can derive, such as a collector's, have sent transactions without a role.
                    signed.stream()
                            .filter(account -> state.member(account).isKnown()
                                    || view.keys(Address.of(account)).isPresent()
                                    || view.account(Address.of(account)).nonce() == 0)
                            .toList(),
                    signed.stream()
                            .allMatch(account -> state.member(account).role().isEmpty()),
                    /* isFormer= */ false);
        }

        Visibility visibility() {
            return new Visibility(true, accounts.stream().map(Address::of).collect(Collectors.toSet()), isFormer);
        }
    }

    PrivateDebts(PeerAccess peer) {
        this.peer = peer;
        this.registers = Services.of(peer).map(Services::registers).orElseGet(Registers::new);
        this.members = new MemberKeys(peer.spec());
    }

    Future<Visibility> visibility(Requester.Session session) {
        return peer.ask(view -> isRestricted(view, session.key()) || isOfFormer(view, session))
                .compose(isRestricted -> isRestricted ? restricted(session) : Future.succeededFuture(Visibility.ALL));
    }

    private static boolean isRestricted(PeerView view, PublicKey key) {
        return StateView.of(view::account).areDebtsPrivate() && !keepsBooks(view, key);
    }

    private static boolean isOfFormer(PeerView view, Requester.Session session) {
        return view.spec().membership().isPrivate()
                && ReadAccess.isFormer(view::account, session.account(), session.key())
                && ReadAccess.fault(view, session.account(), session.key(), session.credential())
                        .isPresent();
    }

    private static boolean keepsBooks(PeerView view, PublicKey key) {
        StateView state = view::account;
        return state.isAdmin(key)
                || state.treasury()
                        .filter(account -> ReadAccess.signsFor(view, account, key))
                        .isPresent();
    }

    /** Whether it is an administrator, or signs for the treasury. */
    Future<Boolean> keepsBooks(Requester.Session session) {
        return peer.ask(view -> keepsBooks(view, session.key()));
    }

    private Future<Visibility> restricted(Requester.Session session) {
        return IndexAnswer.of(peer, members::in)
                .compose(keys -> peer.ask(view -> Reader.of(view, session, keys.value())))
                .map(reader -> {
                    session.credential()
                            .filter(any -> reader.isGuest())
                            .ifPresent(used -> admitGuest(used.grant().content(), session.key()));
                    return reader.visibility();
                });
    }

    /** Rationale: a guest chooses its key, and so the place in the state whose neighbour a proof shows. */
    private void admitGuest(Grant.Content invitation, PublicKey key) {
        Set<PublicKey> keys = guests.computeIfAbsent(invitation.invitation(), first -> new HashSet<>());
        if (!keys.contains(key) && keys.size() >= invitation.uses() + SPARE_KEYS) {
            throw ApiError.TOO_MANY_KEYS.rejection();
        }
        keys.add(key);
    }

    /** Fails unless this is the treasury, whose balance is part of the totals, or an account of an own tab. */
    Future<Boolean> requireShared(Address account, Visibility visibility) {
        return peer.ask(view -> StateView.of(view::account).treasury().map(Address::of))
                .compose(treasury -> treasury.equals(Optional.of(account))
                        ? Future.succeededFuture(true)
                        : registers
                                .pledges()
                                .catchUp(peer::askIndex)
                                .compose(done -> peer.askIndex(
                                        index -> registers.pledges().read(index, PledgeRegister::tabs)))
                                .map(tabs -> newestOwn(tabs, visibility)
                                        .flatMap(ProvableAddresses::accountsOfTab)
                                        .anyMatch(account::equals)))
                .compose(isShared -> isShared
                        ? Future.succeededFuture(true)
                        : Future.failedFuture(ApiError.PRIVATE_DEBTS.rejection()));
    }

    private static Stream<Pledge> newestOwn(List<PledgeRegister.OpenedTab> tabs, Visibility visibility) {
        return IntStream.range(0, tabs.size())
                .mapToObj(back -> tabs.get(tabs.size() - 1 - back))
                .filter(opened -> visibility.shows(opened.tab()))
                .map(PledgeRegister.OpenedTab::pledge);
    }

    /** Fails unless the session may have a proof of each address. */
    Future<Boolean> requireProvable(
            Requester.Session session, List<Address> asked, List<Hash> marks, List<String> topics, List<Tab> named) {
        record Known(
                List<PublicKey> members,
                List<RequestRegister.Entry> requests,
                List<PledgeRegister.OpenedTab> tabs,
                List<PledgeRegister.Partner> partners) {}
        Function<Index, Known> query = index -> new Known(
                members.in(index),
                registers.requests().read(index, RequestRegister::entries),
                registers.pledges().read(index, PledgeRegister::tabs),
                registers.pledges().read(index, PledgeRegister::partners));
        return registers
                .requests()
                .catchUp(peer::askIndex)
                .compose(done -> registers.pledges().catchUp(peer::askIndex))
                .compose(done -> IndexAnswer.of(peer, query))
                .compose(known -> peer.ask(view -> {
                    Reader reader = Reader.of(view, session, known.value().members());
                    Visibility visibility = reader.visibility();
                    ProvableAddresses provable = new ProvableAddresses(view::account);
                    Set<Address> left = new HashSet<>(asked);
                    Stream.of(
                                    provable.ofNetwork(),
                                    topics.stream()
                                            .limit(reader.isFormer() ? 0 : 1)
                                            .flatMap(topic -> ProvableAddresses.ofTopic(view, topic)),
                                    reader.accounts().stream().flatMap(provable::ofAccount),
                                    visibility.own().stream().flatMap(own -> provable.ofMarks(own, marks)),
                                    Stream.concat(Stream.of(session.key()), known.value().members().stream())
                                            .flatMap(provable::ofMember),
                                    known.value().requests().stream()
                                            .map(RequestRegister.Entry::request)
                                            .filter(visibility::shows)
                                            .flatMap(provable::ofRequest),
                                    known.value().partners().stream()
                                            .flatMap(partner -> provable.ofPartner(partner, visibility)),
                                    named.stream()
                                            .filter(visibility::shows)
                                            .flatMap(tab -> ProvableAddresses.ofNamed(view, tab.pledge())),
                                    newestOwn(known.value().tabs(), visibility).flatMap(ProvableAddresses::ofTab))
                            .takeWhile(any -> !left.isEmpty())
                            .forEach(addresses ->
                                    addresses.takeWhile(any -> !left.isEmpty()).forEach(left::remove));
                    if (left.isEmpty()) {
                        return true;
                    }
                    throw IndexAnswer.missing(view).orElseGet(ApiError.PRIVATE_DEBTS::rejection);
                }));
    }
}
