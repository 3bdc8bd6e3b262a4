package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.club.BankEntry;
import org.kindling.club.ClubView;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.club.books.BooksAnswers;
import org.kindling.peer.club.partners.PartnerAnswers;
import org.kindling.peer.club.partners.step.Post;
import org.kindling.peer.club.tabs.TabAnswers;
import org.kindling.peer.core.books.RequestRegister;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredHolders;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MemberRole;

/** The view of a plan at a simulated peer, made by the code that answers the API. It serves for one plan. */
final class LabBooks implements ClubView {
    private final LabPeer peer;
    private final StateView state;
    private final String prefix;
    private final List<PublicKey> known;
    private final List<Block> blocks;
    private final RequestRegister requests = new RequestRegister();
    private final PledgeRegister pledges = new PledgeRegister();

    /** @param known the keys that can be members */
    LabBooks(LabPeer peer, List<PublicKey> known) {
        this.peer = peer;
        this.state = view(peer)::account;
        this.prefix = view(peer).spec().addressPrefix();
        this.known = known;
        this.blocks = SmallClub.blocksOf(view(peer));
        blocks.forEach(requests::add);
        blocks.forEach(pledges::add);
    }

    /** The deposits that an account has got as bookings, oldest first. */
    List<BankEntry> deposits(Address account) {
        List<BankEntry> entries = new ArrayList<>();
        for (Block block : blocks) {
            Instant time = Instant.ofEpochMilli(block.header().timeMillis());
            for (Transaction transaction : block.transactions()) {
                Payloads.booking(transaction.body().payload())
                        .filter(booking -> booking.purpose().kind() == Purpose.Kind.DEPOSIT)
                        .ifPresent(booking -> booking.payments().stream()
                                .filter(paid -> paid.to().equals(account))
                                .forEach(paid -> entries.add(new BankEntry(
                                        transaction.id(),
                                        BankEntry.nameOf(transaction.id()),
                                        time,
                                        account,
                                        paid.amount().units(),
                                        booking.purpose(),
                                        booking.corrects(),
                                        booking.once(),
                                        Optional.empty()))));
            }
        }
        return entries;
    }

    @Override
    public String text(Address address) {
        return address.text(prefix);
    }

    @Override
    public long debt(Address account) {
        return state.debt(account);
    }

    @Override
    public List<RequestAnswer> requests(Address account, boolean isOnlyAlive) {
        List<RequestAnswer> found = new ArrayList<>();
        requests.entries().stream()
                .map(entry -> BooksAnswers.request(view(peer), entry, peer.clockMillis()))
                .filter(each -> List.of(each.payer(), each.payee()).contains(text(account)))
                .filter(each -> !isOnlyAlive || each.isAlive())
                .forEach(each -> found.add(0, each));
        return found;
    }

    @Override
    public Progress progress(Request request) {
        return state.progress(request);
    }

    @Override
    public List<TabAnswer> tabs(Address account) {
        return pledges.tabs().stream()
                .map(opened -> TabAnswers.tab(state, prefix, opened))
                .filter(tab -> List.of(tab.payer(), tab.payee()).contains(text(account)))
                .filter(tab -> tab.state() != TabAnswer.State.CLOSED)
                .toList();
    }

    @Override
    public List<PartnerAnswer> ledgers() {
        return pledges.partners().stream()
                .map(partner -> PartnerAnswers.partner(state, prefix, partner, Post.Contact.NONE))
                .toList();
    }

    @Override
    public List<ForeignPaymentsAnswer.Sent> sent(Address account, PartnerAnswer ledger) {
        Pledge pledge = new Pledge(ledger.id());
        PledgeRegister.Partner partner = pledges.partner(pledge).orElseThrow();
        return pledges.sent(pledge).payments().stream()
                .filter(sent -> sent.payment().payer().equals(account))
                .map(sent -> PartnerAnswers.payment(state.partner(pledge), prefix, partner, sent))
                .toList();
    }

    @Override
    public Optional<PublicKey> treasuryKey() {
        return state.treasury();
    }

    @Override
    public List<PublicKey> memberKeys() {
        return known.stream().filter(key -> state.member(key).isKnown()).toList();
    }

    @Override
    public Optional<MemberRole> role(PublicKey key) {
        return state.member(key).role();
    }

    @Override
    public List<PublicKey> personKeys() {
        return known.stream()
                .filter(key -> role(key).isPresent() && !isTreasury(key))
                .toList();
    }

    @Override
    public int adminsNeeded() {
        return view(peer).spec().membership().adminsNeeded();
    }

    @Override
    public AccountKeys keys(PublicKey account) {
        return state.keys(Address.of(account)).map(KeyStatus::keys).orElse(new AccountKeys(Signers.of(account), 0));
    }

    @Override
    public boolean isBarred(PublicKey signer, PublicKey account) {
        return state.isBarred(signer, account);
    }

    @Override
    public Optional<PublicKey> holder(PublicKey key) {
        return StoredHolders.read(state, key);
    }

    @Override
    public boolean isPromoted(PublicKey key) {
        return StoredHolders.isPromoted(state, key);
    }

    @Override
    public long funds(PublicKey account) {
        return state.funds(account);
    }

    @Override
    public boolean isBooked(PublicKey account, Hash mark) {
        return state.isBooked(Address.of(account), mark);
    }
}
