package org.kindling.peer.core.chain.state;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.entry.Pauses;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredBooks;
import org.kindling.peer.core.chain.entry.StoredBytes;
import org.kindling.peer.core.chain.entry.StoredHolders;
import org.kindling.peer.core.chain.entry.StoredSettings;
import org.kindling.peer.core.chain.register.DuesByHand;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.RoleDecision;

/** What the blocks of a network say about its books, and what a fork inherits of them. */
public final class ForkBooks {
    /** In the order of the ledger, by which later dues replace earlier ones. */
    private final Map<Address, Request> requests = new LinkedHashMap<>();

    /** Entries that a fork gets as they are. */
    private final Set<Address> carried = new TreeSet<>(List.of(
            EntryKind.ANY_LIMIT.at(), EntryKind.REQUESTS.at(), EntryKind.BLINDING.at(0), EntryKind.BLINDING.at(1)));

    /** The entries of settings for which there was a vote. */
    private final Set<Address> voted = new TreeSet<>();

    /** The keys whose roles were decided. */
    private final Set<PublicKey> decided = new TreeSet<>();

    private final DuesByHand byHand = new DuesByHand();
    private final ForkCharges charges = new ForkCharges();

    public ForkCharges charges() {
        return charges;
    }

    /** @param timeMillis of its block */
    public void note(Transaction transaction, long timeMillis, StateView after) {
        byHand.add(transaction, timeMillis);
        charges.note(transaction.body(), after);
        Payload payload = transaction.body().payload();
        for (Request request : Payloads.requests(transaction.body())) {
            requests.put(StoredBooks.entry(request), request);
            carried.add(Mandates.roundEntry(request));
            Mandates.signersOf(transaction).forEach(key -> carried.add(StoredBooks.vote(request, key)));
            request.once().ifPresent(mark -> carried.add(EntryKind.BOOKED.at(request.from(), mark)));
        }
        StoredHolders.soleSigner(transaction.body()).stream()
                .flatMap(StoredHolders::entries)
                .forEach(carried::add);
        if (PayloadKind.of(payload) == PayloadKind.RECOVER_KEYS) {
            StoredHolders.entries(transaction.body().sender()).forEach(carried::add);
        }
        RoleDecision.in(transaction.body()).ifPresent(decision -> {
            decided.add(decision.member());
            carried.add(EntryKind.LIMIT.at(decision.member()));
            carried.add(EntryKind.PROMOTED.at(decision.member()));
        });
        Payloads.booking(payload)
                .flatMap(Payload.Booking::once)
                .ifPresent(mark -> carried.add(EntryKind.BOOKED.at(transaction.sender(), mark)));
    }

    public void note(Payload.Configure vote) {
        Address entry = StoredSettings.entry(vote.setting(), vote.member());
        voted.add(entry);
        if (vote.setting() != Setting.TREASURY) {
            carried.add(entry);
        }
    }

    public void note(Inheritance.Books inherited) {
        inherited.entries().forEach(entry -> carried.add(entry.address()));
        inherited.entries().forEach(entry -> charges.noteInherited(entry.address()));
    }

    /** The times of consents, which a fork does not inherit. */
    public Stream<Address> paidUp() {
        return requests.values().stream()
                .map(Mandates::paidUpEntry)
                .flatMap(entry -> Stream.of(entry, EntryKind.PAUSED_BEFORE.at(entry, 0)));
    }

    /** The entries of payments by hand, which each fork counts anew. */
    public Stream<Address> paidByHand(StateView state) {
        return Stream.concat(
                requests.values().stream().map(DuesByHand::inheritedEntry), byHand.rests(state).keySet().stream());
    }

    /** The entries of proposals, which end with the roles. */
    public Stream<Address> proposals(StateView state) {
        return voted.stream().flatMap(entry -> StoredBytes.addresses(state, StoredSettings.proposalWords(entry)));
    }

    /** The requests that can still be paid, and all dues. Rationale: no period must be asked for a second time. */
    public List<Request> requests(StateView state) {
        return requests.values().stream()
                .filter(request -> state.progress(request).isAlive() || byHand.isAsked(request))
                .toList();
    }

    /** The treasury, settings, used marks, holders, and the progress of all requests. Removals are counted anew. */
    public List<Inheritance.Entry> entries(StateView state, Stream<Address> more, long nowMillis) {
        Map<Address, Long> values = new TreeMap<>();
        Stream.of(carried.stream(), more, StoredBytes.addresses(state, EntryKind.TREASURY::at))
                .flatMap(some -> some)
                .forEach(entry -> values.put(entry, state.number(entry)));
        requests.forEach((entry, request) -> {
            values.put(DuesByHand.inheritedEntry(request), byHand.of(request).units(state, request));
            StoredBooks.leftMillis(state, request)
                    .ifPresent(millis -> values.put(EntryKind.LEFT_BEFORE_FORK.at(request.from(), 0), millis));
            Progress now = state.progress(request);
            values.put(entry, new Progress(now.stage(), now.paid(), now.periods(), 0).stored());
        });
        values.putAll(byHand.rests(state));
        decided.stream()
                .filter(key -> StoredHolders.isPromoted(state, key))
                .forEach(key -> values.put(EntryKind.PROMOTED.at(key), 1L));
        charges.carry(Pauses.at(state, nowMillis), values);
        return values.entrySet().stream()
                .filter(entry -> entry.getValue() != 0)
                .map(entry -> new Inheritance.Entry(entry.getKey(), entry.getValue()))
                .toList();
    }
}
