package org.kindling.cli.proof;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.api.wallet.Cursor;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.cli.lifecycle.ReaderWatch;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.http.ProblemException;
import org.kindling.client.light.FinalWatch;
import org.kindling.protocol.Printable;
import org.kindling.protocol.Slug;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling watch}. */
@Command(
        name = "watch",
        description = {
            "Print final transactions as they come, each once and in order, until Ctrl-C.",
            "Each line begins with a cursor; --after continues there, at any peer. The command waits while the peer restarts."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling watch shop.wallet --kind payment --data me",
            "  kindling watch --after 0 --json --data me       everything, one JSON object on each line"
        })
public final class WatchCommand implements Runnable {
    @Parameters(
            paramLabel = AccountArgument.LABEL,
            arity = "0..16",
            description = "Only transactions of these accounts, " + AccountArgument.FORMS + " (default: all).")
    private List<String> accounts = List.of();

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            split = ",",
            description = "Only these: payment, notarisation, inscription, stake, keys or administration.")
    private List<FinalEvent.Kind> kinds = List.of();

    @Option(
            names = "--after",
            paramLabel = "CURSOR",
            description = "Begin after this cursor or height (default: with the next final block).")
    private @Nullable String after;

    @Option(
            names = "--count",
            paramLabel = "N",
            converter = Count.FromZero.class,
            description = "End after so many transactions.")
    private long left = Long.MAX_VALUE;

    @Mixin
    private PeerOption peer;

    @Mixin
    private Printer printer;

    private boolean hasNamedMovements;

    @Override
    @SuppressWarnings("try") // the watch acts by itself
    public void run() {
        Optional<Cursor> start = Optional.ofNullable(after)
                .map(text -> Cursor.parse(text)
                        .orElseThrow(() -> new CommandFailed(
                                ExitCode.USAGE,
                                "--after is '" + text + "', which is no cursor such as 120.3, nor a height")));
        LedgerWords words = LedgerWords.of(peer);
        FinalWatch watch =
                FinalWatch.ofMovements(accounts.stream().map(words::address).toList(), Set.copyOf(kinds), start);
        try (ReaderWatch reader = ReaderWatch.exiting(ExitCode.OK)) {
            follow(watch, words);
        }
    }

    private void follow(FinalWatch watch, LedgerWords words) {
        boolean isWarned = false;
        while (left > 0 && !printer.isClosed()) {
            long leftBefore = left;
            try {
                watch.read(peer.client(), events -> events.stream().allMatch(event -> print(event, words)));
            } catch (IOException e) {
                if (e instanceof ProblemException refused && refused.status() < HttpURLConnection.HTTP_INTERNAL_ERROR) {
                    throw peer.failure(e);
                }
                if (!isWarned || left < leftBefore) {
                    printer.message(peer.failure(e).getMessage() + "; waiting for it, nothing is lost");
                }
                isWarned = true;
                if (ShutdownSignal.isRequestedWithin(Duration.ofSeconds(1).toMillis())) {
                    return;
                }
            }
        }
    }

    /** From the payload, because earlier peers send no movements. */
    private static Stream<PayloadSummary.Payment> payments(TransactionSummary transaction) {
        if (transaction.payload() instanceof PayloadSummary.Collect order) {
            return Stream.of(new PayloadSummary.Payment(
                    order.collects().to(), order.collects().amount()));
        }
        return transaction.payload() instanceof PayloadSummary.Pledging act
                ? act.pledge().moves().stream().map(move -> new PayloadSummary.Payment(move.to(), move.amount()))
                : transaction.payments().stream();
    }

    private boolean print(FinalEvent event, LedgerWords words) {
        TransactionSummary transaction = event.transaction().orElseThrow();
        if (printer.isJson()) {
            if (event.paysWithoutTransfer() && !hasNamedMovements) {
                hasNamedMovements = true;
                printer.message("warning: a script that reads only .transaction.payments misses the payment at "
                        + event.cursor() + " and later ones; read .movements"
                        + (event.movements().isPresent() ? "" : ", after an update of the peer"));
            }
            printer.jsonLine(event);
        } else {
            String paid = payments(transaction)
                    .map(payment -> "  " + words.unit().text(payment.amount()) + " to " + words.label(payment.to()))
                    .collect(Collectors.joining());
            printer.line(event.cursor() + "  "
                    + event.time()
                            .map(time -> time.truncatedTo(ChronoUnit.SECONDS) + "  ")
                            .orElse("")
                    + event.kind().map(Slug::of).orElse("") + " by " + words.label(transaction.sender()) + paid
                    + transaction
                            .reference()
                            .map(text -> "  for " + Printable.line(text))
                            .orElse("") + "  " + transaction.id().hex());
        }
        return --left > 0 && !printer.isClosed();
    }
}
