package org.kindling.peer.club.books;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementQuery;
import org.kindling.files.Csv;
import org.kindling.peer.club.books.statement.Bookkeeper;
import org.kindling.peer.club.books.statement.Daybook;
import org.kindling.peer.club.books.statement.StatementScope;
import org.kindling.peer.club.books.statement.TooLarge;
import org.kindling.peer.club.books.statement.format.StatementCsv;
import org.kindling.peer.club.books.statement.format.StatementJournal;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.Readers;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;

/** Statements as JSON and as files. Used on the event loop of one listener. */
final class StatementRoutes {
    private static final int AT_ONCE_MAX = 4;

    private final PeerAccess peer;
    private final BooksReader books;
    private final AuditRoute audits;
    private int running;

    StatementRoutes(PeerAccess peer) {
        this.peer = peer;
        this.books = new BooksReader(peer);
        this.audits = new AuditRoute(peer, books);
    }

    void addTo(RouteTable table) {
        serve(table, PeerRoutes.STATEMENT, this::statement);
        serve(table, PeerRoutes.STATEMENT_CSV, this::csv);
        serve(table, PeerRoutes.STATEMENT_JOURNAL, this::journal);
        table.handle(PeerRoutes.STATEMENT_PROOF, Readers.bookkeepers(Readers.COSTLY), (context, any) -> proof(context));
    }

    /** Without an account it is the statement of the whole club. */
    private <A> void serve(RouteTable table, ApiRoute<?, A> route, Function<RoutingContext, Future<A>> handler) {
        table.serve(route, Readers.wallets(Readers.COSTLY), (context, who) -> {
            if (who.visibility().isRestricted()) {
                who.visibility().require(account(context).orElseThrow(ApiError.PRIVATE_DEBTS::rejection));
            }
            return handler.apply(context);
        });
    }

    private Future<StatementAnswer> statement(RoutingContext context) {
        // A client that names no count would take a part of the rows for all.
        boolean isWhole = !context.queryParams().contains("count");
        int count = isWhole ? Daybook.ROWS_MAX : Parameters.count(context, Daybook.ROWS_MAX);
        return answer(context, new Daybook.Page(Parameters.skip(context), count, isWhole), statement -> statement);
    }

    private Future<byte[]> csv(RoutingContext context) {
        String mark = Objects.requireNonNullElse(context.queryParams().get("decimal"), "point");
        if (!mark.equals("point") && !mark.equals("comma")) {
            throw Parameters.bad("decimal", "decimal is point or comma");
        }
        return answer(context, statement -> Csv.forSpreadsheets(StatementCsv.rows(statement, mark.equals("comma"))))
                .onSuccess(any -> attach(context, "statement.csv"));
    }

    private Future<byte[]> journal(RoutingContext context) {
        return answer(context, statement -> StatementJournal.of(statement).getBytes(StandardCharsets.UTF_8))
                .onSuccess(any -> attach(context, "statement.journal"));
    }

    /** Answers the request itself, because the answer is a stream. */
    private void proof(RoutingContext context) {
        audits.answer(
                context,
                query(context).beginMillis(),
                Parameters.addresses(context, "account", peer.spec().addressPrefix(), 1));
    }

    static void attach(RoutingContext context, String file) {
        if (!context.response().headWritten()) {
            context.response().putHeader("Content-Disposition", "attachment; filename=\"" + file + "\"");
        }
    }

    private <A> Future<A> answer(RoutingContext context, Function<StatementAnswer, A> form) {
        return answer(context, new Daybook.Page(0, Daybook.ROWS_MAX, /* isLast= */ true), form);
    }

    private <A> Future<A> answer(RoutingContext context, Daybook.Page page, Function<StatementAnswer, A> form) {
        StatementQuery query = query(context);
        Optional<Address> account = account(context);
        if (running == AT_ONCE_MAX) {
            throw ApiError.BUSY.rejection("this peer makes " + AT_ONCE_MAX + " statements already; try again");
        }
        running++;
        return peer.ask(view -> StateView.of(view::account).treasury().map(Address::of))
                .compose(treasury -> books.lastFinal()
                        .compose(last -> books.upTo(
                                last,
                                new StatementScope(
                                        query.beginMillis(),
                                        query.endMillis(),
                                        // The statement of the treasury is about all other accounts.
                                        account.equals(treasury) ? Optional.empty() : account),
                                (keeper, reached) ->
                                        keeper.daybook(keeper.balances(), treasury, reached.timeMillis()))))
                .compose(daybook -> context.vertx()
                        .executeBlocking(() -> form.apply(daybook.statement(query, daybook.timeMillis(), page))))
                .recover(StatementRoutes::explained)
                .onComplete(any -> running--);
    }

    static <A> Future<A> explained(Throwable failure) {
        if (failure instanceof ArithmeticException) {
            return explained(new TooLarge("a sum of the statement is too large; choose a shorter period"));
        }
        return Future.failedFuture(
                failure instanceof TooLarge
                        ? ApiError.STATEMENT_TOO_LARGE.rejection(String.valueOf(failure.getMessage()))
                        : failure);
    }

    private Optional<Address> account(RoutingContext context) {
        return Parameters.addresses(context, "account", peer.spec().addressPrefix(), 1).stream()
                .findFirst();
    }

    private StatementQuery query(RoutingContext context) {
        NetworkSpec spec = peer.spec();
        Optional<String> account = account(context).map(address -> address.text(spec.addressPrefix()));
        ZoneId zone = Parameters.time(context, "zone", ZoneId::of, "a time zone such as Europe/Berlin")
                .orElse(ZoneId.of("UTC"));
        if (!Bookkeeper.knowsDays(spec, zone)) {
            throw Parameters.bad(
                    "zone", "with rewards, the zone is a multiple of 15 minutes from UTC, such as Europe/Berlin");
        }
        Optional<LocalDate> since = Parameters.time(context, "since", LocalDate::parse, "a date such as 2026-01-01");
        LocalDate until = Parameters.time(context, "until", LocalDate::parse, "a date such as 2026-12-31")
                .orElseGet(() -> LocalDate.now(zone));
        LocalDate founded = LocalDate.ofInstant(Instant.ofEpochMilli(spec.genesisTimeMillis()), zone);
        String dates = Objects.requireNonNullElse(context.queryParams().get("dates"), "ledger");
        if (!dates.equals("ledger") && !dates.equals("bank")) {
            throw Parameters.bad("dates", "dates is ledger or bank");
        }
        try {
            return new StatementQuery(
                    account, since.orElse(founded.isAfter(until) ? until : founded), until, zone, dates.equals("bank"));
        } catch (IllegalArgumentException e) {
            throw Parameters.bad("since", String.valueOf(e.getMessage()));
        }
    }
}
