package org.kindling.client;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.BookingSummary;
import org.kindling.api.books.BooksAnswer;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.books.SettingAnswer;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementQuery;
import org.kindling.api.json.Answer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.client.http.ProblemException;
import org.kindling.client.internal.Retries;
import org.kindling.client.internal.books.PlannedBooks;
import org.kindling.client.wallet.Wallet;
import org.kindling.club.ChargePlan;
import org.kindling.protocol.Check;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;

/**
 * A club's books: bookings, requests, standing orders and settings. They need version 3 of the rules.
 *
 * <p>It refuses to write off a debt while money can come back from a tab or another ledger; {@link KindlingClient#send}
 * checks nothing. For an account with several signers, give a payload to {@link KindlingClient#begin}.
 */
public final class Books {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int STATEMENT_PAGE = 10_000;
    private static final Duration BUSY_MAX = Duration.ofMinutes(1);

    private final KindlingClient client;
    private final Duration retryTimeout;
    private final PlannedBooks planned;

    Books(KindlingClient client, Duration retryTimeout) {
        this.client = client;
        this.retryTimeout = retryTimeout;
        this.planned =
                new PlannedBooks(client.access(), client.network().addressPrefix(), RefusedException::ofObjection);
    }

    /** A {@link Request#serial} that others cannot guess. */
    public static long newSerial() {
        return RANDOM.nextLong() & Amount.MAX_UNITS;
    }

    /** The treasury, what is owed either way, and the settings. */
    public BooksAnswer totals() throws IOException {
        return read(PeerRoutes.BOOKS.at());
    }

    /** Pays with a kind and a category, such as a deposit from the treasury. */
    public Receipt book(Wallet from, String to, long units, Purpose purpose) throws IOException {
        return send(from, Payload.Booking.to(client.parse(to), Amount.of(units), purpose));
    }

    /**
     * Asks for single payments, or for consent to standing orders. {@link Payload.Ask#split} divides a bill. Of
     * recurring dues it asks only for the periods that no dues of their category cover.
     *
     * @return that of the last transaction, if it takes several; that of earlier dues, if nothing is left to ask
     * @throws RefusedException if a payer's dues for these periods have other terms or another reference
     */
    public Receipt ask(Wallet payee, List<Payload.Ask.Share> shares, Purpose purpose, Schedule schedule)
            throws IOException {
        return planned.ask(
                payee.address(),
                new Payload.Ask(shares, purpose, schedule, newSerial()),
                part -> client.send(payee, part),
                id -> new Receipt(new SubmitAnswer(id, SubmitAnswer.Level.KNOWN), Optional.empty(), Optional.empty()));
    }

    private Receipt send(Wallet wallet, Payload act) throws IOException {
        return client.send(wallet, planned.checked(wallet.address(), act));
    }

    /** Begins a standing order without a request from the payee. */
    public Receipt order(Wallet payer, String to, long units, Purpose purpose, Schedule schedule) throws IOException {
        Check.argument(schedule.isRecurring(), "an order has periods; pay a single amount at once");
        PublicKey firstKey = read(PeerRoutes.ACCOUNT.at(client.address(payer)))
                .keys()
                .map(AccountAnswer.Keys::firstKey)
                .orElse(payer.publicKey());
        Request order = new Request(firstKey, client.parse(to), Amount.of(units), purpose, schedule, newSerial());
        return send(payer, new Payload.Answer(order, Payload.Answer.Action.ACCEPT));
    }

    /** Pays, declines, withdraws or stops the request with this id. */
    public Receipt answer(Wallet wallet, Hash request, Payload.Answer.Action action) throws IOException {
        try {
            Request terms = request(request).terms();
            if (!terms.id().equals(request)) {
                throw new IOException("the peer has answered with another request; nothing was sent");
            }
            return send(wallet, new Payload.Answer(terms, action));
        } catch (MalformedException e) {
            throw new IOException("the peer has sent a damaged request; nothing was sent", e);
        }
    }

    /**
     * Votes, with the key of one of the treasury's signers, to reverse what a deposit or an expense has paid to a
     * member. Validators collect it once enough have voted. It needs version 4 of the rules.
     *
     * @param member the first key of its account
     * @param reference why; the member reads it
     * @throws RefusedException if not so much can be reversed
     */
    public Receipt reverse(Wallet signer, Hash booking, PublicKey member, long units, String reference)
            throws IOException {
        String category = client.peer()
                .transaction(booking)
                .flatMap(TransactionAnswer::transaction)
                .flatMap(TransactionSummary::booking)
                .flatMap(BookingSummary::category)
                .orElse("");
        ChargePlan.Reversal wish = new ChargePlan.Reversal(booking, Optional.of(Amount.of(units)), category, reference);
        return client.send(signer, planned.reversal(signer.address(), member, wish));
    }

