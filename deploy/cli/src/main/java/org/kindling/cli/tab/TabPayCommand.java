package org.kindling.cli.tab;

import java.util.List;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.client.tab.ChequeBook;
import org.kindling.client.tab.ChequeRefused;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Payment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling tab pay}. */
@Command(
        name = "pay",
        description = {
            "Print a cheque for the payee's till. This needs no peer.",
            "If the till does not accept it, run 'kindling tab take-back'; otherwise the next cheque pays for it too."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling tab pay anna.wallet Bar=2.50 --qr")
final class TabPayCommand implements Runnable {
    @Mixin
    private TabWallet wallet;

    @Parameters(index = "1", paramLabel = "PAYEE=AMOUNT", description = "Payee, " + TabWords.FORMS + ", and the price.")
    private String purchase;

    @Option(names = "--qr", description = "Also print the cheque as a QR code.")
    private boolean hasQr;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private Printer printer;

    private record Output(String cheque, long amount, TabLine tab) {}

    @Override
    public void run() {
        ChequeBook book = wallet.book();
        TabWords words = new TabWords(book);
        Payment payment = words.ledger()
                .payment(purchase, payee -> words.other(words.named(payee).get(0)));
        List<HeldTab> tabs = words.named(purchase.substring(0, purchase.lastIndexOf('=')));
        Wallet signer = Wallet.of(passphrase.readAny(wallet.file()));
        long price = payment.amount().units();
        Cheque cheque = TabWallet.stored(() -> {
            try {
                return tabs.size() == 1
                        ? book.pay(signer, tabs.get(0).id(), price)
                        : book.pay(signer, payment.to(), price);
            } catch (ChequeRefused e) {
                throw TabWords.refusal(e, "nothing was signed; " + remedy(e.reason(), tabs, words));
            }
        });
        HeldTab tab = TabWallet.stored(() -> book.tab(cheque.tab())).orElseThrow();
        printer.result(new Output(cheque.text(), price, TabLine.of(tab, words)), cheque.text());
        if (hasQr && !printer.isJson()) {
            printer.qr(cheque.text());
        }
        printer.message("this cheque pays " + words.text(price) + " to " + words.name(payment.to()) + "; "
                + words.text(tab.left()) + " are left on tab " + Dispatch.shortId(tab.id()));
    }

    private static String remedy(ChequeRefused.Reason reason, List<HeldTab> tabs, TabWords words) {
        long most = tabs.stream()
                .filter(tab -> tab.isUsable(System.currentTimeMillis()))
                .mapToLong(HeldTab::left)
                .max()
                .orElse(0);
        return (reason == ChequeRefused.Reason.OVERDRAWN ? words.text(most) + " are left; pay less, or " : "")
                + (reason == ChequeRefused.Reason.OTHER_SIGNER ? "use the wallet that has opened it, or " : "")
                + "open another one with 'kindling tab open'";
    }
}
