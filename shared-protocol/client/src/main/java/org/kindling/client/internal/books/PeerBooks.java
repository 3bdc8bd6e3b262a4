package org.kindling.client.internal.books;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.ChargesAnswer;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.books.RequestsAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.client.internal.Retries;
import org.kindling.client.tab.Tabs;
import org.kindling.club.BooksView;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Blinding;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;

/** The books by the word of a peer. Rationale: no proof shows that a list is complete, or what is not final yet. */
public abstract class PeerBooks implements BooksView {
    private static final int PAGE = 500;

    /** So that a peer cannot keep a client reading for ever. */
    private static final int PAGES_MAX = 1_000;

    protected final LedgerAccess access;
    private final String addressPrefix;

    protected PeerBooks(LedgerAccess access, String addressPrefix) {
        this.access = access;
        this.addressPrefix = addressPrefix;
    }

    /** Runs a read, and turns its failure into an unchecked one. */
    protected abstract <T> T unchecked(Retries.Read<T> read);

    private <A> A read(ApiRoute.Target<Void, A> target) {
        return unchecked(() -> access.read(target));
    }

    public AccountAnswer account(Address address) {
        return read(PeerRoutes.ACCOUNT.at(text(address)));
    }

    /** @param booking a transaction that the treasury may want to reverse */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public ChargesAnswer charges(PublicKey member, Optional<Hash> booking) {
        ApiRoute.Target<Void, ChargesAnswer> route = PeerRoutes.CHARGES.at(member.hex());
        return read(booking.map(id -> route.with("booking", id.hex())).orElse(route));
    }

    private long number(Address entry) {
        return account(entry).nonce();
    }

    @Override
    public String text(Address address) {
        return address.text(addressPrefix);
    }

    @Override
    public long debt(Address account) {
        return account(account).debt().orElse(0L);
    }

    @Override
    public List<RequestAnswer> requests(Address account, boolean isOnlyAlive) {
        return unchecked(() -> list(Optional.of(text(account)), isOnlyAlive));
    }

    /** The requests of one account or of all, newest first. */
    public List<RequestAnswer> list(Optional<String> account, boolean isOnlyAlive) throws IOException {
        ApiRoute.Target<Void, RequestsAnswer> all =
                PeerRoutes.REQUESTS.at().with("alive", isOnlyAlive).with("count", PAGE);
        ApiRoute.Target<Void, RequestsAnswer> first =
                account.map(address -> all.with("account", address)).orElse(all);
        RequestsAnswer page = access.read(first);
        List<RequestAnswer> found = new ArrayList<>(page.requests());
        for (int pages = 1; page.next().isPresent(); pages++) {
            if (pages == PAGES_MAX) {
                throw new IOException("the peer's list of requests does not end");
            }
            page = access.read(first.with("before", page.next().get().hex()));
            found.addAll(page.requests());
        }
        return found;
    }

    @Override
    public Progress progress(Request request) {
        Progress stored = Progress.of(number(EntryKind.REQUEST.at(request.from(), request.id())));
        return stored.afterRemovals(
                request.schedule(), EntryKind.stoppers(request, stored).stream().mapToLong(this::number));
    }

    @Override
    public Request blinded(Request counted) {
        Request twin = Blinding.in(this::number).twin(counted);
        return twin.equals(counted) || progress(counted).equals(Progress.NONE) ? twin : counted;
    }

    /** Without any, no answer has to wait for the peer's index. */
    private boolean hasPledges() {
        return number(EntryKind.PLEDGES.at()) > 0;
    }

    @Override
    public List<TabAnswer> tabs(Address account) {
        return hasPledges()
                ? unchecked(() -> access.open(Tabs.class).list(text(account), /* isOnlyAlive= */ true))
                : List.of();
    }

    @Override
    public List<PartnerAnswer> ledgers() {
        return hasPledges() ? read(PeerRoutes.PARTNERS.at()).partners() : List.of();
    }

    @Override
    public List<ForeignPaymentsAnswer.Sent> sent(Address account, PartnerAnswer ledger) {
        return read(PeerRoutes.PARTNER_PAYMENTS
                        .at(ledger.id().hex())
                        .with("account", text(account))
                        .with("count", PAGE))
                .payments();
    }
}
