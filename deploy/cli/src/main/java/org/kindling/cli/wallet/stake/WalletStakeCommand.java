package org.kindling.cli.wallet.stake;

import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling wallet stake}: stakes units on a validator. */
@Command(
        name = "stake",
        description = {
            "Stake units on a validator, by default on the wallet's own key.",
            "A validator with more stake makes more blocks and has more voting weight."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling wallet stake alice.wallet 20000000 --data me --wait final",
            "  kindling wallet stake alice.wallet 20000000 --on validator-1.wallet --data me",
            "",
            "The stake counts once the block with the transaction is final. The units still belong to the wallet; 'wallet"
                    + " unstake' returns them. If the validator is proven to have voted twice, half of them is lost."
        })
public final class WalletStakeCommand implements Runnable {
    @Mixin
    private StakeTransactions order;

    @Parameters(index = "1", paramLabel = "UNITS", converter = Count.Units.class, description = "Number of units.")
    private long units;

    private record Result(Hash id, PublicKey validator, long staked) {}

    @Override
    public void run() {
        Dispatch dispatch = order.dispatch();
        Printer printer = dispatch.printer();
        long least = order.holding().leastStake();
        if (units < least) {
            throw new CommandFailed(
                    ExitCode.REFUSED, "the least stake in this network is " + least + " units; nothing was sent");
        }
        Hash id = order.submit(dispatch.continuation()
                .plan(Payload.class, () -> new Payload.Stake(order.validator(), LedgerArguments.amount(units))));
        printer.message("logged by the peer; " + units + " units count as stake once this is final");
        printer.result(new Result(id, order.validator(), units), id.hex());
        dispatch.await(id);
    }
}
