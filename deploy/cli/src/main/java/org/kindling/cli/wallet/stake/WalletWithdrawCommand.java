package org.kindling.cli.wallet.stake;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.kindling.api.ledger.StakeAnswer;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.protocol.crypto.Hash;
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
public final class WalletWithdrawCommand implements Runnable {
    @Mixin
    private StakeTransactions order;

    private record Result(List<Sent> transactions) {}

    private record Sent(Hash id, long withdrawn) {}

    @Override
    public void run() {
        Dispatch dispatch = order.dispatch();
        Printer printer = dispatch.printer();
        List<Payload> free = dispatch.continuation().plans(this::withdrawals);
        List<Sent> transactions = new ArrayList<>();
        try {
            free.forEach(part -> transactions.add(withdraw((Payload.Withdrawal) part)));
        } finally {
            // If one fails, the earlier ones are submitted nevertheless.
            if (printer.isJson() && !transactions.isEmpty()) {
                printer.json(new Result(transactions));
            } else {
                transactions.forEach(sent -> printer.line(sent.id().hex()));
            }
        }
        transactions.forEach(sent -> dispatch.await(sent.id()));
    }

    private List<Payload> withdrawals() {
        List<StakeAnswer.Leaving> free = new ArrayList<>();
        List<StakeAnswer.Leaving> locked = new ArrayList<>();
        for (StakeAnswer.Leaving part : order.leaving()) {
            (part.secondsLeft() == 0 ? free : locked).add(part);
        }
        if (free.isEmpty()) {
            throw nothingToWithdraw(locked);
        }

        free.stream()
                .filter(part -> part.due() != part.units())
                .forEach(
                        part -> order.dispatch()
                                .printer()
                                .message(
                                        part.due() + " units of " + part.units()
                                                + " are left (the rest was lost, because the validator was proven to have voted twice)"));
        return free.stream()
                .<Payload>map(part -> new Payload.Withdrawal(
                        order.validator(), Height.of(part.unstakedAt()), LedgerArguments.amount(part.due())))
                .toList();
    }

    private Sent withdraw(Payload.Withdrawal part) {
        long due = part.amount().units();
        Hash id = order.submit(part);
        order.dispatch().printer().message("logged by the peer: " + due + " units return to the wallet");
        return new Sent(id, due);
    }

    private CommandFailed nothingToWithdraw(List<StakeAnswer.Leaving> locked) {
        if (locked.isEmpty()) {
            return new CommandFailed(
                    ExitCode.REFUSED,
                    "this wallet has no unstaked units to withdraw; to unstake some: kindling wallet unstake "
                            + ShellWord.of(order.wallet()) + " UNITS" + order.validatorOption());
        }
        StakeAnswer.Leaving next = locked.getLast();
        return new CommandFailed(
                ExitCode.NOT_READY,
                "all units are still locked; the next " + next.due() + " are free in about "
                        + Durations.approximate(Duration.ofSeconds(next.secondsLeft())));
    }
}
