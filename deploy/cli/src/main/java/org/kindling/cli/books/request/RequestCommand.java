package org.kindling.cli.books.request;

import org.kindling.cli.wallet.send.CosignOption;
import org.kindling.protocol.ledger.Payload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling request}: asks for money, and answers. */
@Command(
        name = "request",
        description = "Ask for money, split a bill, and pay or decline what waits.",
        mixinStandardHelpOptions = true,
        subcommands = {
            RequestCommand.New.class,
            RequestCommand.Split.class,
            RequestCommand.ListRequests.class,
            RequestCommand.Pay.class,
            RequestCommand.Decline.class,
            RequestCommand.Withdraw.class
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling request split anna.wallet 100 Anna Ben Carla --reference Dinner --data me",
            "  kindling request list ben.wallet --data me",
            "  kindling request pay ben.wallet 1f0c22ab --data me"
        })
public final class RequestCommand {
    @Command(
            name = "new",
            description = "Ask each of one or more accounts for an amount.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExamples:%n",
            footer = {
                "  kindling request new anna.wallet 12.50 Ben Carla --reference Tickets --data me",
                "  kindling request new club/founder.wallet 15 --everyone --due 2027-05-31 --data me"
            })
    static final class New implements Runnable {
        @Mixin
        private Asking asking;

        @Override
        public void run() {
            asking.ask(/* isSplit= */ false);
        }
    }

    @Command(
            name = "split",
            description = {
                "Divide a bill, and ask each for its share.",
                "Name yourself too, to bear a share. The first names pay the smallest unit more if a rest remains."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling request split anna.wallet 100 Anna Ben Carla --reference Dinner --data me")
    static final class Split implements Runnable {
        @Mixin
        private Asking asking;

        @Override
        public void run() {
            asking.ask(/* isSplit= */ true);
        }
    }

    @Command(
            name = "list",
            description = "List open requests, orders that wait for consent, and payments that wait for signers.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExamples:%n",
            footer = {"  kindling request list ben.wallet --data me", "  kindling request list --all --data me"})
    static final class ListRequests implements Runnable {
        @Mixin
        private RequestListing listing;

        @Override
        public void run() {
            listing.print("requests", request -> request.months() == 0 || request.isPayable());
        }
    }

    @Command(
            name = "pay",
            description = {
                "Pay a request or the arrears of a stopped order, or consent to a standing order such as dues.",
                "For an account with several signers this is one signature; the last one that is needed pays."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling request pay ben.wallet 1f0c22ab --data me --wait final")
    static final class Pay implements Runnable {
        @Mixin
        private Answering answering;

        @Option(
                names = "--force",
                description = "Also sign a write-off of what can still come back from a tab or another ledger.")
        private boolean isForced;

        @Override
        public void run() {
            answering.accept(isForced);
        }
    }

    @Command(
            name = "decline",
            description = "Refuse a request, or a payment that another signer has begun.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling request decline ben.wallet 1f0c22ab --data me")
    static final class Decline implements Runnable {
        @Mixin
        private Answering answering;

        @Override
        public void run() {
            answering.answer(Payload.Answer.Action.DECLINE);
        }
    }

    @Command(
            name = "withdraw",
            description = "Take back a request, or give up a standing order with its arrears.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling request withdraw anna.wallet 1f0c22ab --data me")
    static final class Withdraw implements Runnable {
        @Mixin
        private Answering answering;

        @Mixin
        private CosignOption cosign;

        @Override
        public void run() {
            answering.answer(Payload.Answer.Action.WITHDRAW, cosign);
        }
    }
}
