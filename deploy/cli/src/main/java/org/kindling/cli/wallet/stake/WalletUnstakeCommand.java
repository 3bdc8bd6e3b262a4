package org.kindling.cli.wallet.stake;

import java.time.Duration;
import java.util.Optional;
import org.kindling.api.ledger.StakeAnswer;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kindling wallet unstake}: takes staked units back from a validator. */
@Command(
        name = "unstake",
        description = "Unstake units from a validator; they can be withdrawn after a lock period.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling wallet unstake alice.wallet 5000000 --data me",
            "  kindling wallet unstake alice.wallet all --on validator-1.wallet --data me",
            "",
            "A validator that loses its whole stake must stay online for a while, because blocks may not become final"
                    + " without its votes. --wait final returns when its peer may stop."
        })
public final class WalletUnstakeCommand implements Runnable {
    private static final long ALL = 0;
    /** How many times the usual duration of an exit to wait for it. */
    private static final int EXIT_TIMEOUT_FACTOR = 3;

    @Spec
    private CommandSpec spec;

    @Mixin
    private StakeTransactions order;

    @Parameters(
            index = "1",
            paramLabel = "UNITS|all",
            converter = UnitsOrAll.class,
            description = "Number of units, or 'all'.")
    private long units;

    /** Parses a number of units or the word {@code all}. */
    static final class UnitsOrAll implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return text.equals("all") ? Long.valueOf(ALL) : new Count.Units().convert(text);
        }
    }

    private record Result(Hash id, PublicKey validator, long unstaked) {}

    @Override
    public void run() {
        Dispatch dispatch = order.dispatch();
        Printer printer = dispatch.printer();
        boolean isMade = dispatch.continuation().isInBlocks();
        StakeAnswer holding = order.holding();
        long staked = holding.staked();
        Payload.Unstake planned = dispatch.continuation().plan(Payload.Unstake.class, () -> {
            long wanted = units == ALL ? staked : units;
            requirePossible(wanted, staked, holding.leastStake());
            return new Payload.Unstake(order.validator(), LedgerArguments.amount(wanted));
        });
        long amount = planned.amount().units();
        Hash id = order.submit(planned);
        Duration locked = Duration.ofSeconds(holding.lockedSeconds());
        printer.message("logged by the peer; the lock on these " + amount + " units ends about "
                + Durations.approximate(locked)
                + " after they are in a block; then withdraw them with: kindling wallet withdraw "
                + ShellWord.of(order.wallet()) + order.validatorOption());
        boolean isExit = holding.stakedByAll().equals(Optional.of(isMade ? 0 : amount));
        long exitSeconds = holding.exitSeconds().orElse(0L);
        if (isExit) {
            printer.message("this was the whole stake of validator "
                    + order.validator().hex() + ": keep its peer online for about "
                    + exitSeconds + " s, because its votes are needed until then; 'kindling status' shows when it"
                    + " may stop");
        }
        printer.result(new Result(id, order.validator(), amount), id.hex());
        dispatch.await(id);
        if (isExit) {
            order.awaitExit(exitTimeout(exitSeconds));
        }
    }

    /** Without an explicit timeout, waits as long as the network needs: an exit takes many slots. */
    private Duration exitTimeout(long exitSeconds) {
        boolean isTyped = spec.commandLine().getParseResult().hasMatchedOption("--timeout");
        return isTyped ? Duration.ZERO : Duration.ofSeconds(exitSeconds).multipliedBy(EXIT_TIMEOUT_FACTOR);
    }

    private void requirePossible(long amount, long staked, long least) {
        if (amount > staked || staked == 0) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    (staked == 0 ? "nothing of this wallet" : "only " + staked + " units of this wallet")
                            + (staked == 0 ? " is staked on " : " are staked on ")
                            + order.validator().hex() + "; nothing was sent");
        }
        if (amount < staked && staked - amount < least) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "that would leave " + (staked - amount) + " units, less than the least stake of " + least
                            + "; nothing was sent; unstake 'all' instead");
        }
    }
}
