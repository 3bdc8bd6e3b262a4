package org.kindling.cli.wallet;

import java.util.ArrayList;
import java.util.List;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.BookingSummary;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FileSizes;
import org.kindling.api.json.Answer;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.option.file.FileLookup;
import org.kindling.cli.option.file.TransactionArgument;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.StatusText;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.TransactionWords;
import org.kindling.protocol.crypto.Hash;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling tx}: shows one transaction and its status. */
@Command(
        name = "tx",
        description = {
            "Show a transaction and its status.",
            "The status is pending, the assurance of the block that contains the transaction, or dropped with the reason."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling tx 9f86…0a08 --data me",
            "  kindling tx 9f86…0a08 --data me --wait final",
            "  kindling tx minutes.pdf --data me"
        })
public final class TxCommand implements Runnable {

    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Mixin
    private WaitTargetOption waiting;

    @Parameters(paramLabel = TransactionArgument.LABEL, description = TransactionArgument.DESCRIPTION)
    private String id;

    @Override
    public void run() {
        Hash transactionId = TransactionArgument.resolve(id, peer);
        waiting.requireReachable(peer);
        requireNoBlock(transactionId);
        Answer<TransactionAnswer> transaction = waiting.until(transactionId, peer, printer)
                .orElseGet(() -> peer.answer(PeerRoutes.TRANSACTION.at(transactionId.hex())));
        if (printer.isJson()) {
            printer.json(transaction);
            return;
        }
        print(transaction.value());
    }

    /** Rationale: the history of a wallet lists block ids beside transaction ids, because rewards belong to a block. */
    private void requireNoBlock(Hash transactionId) {
        if (peer.query(client -> client.block(transactionId)).isPresent()) {
            throw new CommandFailed(
                    ExitCode.REFUSED, "this is the id of a block; show it with: kindling block " + transactionId.hex());
        }
    }

    private void print(TransactionAnswer answer) {
        printer.line("transaction " + answer.id().hex());
        if (answer.drop().isPresent()) {
            printer.line("  status   "
                    + (peer.query(client -> Sending.isContested(answer.drop().get(), client))
                            ? "replaced, but it may count until its rival is final: "
                            : "dropped: ")
                    + answer.drop().get().reason());
            return;
        }
        printer.line("  status   " + StatusText.ofTransaction(answer));
        StatusText.ofDelay(answer).ifPresent(delay -> printer.line("  delay    " + delay));
        answer.transaction().ifPresent(this::print);
        answer.transaction().ifPresent(transaction -> printReceipts(answer.id(), transaction));
    }

    private void printReceipts(Hash transactionId, TransactionSummary transaction) {
        List<Hash> ids = new ArrayList<>(List.of(transactionId));
        transaction.booking().flatMap(BookingSummary::request).ifPresent(ids::add);
        if (transaction.payload() instanceof PayloadSummary.Ask ask) {
            ask.asks().forEach(asked -> ids.add(asked.request()));
        }
        List<FileAnswer> receipts = new FileLookup(peer).attachedTo(ids);
        if (!receipts.isEmpty()) {
            LedgerWords words = LedgerWords.of(peer);
            receipts.forEach(file -> printer.line("  file     " + file.id().shortHex() + "  '" + file.name() + "', "
                    + FileSizes.words(file.size()) + ", added by " + words.label(file.owner())));
        }
    }

    private void print(TransactionSummary transaction) {
        LedgerWords words = LedgerWords.of(peer);
        printer.line("  sender   " + words.label(transaction.sender()));
        transaction.signedBy().orElse(List.of()).forEach(key -> printer.line("  signer   " + key.hex()));
        printer.line("  nonce    " + transaction.nonce());
        printer.line("  fee      " + words.unit().text(transaction.fee()));
        TransactionWords.of(transaction, words).forEach(line -> printer.line("  " + line));
    }
}
