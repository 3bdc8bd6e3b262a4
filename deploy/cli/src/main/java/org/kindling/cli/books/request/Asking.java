package org.kindling.cli.books.request;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.ActorOption;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.client.Books;
import org.kindling.club.Acts;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What {@code request new} and {@code request split} share. */
final class Asking {
    @Mixin
    private ActorOption asker;

    @Parameters(index = "1", paramLabel = "AMOUNT", description = "In the unit of the network.")
    private String amount;

    @Parameters(
            index = "2..*",
            paramLabel = AccountArgument.LABEL,
            description = "Who pays, " + AccountArgument.FORMS + ".")
    private List<String> names = List.of();

    @Option(
            names = "--everyone",
            description = "All present members pay, apart from the treasury, machines and those without a name.")
    private boolean isForEveryone;

    @Option(
            names = "--due",
            paramLabel = "DATE",
            converter = ScheduleOption.Day.class,
            description = "Last day on which a payment is in time, such as 2027-01-31 (default: none).")
    private @Nullable LocalDate due;

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            converter = PurposeOption.Kind.class,
            description = "Kind of the payment: " + PurposeOption.KINDS + " (default: payment).")
    private Purpose.Kind kind = Purpose.Kind.PAYMENT;

    @Mixin
    private PurposeOption purpose;

    @Mixin
    private Dispatch dispatch;

    /** @param isSplit whether the amount is the sum, and not that of each payer */
    void ask(boolean isSplit) {
        if (isForEveryone == !names.isEmpty()) {
            throw new CommandFailed(ExitCode.USAGE, "name who pays, or else add --everyone");
        }
        Purpose stated = purpose.of(kind);
        Schedule schedule = due == null ? Schedule.ONCE : Schedule.once(due, ZoneId.systemDefault());
        Club club = dispatch.club("a request");
        Actor payee = asker.actor(club);
        dispatch.plan(
                        payee,
                        club,
                        Payload.Ask.class,
                        () -> Sending.checked(
                                () -> Acts.asks(shares(isSplit, payee, club), stated, schedule, Books.newSerial())))
                .forEach(ask -> send(payee, ask, club, dispatch));
        dispatch.finish();
    }

    private List<Payload.Ask.Share> shares(boolean isSplit, Actor payee, Club club) {
        Amount units = club.positive(amount);
        List<PublicKey> payers = isForEveryone
                ? club.everyone(dispatch.printer())
                : names.stream().map(club::key).toList();
        if (payers.stream().distinct().count() < payers.size()) {
            throw new CommandFailed(ExitCode.USAGE, "one payer is named twice; nothing was signed");
        }
        List<Payload.Ask.Share> shares = isSplit && !payers.isEmpty()
                ? Payload.Ask.split(units, payers, Address.of(payee.account()))
                : payers.stream()
                        .filter(payer -> !payer.equals(payee.account()))
                        .map(payer -> new Payload.Ask.Share(payer, units))
                        .toList();
        if (shares.isEmpty()) {
            throw new CommandFailed(ExitCode.USAGE, "no other account would be asked; nothing was signed");
        }
        return shares;
    }

    /** Opens requests, and names each. */
    static void send(Actor payee, Payload.Ask ask, Club club, Dispatch dispatch) {
        Iterator<Hash> ids = dispatch.send(payee, ask, club).stream()
                .flatMap(sent -> sent.requests().stream())
                .iterator();
        for (Request request : ask.requests(Address.of(payee.account()))) {
            dispatch.printer()
                    .message("request " + Dispatch.shortId(ids.next()) + " asks " + club.name(request.payer()) + " for "
                            + new RequestWords(club).amount(request.amount(), ask.schedule()));
        }
    }
}
