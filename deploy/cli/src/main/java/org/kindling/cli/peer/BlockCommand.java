package org.kindling.cli.peer;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.StatusText;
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
        Optional<JsonNode> found = peer.ask(client -> {
            String heightOrId = reference.equals("head")
                    ? client.read("/v1/head").path("height").asText()
                    : reference;
            return client.find("/v1/blocks/" + heightOrId.toLowerCase(Locale.ROOT));
        });
        JsonNode block = found.orElseThrow(
                () -> new CommandFailed(ExitCode.REFUSED, "the peer does not have block '" + reference + "'"));
        if (printer.isJson()) {
            printer.json(block);
            return;
        }
        printer.line("block " + block.path("height").asLong() + "  "
                + block.path("id").asText());
        printer.line("  status          " + StatusText.ofBlock(block));
        for (String key : List.of("time", "parent", "producer", "stateRoot", "transactionRoot", "bits", "validator")) {
            if (block.has(key)) {
                printer.line("  " + key + " ".repeat(16 - key.length())
                        + block.path(key).asText());
            }
        }
        for (JsonNode guilty : block.path("guilty")) {
            printer.line(
                    "  guilty          " + guilty.asText() + ", proven in this block to have signed conflicting votes");
        }
        printer.line("  transactions    " + block.path("transactions").size());
        for (JsonNode transaction : block.path("transactions")) {
            printer.line("    " + transaction.path("id").asText() + "  "
                    + transaction.path("sender").asText());
        }
    }
}