    /** Votes as an administrator; {@link #setting} says whether further votes are needed. */
    public Receipt configure(Wallet admin, Payload.Configure vote) throws IOException {
        return client.send(admin, vote);
    }

    /** The present value of what a vote is about, and the votes for a new one. */
    public SettingAnswer setting(Payload.Configure vote) throws IOException {
        ApiRoute.Target<Void, SettingAnswer> target = PeerRoutes.SETTING.at(Slug.of(vote.setting()));
        return read(vote.member().map(key -> target.with("member", key.hex())).orElse(target));
    }

    public RequestAnswer request(Hash id) throws IOException {
        return read(PeerRoutes.REQUEST.at(id.hex()));
    }

    /**
     * Requests and orders, newest first.
     *
     * @param account only those in which this address is payer or payee
     * @param isOnlyAlive whether to leave out those of which nothing can be paid any more
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public List<RequestAnswer> requests(Optional<String> account, boolean isOnlyAlive) throws IOException {
        return planned.list(account, isOnlyAlive);
    }

    /** The final transactions of an account or of the whole club in a period; under every version of the rules. */
    public StatementAnswer statement(StatementQuery query) throws IOException {
        return new Retries(retryTimeout)
                .read(() -> statement(client.peer(), query))
                .value();
    }

    /** The same from any peer; a long one is read in pages. */
    public static Answer<StatementAnswer> statement(PeerClient peer, StatementQuery query) throws IOException {
        ApiRoute.Target<Void, StatementAnswer> whole = target(PeerRoutes.STATEMENT, query);
        try {
            return unlessBusy(() -> peer.answer(whole));
        } catch (ProblemException refusal) {
            if (!refusal.code().equals("statement-too-large")) {
                throw refusal;
            }
            try {
                return Answer.of(pages(peer, whole.with("count", STATEMENT_PAGE)));
            } catch (ProblemException e) {
                // An earlier release has no pages.
                throw e.status() == HttpURLConnection.HTTP_BAD_REQUEST ? refusal : e;
            }
        }
    }

    /** A peer that has spent the time of one request on reading blocks answers the next one from memory. */
    private static <T> T unlessBusy(Retries.Read<T> read) throws IOException {
        Retries retries = new Retries(BUSY_MAX);
        while (true) {
            try {
                return read.run();
            } catch (ProblemException e) {
                if (!e.code().equals("busy") || !retries.pause()) {
                    throw e;
                }
            }
        }
    }

    /** Rows may be added meanwhile, so all else comes from the last page. */
    private static StatementAnswer pages(PeerClient peer, ApiRoute.Target<Void, StatementAnswer> first)
            throws IOException {
        List<StatementAnswer.Row> rows = new ArrayList<>();
        StatementAnswer page;
        do {
            page = unlessBusy(() -> peer.call(first.with("skip", rows.size())));
            rows.addAll(page.rows());
        } while (!page.rows().isEmpty() && rows.size() < page.rowCount());
        long balance = page.opening();
        boolean addsUp = rows.size() == page.rowCount();
        for (StatementAnswer.Row row : rows) {
            balance += row.change();
            addsUp &= balance == row.balance();
        }
        if (!addsUp || balance != page.closing()) {
            throw new IOException(
                    "the statement has changed while it was read; try again, or end its period yesterday");
        }
        return page.with(rows);
    }

    /** One of the routes of statements with these parameters, for {@link PeerClient#call} or its {@code download}. */
    public static <A> ApiRoute.Target<Void, A> target(ApiRoute<Void, A> route, StatementQuery query) {
        ApiRoute.Target<Void, A> period = route.at()
                .with("since", query.since())
                .with("until", query.until())
                .with("zone", query.zone().getId());
        ApiRoute.Target<Void, A> dated = query.hasBankDates() && !route.equals(PeerRoutes.STATEMENT_PROOF)
                ? period.with("dates", "bank")
                : period;
        return query.account().map(address -> dated.with("account", address)).orElse(dated);
    }

    private <A> A read(ApiRoute.Target<Void, A> target) throws IOException {
        return client.access().read(target);
    }
}
