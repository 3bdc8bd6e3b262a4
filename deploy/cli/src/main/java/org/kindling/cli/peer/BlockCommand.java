package org.kindling.cli.peer;

import java.util.List;
import java.util.Locale;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.HeaderSummary;
import org.kindling.api.json.Answer;
import org.kindling.api.ledger.BlockAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.StatusText;
import org.kindling.protocol.crypto.PublicKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling block}: shows one block. */
@Command(
        name = "block",
        description = "Show a block and its transactions.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  kindling block 12 --data me", "  kindling block head --data me --json"})
public final class BlockCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Parameters(paramLabel = "HEIGHT|ID", description = "Height on the best chain, block id, or 'head'.")
    private String reference;

    @Override
    public void run() {
        if (!reference.matches("head|[0-9]{1,15}|[0-9a-fA-F]{64}")) {
            throw new CommandFailed(
                    ExitCode.USAGE, "'" + reference + "' is not a height, a block id (64 hex digits) or 'head'");
        }
        String heightOrId = reference.equals("head")
                ? Long.toString(peer.read(PeerRoutes.HEAD).height())
                : reference.toLowerCase(Locale.ROOT);
        Answer<BlockAnswer> block = peer.query(client -> client.findAnswer(PeerRoutes.BLOCK.at(heightOrId)))
                .orElseThrow(
                        () -> new CommandFailed(ExitCode.REFUSED, "the peer does not have block '" + reference + "'"));
        if (printer.isJson()) {
            printer.json(block);
        } else {
            print(block.value());
        }
    }

    private void print(BlockAnswer block) {
        HeaderSummary header = block.header();
        printer.line("block " + header.height() + "  " + header.id().hex());
        printer.line("  status          " + StatusText.ofBlock(block));
        printer.line("  time            " + header.time());
        printer.line("  parent          " + header.parent().hex());
        printer.line("  producer        " + header.producer());
        printer.line("  stateRoot       " + header.stateRoot().hex());
        printer.line("  transactionRoot " + header.transactionRoot().hex());
        header.bits().ifPresent(bits -> printer.line("  bits            " + bits));
        header.validator().ifPresent(key -> printer.line("  validator       " + key.hex()));
        for (PublicKey guilty : block.guilty().orElse(List.of())) {
            printer.line(
                    "  guilty          " + guilty.hex() + ", proven in this block to have signed conflicting votes");
        }
        printer.line("  transactions    " + block.transactions().size());
        for (TransactionSummary transaction : block.transactions()) {
            printer.line("    " + transaction.id().hex() + "  " + transaction.sender());
        }
    }
}
