package org.kindling.client.light;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.books.RequestsAnswer;
import org.kindling.client.Books;
import org.kindling.client.RefusedException;
import org.kindling.client.internal.books.PlannedBooks;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofRefused;

/** Debts, limits and requests, proven by the final state. Before version 3 of the rules there are none. */
public final class VerifiedBooks {
    /** One entry of each proof tells whether it is current. */
    private static final int PAGE = LedgerProof.ACCOUNTS_MAX - 1;

    private final VerifiedClient client;
    private final PublicPeers peers;

    /**
     * A request or a standing order, and what has become of it.
     *
     * @param needsConsent as in {@link RequestAnswer}, by the word of a peer
     * @param paidByHand likewise, in units; the progress does not include them
     */
    public record Claim(Request terms, Progress progress, boolean needsConsent, long paidByHand) {
        /** With only what is proven. */
        public Claim(Request terms, Progress progress) {
            this(terms, progress, false, 0);
        }
    }

    VerifiedBooks(VerifiedClient client, PublicPeers peers) {
        this.client = client;
        this.peers = peers;
    }

    /** As {@link Books#book}. Which money can still come back is the word of a peer. */
    public Hash book(Address to, long units, Purpose purpose) throws IOException {
        Payload booking = Payload.Booking.to(to, Amount.of(units), purpose);
        return client.send(planned().checked(Address.of(peers.account()), booking));
    }

    /** As {@link Books#ask}. Which dues were asked for before is the word of a peer. */
    public Hash ask(List<Payload.Ask.Share> shares, Purpose purpose, Schedule schedule) throws IOException {
        Payload.Ask ask = new Payload.Ask(shares, purpose, schedule, Books.newSerial());
        return planned().ask(Address.of(peers.account()), ask, client::send, id -> id);
    }

    private PlannedBooks planned() {
        return new PlannedBooks(
                client.access(), client.charter().rules().addressPrefix(), RefusedException::ofObjection);
    }

    /** The balance less the debt, as people see it. */
    public long balance(Address account) throws IOException {
        Address debt = EntryKind.DEBT.at(account, 0);
        Map<Address, Account> proven = client.accounts(List.of(account, debt));
        return Objects.requireNonNull(proven.get(account)).balance().units() - number(proven, debt);
    }

    /** What the account with this first key may owe. Removed members and the treasury have no credit. */
    public long creditLimit(PublicKey account) throws IOException {
        Address member = EntryKind.MEMBER.at(account);
        Address treasury = EntryKind.TREASURY.at(1);
        List<Address> limits = List.of(EntryKind.LIMIT.at(account), EntryKind.DEFAULT_LIMIT.at());
        Map<Address, Account> proven = client.accounts(
                Stream.concat(Stream.of(member, treasury), limits.stream()).toList());
        // The first word has six bytes of the key. A key that shares them is only shown too little credit.
        if (MemberEntry.of(number(proven, member)).role().isEmpty()
                || number(proven, treasury) == account.bytes().longAt(0) >>> Short.SIZE) {
            return 0;
        }
        return limits.stream()
                .mapToLong(entry -> number(proven, entry) - 1)
                .filter(limit -> limit >= 0)
                .findFirst()
                .orElse(0);
    }

    /** Those in which the account is payer or payee, newest first. A peer can leave one out, but cannot change one. */
    public List<Claim> requests(Address account) throws IOException {
        if (number(client.accounts(List.of(EntryKind.VERSION.at())), EntryKind.VERSION.at())
                < Feature.BOOKS.firstVersion()) {
            return List.of();
        }
        ApiRoute.Target<Void, RequestsAnswer> first = PeerRoutes.REQUESTS
                .at()
                .with("account", account.text(client.charter().rules().addressPrefix()))
                .with("count", PAGE);
        Map<Hash, Claim> found = new LinkedHashMap<>();
        Optional<Hash> before = Optional.empty();
        do {
            ApiRoute.Target<Void, RequestsAnswer> target =
                    before.map(id -> first.with("before", id.hex())).orElse(first);
            Page page = peers.any(VerifiedClient.TIMEOUT, peer -> Page.of(peer.call(target), account));
            int known = found.size();
            proven(page.terms()).forEach(claim -> found.put(claim.terms().id(), page.completed(claim)));
            // Only the newest requests can lack a proof, so a peer cannot keep this loop going with invented ones.
            before = before.isEmpty() || found.size() > known ? page.next() : Optional.empty();
        } while (before.isPresent());
        return List.copyOf(found.values());
    }

    private record Page(List<Request> terms, List<RequestAnswer> told, Optional<Hash> next) {
        Claim completed(Claim proven) {
            RequestAnswer word = told.get(terms.indexOf(proven.terms()));
            return new Claim(
                    proven.terms(),
                    proven.progress(),
                    proven.progress().isCollectable() && word.needsConsent().orElse(false),
                    word.paidByHand().orElse(0L));
        }

        static Page of(RequestsAnswer answer, Address account) throws MalformedException, ProofRefused {
            List<Request> all = new ArrayList<>();
            for (RequestAnswer request : answer.requests()) {
                all.add(request.terms());
            }
            if (all.size() > PAGE
                    || !all.stream()
                            .allMatch(terms -> terms.from().equals(account)
                                    || terms.payee().equals(account))) {
                throw new ProofRefused(ProofRefused.Reason.FORGED);
            }
            return new Page(all, answer.requests(), answer.next());
        }
    }

    /** Leaves out those that are not final yet. */
    private List<Claim> proven(List<Request> requests) throws IOException {
        Map<Address, Account> entries =
                client.accounts(requests.stream().map(VerifiedBooks::entry).toList());
        List<Claim> stored = requests.stream()
                .map(terms -> new Claim(terms, Progress.of(number(entries, entry(terms)))))
                .filter(claim -> claim.progress().stage() != Progress.Stage.NONE)
                .toList();
        List<Address> stoppers =
                stored.stream().flatMap(VerifiedBooks::stoppers).distinct().toList();
        Map<Address, Account> removals = new LinkedHashMap<>();
        for (int from = 0; from < stoppers.size(); from += PAGE) {
            removals.putAll(client.accounts(stoppers.subList(from, Math.min(stoppers.size(), from + PAGE))));
        }
        return stored.stream()
                .map(claim -> new Claim(
                        claim.terms(),
                        claim.progress()
                                .afterRemovals(
                                        claim.terms().schedule(),
                                        stoppers(claim).mapToLong(entry -> number(removals, entry)))))
                .toList();
    }

    private static Address entry(Request request) {
        return EntryKind.REQUEST.at(request.from(), request.id());
    }

    private static Stream<Address> stoppers(Claim claim) {
        return EntryKind.stoppers(claim.terms(), claim.progress()).stream();
    }

    private static long number(Map<Address, Account> proven, Address entry) {
        return Objects.requireNonNull(proven.get(entry)).nonce();
    }
}
