package org.kindling.cli.list;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.client.HistoryQuery;
import org.kindling.client.PeerClient;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;

/** Asks a peer which rows an account has booked, or its signers have begun. */
final class BookedRows {
    /** The longest wait for a block. */
    private static final Duration BLOCK_TIMEOUT = Duration.ofMinutes(2);

    private final PeerOption peer;
    private final Club club;
    private final Actor actor;
    private final StateView state;
    private final Map<Address, List<HistoryAnswer.Line>> histories = new HashMap<>();

    BookedRows(PeerOption peer, Club club, Actor actor) {
        this.peer = peer;
        this.club = club;
        this.actor = actor;
        this.state = club.state();
    }

    private AccountAnswer account(Address address) {
        return peer.query(client -> client.account(text(address)));
    }

    private String text(Address address) {
        return address.text(club.words().prefix());
    }

    /** Returns when the wallet has no transaction outside the chain, whose mark would not show yet. */
    void awaitWaiting() {
        Address sender = Address.of(actor.isShared() ? actor.key().publicKey() : actor.account());
        WaitOption.untilNothingMissing(
                "a block",
                BLOCK_TIMEOUT,
                () -> Optional.of(account(sender))
                        .map(account -> account.nextNonce() - account.nonce())
                        .filter(waiting -> waiting > 0)
                        .map(waiting -> "the peer still has " + Count.of(waiting, "transaction")
                                + " of this wallet; 'kindling status' says why"));
    }

    void requireFunds(long total) {
        long funds = state.funds(actor.account());
        if (total > funds) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "the new rows need " + club.text(total) + ", and " + club.name(actor.account())
                                    + " can pay " + club.text(funds) + "; nothing was changed")
                    .because(Fault.BALANCE_TOO_LOW.slug());
        }
    }

    /** The state stores the marks of all booked rows, by any signer, also after a fork. */
    List<BookingRow> compared(List<BookingRow> rows) {
        List<RequestAnswer> open = club.begun(actor.account());
        return rows.stream()
                .map(row ->
                        row.state() == RowState.NEW || row.state() == RowState.UNMATCHED ? compared(row, open) : row)
                .toList();
    }

    private BookingRow compared(BookingRow row, List<RequestAnswer> open) {
        BookingRow.Item item = row.item().orElseThrow();
        Address account = Address.of(actor.account());
        if (state.isBooked(account, item.mark())) {
            return row.as(RowState.BOOKED_BEFORE, "");
        }
        Payload.Booking booking = item.booking(item.to().orElse(account));
        Request own = actor.proposal(booking, booking.payments().get(0));
        Optional<RequestAnswer> begun = open.stream()
                .filter(request -> Club.terms(request).once().equals(own.once()))
                .max(Comparator.comparing(request -> request.id().equals(own.id())));
        if (begun.isPresent()) {
            return begun(row, begun.get(), own);
        }
        Progress progress = actor.isShared() ? state.progress(own) : Progress.NONE;
        return progress.equals(Progress.NONE) || progress.isAlive()
                ? row
                : row.as(RowState.SKIPPED, "its request was declined or withdrawn");
    }

    /** The marked payments that wait for further signers. */
    List<Request> begun() {
        return club.begun(actor.account()).stream()
                .map(Club::terms)
                .filter(request -> request.once().isPresent())
                .toList();
    }

    private BookingRow begun(BookingRow row, RequestAnswer request, Request own) {
        String name = "request " + Dispatch.shortId(request.id());
        if (request.cosigned().orElseThrow().contains(actor.key().publicKey())) {
            return row.as(RowState.BEGUN, name);
        }
        return request.id().equals(own.id()) && actor.isShared()
                ? row.as(RowState.NEW, "agrees to " + name)
                : row.as(
                        RowState.BEGUN,
                        name + ", to " + club.name(request.payee()) + " ("
                                + PurposeOption.words(Club.terms(request).purpose()) + "); pay or decline that");
    }

    /** The payments of the row's amount from this account, among the last hundred lines of the recipient. */
    List<HistoryAnswer.Line> equalPayments(BookingRow row) {
        long units = row.item().orElseThrow().amount().units();
        return histories.computeIfAbsent(row.recipient().orElseThrow(), this::history).stream()
                .filter(line ->
                        line.received() == units && line.from().equals(Optional.of(club.address(actor.account()))))
                .toList();
    }

    /** Waits for the index, which follows the chain. */
    private List<HistoryAnswer.Line> history(Address recipient) {
        long height = peer.query(PeerClient::head).height();
        ApiRoute.Target<Void, HistoryAnswer> page =
                PeerRoutes.HISTORY.at(text(recipient)).with("count", HistoryQuery.COUNT_MAX);
        return WaitOption.within(
                        BLOCK_TIMEOUT,
                        () -> Optional.of(peer.answer(page).value()).filter(answer -> answer.indexedTo() >= height))
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.NOT_READY, "the peer still builds its index; nothing was changed; try again later"))
                .lines();
    }
}
