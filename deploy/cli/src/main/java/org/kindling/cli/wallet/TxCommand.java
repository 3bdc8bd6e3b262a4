package org.kindling.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.StatusText;
import org.kindling.protocol.Printable;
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
        footer = {"  kindling tx 9f86…0a08 --data me", "  kindling tx 9f86…0a08 --data me --wait final"})
public final class TxCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Mixin
    private WaitTargetOption waiting;

    @Parameters(paramLabel = "ID", description = "Transaction id (64 hex digits).")
    private String id;

    @Override
    public void run() {
        String transactionId = id(id).hex();
        waiting.requireReachable(peer);
        requireNoBlock(transactionId);
        JsonNode transaction = waiting.until(transactionId, peer, printer)
                .orElseGet(() -> peer.ask(client -> client.read("/v1/txs/" + transactionId)));
        if (printer.isJson()) {
            printer.json(transaction);
            return;
        }
        print(transaction, printer);
    }

    static Hash id(String text) {
        if (!text.matches("[0-9a-fA-F]{64}")) {
            throw new CommandFailed(ExitCode.USAGE, "'" + text + "' is not a transaction id (64 hex digits)");
        }
        return Hash.fromHex(text.toLowerCase(Locale.ROOT));
    }

    /** Rationale: the history of a wallet lists block ids beside transaction ids, because rewards belong to a block. */
    private void requireNoBlock(String transactionId) {
        if (peer.ask(client -> client.find("/v1/blocks/" + transactionId)).isPresent()) {
            throw new CommandFailed(
                    ExitCode.REFUSED, "this is the id of a block; show it with: kindling block " + transactionId);
        }
    }

    private static void print(JsonNode transaction, Printer printer) {
        printer.line("transaction " + transaction.path("id").asText());
        if (WaitTargetOption.isDropped(transaction)) {
            printer.line("  status   dropped: " + transaction.path("reason").asText());
            return;
        }
        printer.line("  status   " + StatusText.ofTransaction(transaction));
        WaitTargetOption.delay(transaction).ifPresent(delay -> printer.line("  delay    " + delay));
        printer.line("  sender   " + transaction.path("sender").asText());
        printer.line("  nonce    " + transaction.path("nonce").asLong());
        printer.line("  fee      " + transaction.path("fee").asLong());
        for (JsonNode payment : transaction.path("payments")) {
            printer.line("  pays     " + payment.path("amount").asLong() + " to "
                    + payment.path("to").asText());
        }
        if (transaction.has("reference")) {
            printer.line("  reference "
                    + Printable.line(transaction.path("reference").asText())
                    + (transaction.has("payment")
                            ? ", of payment " + transaction.path("payment").asText()
                            : ""));
        }
        if (transaction.has("recordHex")) {
            printer.line("  record   " + transaction.path("recordHex").asText().length() / 2 + " bytes");
        }
        for (String stake : List.of("staked", "unstaked", "withdrawn")) {
            if (transaction.has(stake)) {
                printer.line("  " + stake + " ".repeat(9 - stake.length())
                        + transaction.path(stake).asLong() + ", validator "
                        + transaction.path("validator").asText());
            }
        }
        for (JsonNode absent : transaction.path("goesOnWithout")) {
            printer.line("  without  validator " + absent.asText());
        }
        if (transaction.has("notarised")) {
            printer.line("  notarises " + transaction.path("notarised").asText());
        }
    }
}
