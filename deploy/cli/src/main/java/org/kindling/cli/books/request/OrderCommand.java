package org.kindling.cli.books.request;

import java.util.List;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.ActorOption;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.client.Books;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling order}: standing orders. */
@Command(
        name = "order",
        description = "Pay an amount every month, quarter or year, or stop that.",
        mixinStandardHelpOptions = true,
        subcommands = {OrderCommand.New.class, OrderCommand.ListOrders.class, OrderCommand.Stop.class},
        footerHeading = "%nExample:%n",
        footer = "  kindling order new ben.wallet --to Anna=5 --every month --last 2030-12-31 --data me")
public final class OrderCommand {
    @Command(
            name = "new",
            description = {
                "Begin a standing order.",
                "The validators collect each period from the balance and the credit. What they cannot collect stays due."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling order new ben.wallet --to Anna=5 --every month --last 2030-12-31 --data me")
    static final class New implements Runnable {
        @Mixin
        private ActorOption payer;

        @Option(
                names = "--to",
                required = true,
                paramLabel = AccountArgument.LABEL + "=AMOUNT",
                description = "Recipient, " + AccountArgument.FORMS + ", and amount for each period.")
        private String to;

        @Option(
                names = "--kind",
                paramLabel = "KIND",
                converter = PurposeOption.Kind.class,
                description = "Kind of the payments: " + PurposeOption.KINDS + " (default: payment).")
        private Purpose.Kind kind = Purpose.Kind.PAYMENT;

        @Mixin
        private ScheduleOption periods;

        @Mixin
        private PurposeOption purpose;

        @Mixin
        private Dispatch dispatch;

        @Override
        public void run() {
            Club club = dispatch.club("a standing order");
            Actor actor = payer.actor(club);
            Request order = dispatch.plan(
                            actor,
                            club,
                            Payload.Answer.class,
                            () -> List.of(new Payload.Answer(order(actor, club), Payload.Answer.Action.ACCEPT)))
                    .get(0)
                    .request();
            String terms = new RequestWords(club).of(order);
            if (actor.isShared()) {
                dispatch.printer().message("the order pays " + terms);
                dispatch.propose(actor, List.of(order), club);
            } else {
                dispatch.send(actor, new Payload.Answer(order, Payload.Answer.Action.ACCEPT), club);
                dispatch.printer().message("order " + Dispatch.shortId(order.id()) + " pays " + terms);
            }
            dispatch.finish();
        }

        private Request order(Actor actor, Club club) {
            Payment payment = club.words().payment(to, club.words().accounts()::recipient);
            Sending.confirmRecipients(List.of(payment), club.words(), dispatch.printer());
            Schedule schedule = periods.fromToday();
            Request order = Sending.checked(() -> new Request(
                    actor.account(), payment.to(), payment.amount(), purpose.of(kind), schedule, Books.newSerial()));
            club.requireCertain(new Payload.Answer(order, Payload.Answer.Action.ACCEPT));
            long due = order.times(schedule.dueAt(System.currentTimeMillis())).units();
            new RequestWords(club).drainWarning(order, due).ifPresent(warning -> {
                dispatch.printer().message(warning);
                Sending.confirm("Go on?");
            });
            return order;
        }
    }

    @Command(
            name = "list",
            description = "List standing orders, dues included, with their next day and their arrears.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling order list ben.wallet --data me")
    static final class ListOrders implements Runnable {
        @Mixin
        private RequestListing listing;

        @Override
        public void run() {
            listing.print("orders", request -> request.months() > 0);
        }
    }

    @Command(
            name = "stop",
            description = "End a standing order, as its payer or its payee. Arrears stay due as a request.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling order stop ben.wallet 1f0c22ab --data me")
    static final class Stop implements Runnable {
        @Mixin
        private Answering answering;

        @Override
        public void run() {
            answering.answer(Payload.Answer.Action.STOP);
        }
    }
}
