package org.kindling.peer.shell.api.wallet;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.PresentKeys;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredBooks;
import org.kindling.peer.core.chain.entry.StoredBytes;
import org.kindling.peer.core.chain.entry.StoredHolders;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.entry.StoredTabs;
import org.kindling.peer.core.chain.entry.StoredTopics;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.chain.trie.Masks;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.internal.TopicTree;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Tab;

/**
 * The addresses of the state that a member may have proven while debts are private.
 *
 * <p>Rationale for a short list: the path of an absent address ends in a foreign leaf, so a reader with a free choice
 * of addresses could search the state.
 */
record ProvableAddresses(StateView state) {
    /** The length of a key, and its bytes. */
    private static final int KEY_WORDS = 7;

    /** The rules, the totals and the treasury. */
    Stream<Address> ofNetwork() {
        return Stream.of(
                        Arrays.stream(EntryKind.values())
                                .filter(kind -> kind.scope() == EntryKind.Scope.NETWORK)
                                .map(EntryKind::at),
                        Stream.of(EntryKind.ANY_KEY_CHANGE.at(0)),
                        IntStream.range(0, KEY_WORDS).mapToObj(EntryKind.TREASURY::at),
                        state.treasury().stream().flatMap(this::ofAccount))
                .flatMap(some -> some);
    }

    /** The role and the name. */
    Stream<Address> ofMember(PublicKey key) {
        return Stream.concat(
                Stream.of(EntryKind.MEMBER.at(key), EntryKind.RENAMED.at(key)),
                Stream.of(EntryKind.PROMOTED.at(key)).filter(entry -> state.number(entry) > 0));
    }

    /** The balance, the credit, the keys, and the name that a payment to another ledger carries. */
    Stream<Address> ofAccount(PublicKey firstKey) {
        Address account = Address.of(firstKey);
        return Stream.of(
                        ofMember(firstKey),
                        Stream.of(
                                account,
                                EntryKind.LIMIT.at(firstKey),
                                EntryKind.ALSO_VALIDATOR.at(firstKey),
                                EntryKind.DEBT.at(account, 0)),
                        StoredBytes.addresses(state, word -> EntryKind.LISTING.at(account, word)),
                        ofKeys(account),
                        ofMovedPlaces(firstKey))
                .flatMap(some -> some);
    }

    private Stream<Address> ofKeys(Address account) {
        return Stream.of(
                        Stream.of(EntryKind.PAUSED_BEFORE.at(EntryKind.RECOVERY_DUE.at(account, 0), 0)),
                        Stream.of(EntryKind.KEY_CHANGES, EntryKind.RECOVERY_DELAY, EntryKind.RECOVERY_DUE)
                                .map(kind -> kind.at(account, 0)),
                        Stream.of(EntryKind.SIGNERS, EntryKind.NEXT_SIGNERS, EntryKind.FIRST_KEY)
                                .flatMap(kind -> StoredBytes.addresses(state, word -> kind.at(account, word))))
                .flatMap(some -> some);
    }

    /** What leads from the replaced signers of an account to the present ones. */
    private Stream<Address> ofMovedPlaces(PublicKey firstKey) {
        return Stream.concat(
                        Stream.of(firstKey),
                        PresentKeys.places(state, firstKey).stream().flatMap(place -> place.passed().stream()))
                .flatMap(account -> state.storedKeys(Address.of(account)).stream())
                .flatMap(stored -> stored.keys().signers().keys().stream()
                        .filter(key -> state.isReplaced(key)
                                || !stored.firstKey().equals(firstKey)
                                        && stored.keys().signers().keys().size() > 1))
                .flatMap(key -> Stream.concat(
                        StoredHolders.entries(key),
                        PresentKeys.owners(state, key).map(Address::of).flatMap(this::ofKeys)));
    }

    /** Those of these marks that the account has used. */
    Stream<Address> ofMarks(Address account, List<Hash> marks) {
        return marks.stream()
                .filter(mark -> state.isBooked(account, mark))
                .map(mark -> EntryKind.BOOKED.at(account, mark));
    }

    /** None if the proven state lacks the topic; the directory then proves that. */
    static Stream<Address> ofTopic(PeerView view, String topic) {
        boolean isPresent = proven(view)
                .filter(state -> StoredTopics.size(state, topic) > 0)
                .isPresent();
        return isPresent || topic.equals(PostBatch.DIRECTORY) ? TopicTree.entries(topic).stream() : Stream.empty();
    }

    /**
     * For a tab that no block has opened: it was closed before a fork, or the ledger has lost it. A reader can invent
     * terms, so only a masked state proves that it lacks one.
     */
    static Stream<Address> ofNamed(PeerView view, Pledge tab) {
        return proven(view)
                .filter(state -> Masks.applyTo(state) || state.tab(tab).stage() != Tab.Stage.UNKNOWN)
                .stream()
                .flatMap(any -> ofTab(tab));
    }

    private static Optional<StateView> proven(PeerView view) {
        return view.prove(List.of())
                .flatMap(proof -> view.stateAfter(proof.header().id()))
                .map(state -> StateView.of(state::account));
    }

    /** Its status, its notice and its accounts. */
    static Stream<Address> ofTab(Pledge tab) {
        return Stream.of(Stream.of(StoredTabs.entry(tab)), ofNotice(tab), accountsOfTab(tab))
                .flatMap(some -> some);
    }

    /** Where its units are, and the sender of its free claims. */
    static Stream<Address> accountsOfTab(Pledge tab) {
        return Stream.of(tab.address(), Address.of(tab.collector().publicKey()));
    }

    private static Stream<Address> ofNotice(Pledge pledge) {
        return Stream.of(StoredTabs.dueEntry(pledge), EntryKind.PAUSED_BEFORE.at(StoredTabs.dueEntry(pledge), 0));
    }

    /** Its name, terms, status, totals and units, its notice, the silence of a child, and the own accounts in it. */
    Stream<Address> ofPartner(PledgeRegister.Partner partner, Visibility visibility) {
        StoredPartner stored = state.partner(partner.pledge());
        Address heard = EntryKind.CHILD_HEARD.at(partner.pledge().address(), 0);
        return Stream.of(
                        Stream.of(stored.nameEntry(partner.open().name()), heard, EntryKind.PAUSED_BEFORE.at(heard, 0)),
                        Stream.of(partner.pledge().address()),
                        ofNotice(partner.pledge()),
                        stored.lastingEntries(),
                        partner.owners().stream()
                                .filter(choice -> visibility.shows(choice.payee()))
                                .flatMap(choice -> stored.account(choice).entries()))
                .flatMap(some -> some);
    }

    /** The progress, the removals that stop an order, and the votes of its signers. */
    Stream<Address> ofRequest(Request request) {
        return Stream.of(
                        Stream.of(StoredBooks.entry(request)),
                        state.cosigners(request).stream().map(signer -> StoredBooks.vote(request, signer)),
                        Stream.of(request.from(), request.payee())
                                .flatMap(party -> IntStream.rangeClosed(0, state.removals(party) + 1)
                                        .mapToObj(word -> EntryKind.REMOVALS.at(party, word))),
                        state.keys(request.from()).stream()
                                .flatMap(status -> status.keys().signers().keys().stream())
                                .map(signer -> StoredBooks.vote(request, signer)))
                .flatMap(some -> some);
    }
}
