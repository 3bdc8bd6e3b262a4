package org.kindling.club;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.api.books.BookingKind;
import org.kindling.api.books.ChargesAnswer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;

final class ChargePlanTest {
    private final ExampleClub club = new ExampleClub(new ExampleClub.View(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()));

    /** @param rest negative if nothing is stored of the booking */
    private static ChargesAnswer account(long balance, long rest, String facts) {
        return new ChargesAnswer(
                ExampleClub.key("Anna"),
                Optional.of(ExampleClub.CLUB),
                balance,
                facts.contains("kept"),
                Optional.of(Instant.EPOCH).filter(any -> facts.contains("notice")),
                facts.contains("over"),
                Optional.of(new ChargesAnswer.Reversible(BookingKind.DEPOSIT, rest, Instant.EPOCH))
                        .filter(any -> rest >= 0),
                facts.contains("returned"));
    }

    private Plan<ChargePlan.Reason> plan(String wish, long units, ChargesAnswer account) {
        return switch (wish) {
            case "reverse" ->
                ChargePlan.reversal(
                        club,
                        account,
                        new ChargePlan.Reversal(
                                Hash.ZERO, Optional.of(Amount.of(units)).filter(any -> units > 0), "", ""));
            case "close" -> ChargePlan.closing(club, account);
            default ->
                ChargePlan.fromKept(
                        club, account, Amount.of(units), Purpose.of(Purpose.Kind.WITHDRAWAL, ""), any -> true);
        };
    }

    private static List<Request> requests(Plan<ChargePlan.Reason> plan) {
        return plan.payloads(Payload.Cosign.class).stream()
                .map(vote -> vote.requests().get(0))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "reverse, 0, 90, 70, returned, 70, []",
        "reverse, 60, 59, 70, -, 60, [LEAVES_DEBT]",
        "reverse, 71, 90, 70, -, 0, [TOO_MUCH]",
        "reverse, 0, 90, 0, -, 0, [TOO_LATE]",
        "reverse, 0, 90, -1, -, 0, [NOT_REVERSIBLE]",
        "reverse, 0, 90, -1, returned, 0, [ALREADY_RETURNED]",
        "close, 0, 0, -1, -, 0, [NO_BALANCE]",
        "close, 0, 90, -1, -, 90, [GIVES_NOTICE]",
        "close, 0, 90, -1, notice, 0, [NOT_CLOSABLE]",
        "close, 0, 80, -1, notice over, 80, []",
        "debit, 90, 90, -1, kept, 90, []",
        "debit, 91, 90, -1, kept, 0, [TOO_MUCH]",
        "debit, 1, 90, -1, -, 0, [NOT_KEPT]"
    })
    void takesOnlyWhatTheTreasuryMay(
            String wish, long units, long balance, long rest, String facts, long taken, String objections) {
        Plan<ChargePlan.Reason> plan = plan(wish, units, account(balance, rest, facts));

        assertThat(plan.objections()).hasToString(objections);
        assertThat(requests(plan).stream()
                        .mapToLong(request -> request.amount().units())
                        .sum())
                .isEqualTo(taken);
    }

    @ParameterizedTest
    @CsvSource({"reverse, OPEN, 0", "reverse, AGREED, 0", "reverse, WITHDRAWN, 1", "debit, OPEN, 0", "debit, AGREED, 1"
    })
    void anEqualWishSignsTheRequestThatWaits(String wish, Progress.Stage stage, long serial) {
        ChargesAnswer account = account(90, 70, "kept");
        club.state.put(requests(plan(wish, 5, account)).get(0), new Progress(stage, 0, 1, 0));

        assertThat(requests(plan(wish, 5, account))).extracting(Request::serial).containsExactly(serial);
    }
}
