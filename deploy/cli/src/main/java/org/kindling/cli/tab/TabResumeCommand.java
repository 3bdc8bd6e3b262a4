package org.kindling.cli.tab;

import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.client.tab.ChequeRefused;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.tab.TabStore;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.Cheque;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling tab resume}. */
@Command(
        name = "resume",
        description = {
            "After a restore, continue from the latest cheque that the other side has. This needs no peer.",
            "A till prints it when it refuses one as stale, and a payer with 'kindling tab proof --cheque'."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling tab resume anna.wallet kindling-cheque:…")
final class TabResumeCommand implements Runnable {
    @Mixin
    private TabWallet wallet;

    @Parameters(index = "1", paramLabel = "TEXT", description = "That cheque.")
    private String text;

    @Mixin
    private Printer printer;

    @Override
    public void run() {
        Cheque latest = parsed();
        TabStore store = wallet.existingTill()
                .filter(till -> wallet.existingBook().isEmpty()
                        || TabWallet.stored(() -> till.tab(latest.tab())).isPresent())
                .map(TabStore.class::cast)
                .orElseGet(wallet::book);
        TabWords words = new TabWords(store);
        HeldTab tab = TabWallet.stored(() -> store.resume(latest));
        printer.result(
                TabLine.of(tab, words),
                words.text(tab.total()) + " are spent, and " + words.text(tab.left()) + " are left on tab "
                        + Dispatch.shortId(tab.id()));
    }

    private Cheque parsed() {
        try {
            return Cheque.parse(text);
        } catch (MalformedException e) {
            throw new CommandFailed(ExitCode.REFUSED, String.valueOf(e.getMessage()), e)
                    .because(Slug.of(ChequeRefused.Reason.UNREADABLE));
        }
    }
}
