package org.kindling.cli.tab;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.tab.ChequeBook;
import org.kindling.client.tab.ChequeRefused;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.tab.TabProof;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Cheque;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling tab proof}. */
@Command(
        name = "proof",
        description = {
            "Print the proof of each open tab with a payee. This needs no peer.",
            "A till that has had no connection since the tab was opened accepts that first, and then its cheques."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling tab proof anna.wallet Bar --qr")
final class TabProofCommand implements Runnable {
    /** What the largest QR code holds. */
    private static final int QR_BYTES_MAX = 2_953;

    private static final int FRAME_CHARACTERS = 1_000;

    @Mixin
    private TabWallet wallet;

    @Parameters(index = "1", paramLabel = "PAYEE", description = "Payee, " + TabWords.FORMS + ".")
    private String payee;

    @Option(names = "--cheque", description = "Print the latest cheque of each instead, for a till that was restored.")
    private boolean isCheque;

    @Option(names = "--qr", description = "Also print each proof as a QR code.")
    private boolean hasQr;

    @Mixin
    private Printer printer;

    private record Output(List<String> proofs) {}

    @Override
    public void run() {
        ChequeBook book = wallet.book();
        List<String> proofs = new TabWords(book)
                .named(payee).stream().flatMap(tab -> text(tab, book).stream()).toList();
        if (proofs.isEmpty()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "this wallet has no " + (isCheque ? "cheque" : "proof") + " of an open tab with '" + payee
                                    + "'; with a connection, fetch its tabs: kindling tab list " + wallet.word())
                    .because(Slug.of(ChequeRefused.Reason.UNPROVEN));
        }
        if (printer.isJson()) {
            printer.json(new Output(proofs));
            return;
        }
        for (String proof : proofs) {
            printer.line(proof);
            if (hasQr && proof.length() <= QR_BYTES_MAX) {
                printer.qr(proof);
            } else if (hasQr) {
                printer.message("this proof needs several QR codes; the wallet page of the till scans them all");
                frames(proof).forEach(printer::qr);
            }
        }
    }

    private Optional<String> text(HeldTab tab, ChequeBook book) {
        return isCheque
                ? tab.latest()
                        .filter(cheque -> tab.isOpen() && cheque.total().units() == tab.total())
                        .map(Cheque::text)
                : TabWallet.stored(() -> book.proof(tab.id()))
                        .filter(any -> tab.isUsable(System.currentTimeMillis()))
                        .map(TabProof::text);
    }

    /** In the form of the wallet's {@code frames.js}. */
    static List<String> frames(String text) {
        int count = (text.length() - 1) / FRAME_CHARACTERS + 1;
        String checksum = Hash.tagged(Domain.WALLET_FRAMES, text.getBytes(StandardCharsets.UTF_8))
                .hex()
                .substring(0, 8);
        return IntStream.range(0, count)
                .mapToObj(i -> "kindling-part:" + (i + 1) + "/" + count + ":" + checksum + ":"
                        + text.substring(i * FRAME_CHARACTERS, Math.min(text.length(), (i + 1) * FRAME_CHARACTERS)))
                .toList();
    }
}
