package org.kindling.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kindling wallet withdraw}: returns unstaked units to the wallet. */
@Command(
        name = "withdraw",
        description = "Return all unstaked units to the wallet whose lock period is over.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling wallet withdraw alice.wallet --data me",
            "  kindling wallet withdraw alice.wallet --on validator-1.wallet --data me"
        })
final class WalletWithdrawCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private StakeTransactions order;

    @Override
    public void run() {
        List<JsonNode> free = new ArrayList<>();
        List<JsonNode> locked = new ArrayList<>();
        for (JsonNode part : order.holding().path("leaving")) {
            (part.path("secondsLeft").asLong() == 0 ? free : locked).add(part);
        }
        if (free.isEmpty()) {
            throw nothingToWithdraw(locked);
        }
        ObjectNode shape = JsonNodeFactory.instance.objectNode();
        ArrayNode transactions = shape.putArray("transactions");
        try {
            free.forEach(part -> withdraw(part, transactions));
        } finally {
            // If one fails, the earlier ones are submitted nevertheless.
            if (printer.isJson() && !transactions.isEmpty()) {
                printer.json(shape);
            } else {
                transactions.forEach(sent -> printer.line(sent.path("id").asText()));
            }
        }
        transactions.forEach(sent -> order.await(sent.path("id").asText(), printer));
    }

    private void withdraw(JsonNode part, ArrayNode transactions) {
        long due = part.path("due").asLong();
        String id = order.submit(new Payload.Withdrawal(
                order.validator(), Height.of(part.path("unstakedAt").asLong()), StakeTransactions.amount(due)));
        printer.message("logged by the peer: " + due + " units" + loss(part) + " return to the wallet");
        transactions.addObject().put("id", id).put("withdrawn", due);
    }

    private static String loss(JsonNode part) {
        long units = part.path("units").asLong();
        return part.path("due").asLong() == units
                ? ""
                : " of " + units + " (the rest was lost, because the validator was proven to have voted twice)";
    }

    private CommandFailed nothingToWithdraw(List<JsonNode> locked) {
        if (locked.isEmpty()) {
            return new CommandFailed(
                    ExitCode.REFUSED,
                    "this wallet has no unstaked units to withdraw; to unstake some: kindling wallet unstake "
                            + ShellWord.of(order.wallet()) + " UNITS" + order.validatorOption());
        }
        JsonNode next = locked.get(locked.size() - 1);
        return new CommandFailed(
                ExitCode.NOT_READY,
                "all units are still locked; the next " + next.path("due").asLong() + " are free in about "
                        + Durations.approximate(
                                Duration.ofSeconds(next.path("secondsLeft").asLong())));
    }
}
