package org.kindling.cli.tab;

import java.util.Comparator;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.client.tab.ChequeBook;
import org.kindling.client.tab.ChequeRefused;
import org.kindling.client.tab.HeldTab;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.Cheque;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling tab take-back}. */
@Command(
        name = "take-back",
        description = {
            "Take back the last cheque for a payee, if it was not handed over or was refused. This needs no peer.",
            "It does not undo a purchase: a till that has accepted the cheque keeps it. Each repetition takes back"
                    + " one more."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling tab take-back anna.wallet Bar")
final class TabTakeBackCommand implements Runnable {
    @Mixin
    private TabWallet wallet;

    @Parameters(index = "1", paramLabel = "PAYEE", description = "Payee, " + TabWords.FORMS + ".")
    private String payee;

    @Mixin
    private Printer printer;

    @Override
    public void run() {
        ChequeBook book = wallet.book();
        TabWords words = new TabWords(book);
        Cheque last = words.named(payee).stream()
                .filter(tab -> tab.isOpen() && tab.unsettled() > 0)
                .max(Comparator.comparingLong(HeldTab::sinceMillis))
                .flatMap(HeldTab::latest)
                .orElseThrow(() -> new CommandFailed(
                                ExitCode.REFUSED, "this wallet has no cheque for '" + payee + "' that is not settled")
                        .because(Slug.of(ChequeRefused.Reason.NOT_LATEST)));
        HeldTab tab = TabWallet.stored(() -> book.takeBack(last));
        printer.result(
                TabLine.of(tab, words),
                "the cheque for " + words.text(last.amount().units())
                        + " is taken back; "
                        + words.text(tab.left()) + " are left on tab " + Dispatch.shortId(tab.id()));
    }
}
