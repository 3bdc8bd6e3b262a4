package org.kindling.cli.option;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.api.json.Answer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.ValidatorExit;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.StatusText;
import org.kindling.client.NotConfirmedException;
import org.kindling.client.PeerClient;
import org.kindling.client.WaitTarget;
import org.kindling.protocol.crypto.Hash;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code --wait} and {@code --timeout}: wait until a transaction has reached a state. */
public final class WaitTargetOption implements IgnoredOption.Source {
    /** States of finality in which a transaction takes longer than usual to become final. */
    private static final Set<FinalitySummary.State> DELAYS =
            Set.of(FinalitySummary.State.STALLED, FinalitySummary.State.WAITING);

    @Option(
            names = "--wait",
            paramLabel = "GOAL",
            converter = Converter.class,
            description =
                    "Return only when the transaction is logged (on the peer's disk), available:N (N blocks deep, its"
                            + " own included) or final.")
    private @Nullable WaitTarget waitTarget;

    @Mixin
    private WaitOption waitOption;

    private boolean hasWaited;

    @Override
    public Optional<IgnoredOption> ignored() {
        return hasWaited
                ? Optional.empty()
                : Optional.of(
                        waitTarget == null
                                ? new IgnoredOption("--timeout", "the command waits only with --wait")
                                : new IgnoredOption("--wait", "no transaction was submitted; nothing has changed yet"));
    }

    /** {@code --timeout}, for a command that waits for something else too. */
    public Duration timeout() {
        hasWaited = true;
        return waitOption.timeout();
    }

    /**
     * With {@code --wait final}, also waits for a consequence of the transaction.
     *
     * @param least minimum time to wait, even if {@code --timeout} is less
     * @return whether it has waited
     */
    public boolean thenUntil(String what, Duration least, Supplier<Optional<String>> missing) {
        if (needsFinality()) {
            hasWaited = true;
            waitOption.untilAfter(what, least, missing);
        }
        return needsFinality();
    }

    /** For a command whose transaction has no effect until it is final. */
    public void finalByDefault() {
        waitTarget = waitTarget == null ? new WaitTarget.Final() : waitTarget;
        hasWaited = true;
    }

    /** Whether the command has {@code --wait final}. */
    public boolean needsFinality() {
        return waitTarget instanceof WaitTarget.Final;
    }

    /** Whether the command waits for a block, and not only for the disk of the peer. */
    public boolean needsBlocks() {
        return waitTarget != null && !(waitTarget instanceof WaitTarget.Logged);
    }

    /**
     * Rejects {@code --wait final} in a network without validators, where no block becomes final. Called before
     * anything is changed.
     */
    public void requireReachable(PeerOption peer) {
        if (waitTarget instanceof WaitTarget.Final
                && peer.query(PeerClient::finality).state() == FinalitySummary.State.OFF) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "no block in this network becomes final, because it has no validators; nothing was done; wait for a depth instead, such as --wait available:6");
        }
    }

    /**
     * Returns when the transaction has reached the state, or at once without {@code --wait}.
     *
     * <p>Fails if the transaction was dropped or its finality is in conflict, because waiting does not help then.
     *
     * @return the transaction as the API reports it then; empty without {@code --wait}
     */
    public Optional<Answer<TransactionAnswer>> until(Hash id, PeerOption peer, Printer printer) {
        return waitTarget == null ? Optional.empty() : Optional.of(watch(id, new Poll(waitTarget, peer, printer)));
    }

    /** Like {@link #until}, and prints the state reached. */
    public Optional<Answer<TransactionAnswer>> untilReported(Hash id, PeerOption peer, Printer printer) {
        Optional<Answer<TransactionAnswer>> status = until(id, peer, printer);
        status.map(Answer::value).map(StatusText::ofTransaction).ifPresent(printer::message);
        return status;
    }

    /** Like {@link #untilReported} for a transaction that ends a stall; does not warn that the network is stalled. */
    public void untilAfterStall(Hash id, PeerOption peer, Printer printer) {
        if (waitTarget != null) {
            Poll poll = new Poll(waitTarget, peer, printer);
            poll.isStallReported = true;
            printer.message(StatusText.ofTransaction(watch(id, poll).value()));
        }
    }

    /**
     * With {@code --wait final}, returns when a validator without a stake is no longer needed, and prints its state.
     *
     * @param least minimum time to wait, even if {@code --timeout} is less
     * @param exit exit of the validator as the API reports it; empty if it has a stake again
     */
    public void untilExited(Duration least, Supplier<Optional<ValidatorExit>> exit, Printer printer) {
        boolean isAwaited = thenUntil(
                "the validator to be no longer needed",
                least,
                () -> exit.get()
                        .filter(now -> now.state() == ValidatorExit.State.NEEDED)
                        .map(now -> "it " + now.words()));
        if (isAwaited) {
            exit.get().ifPresent(now -> printer.message("the validator " + now.words()));
        }
    }

    private Answer<TransactionAnswer> watch(Hash id, Poll poll) {
        hasWaited = true;
        waitOption.until(words(poll.waitTarget), () -> poll.peer.query(client -> poll.missing(id, client)));
        return poll.peer.answer(PeerRoutes.TRANSACTION.at(id.hex()));
    }

    private static String words(WaitTarget target) {
        if (target instanceof WaitTarget.Available available) {
            return "the transaction to be " + available.depth() + " deep";
        }
        return target instanceof WaitTarget.Final ? "the transaction to be final" : "the peer to know the transaction";
    }

    /** Polls one transaction, and warns once if the network is stalled. */
    private static final class Poll {
        private final WaitTarget waitTarget;
        private final PeerOption peer;
        private final Printer printer;
        private boolean isStallReported;

        private Poll(WaitTarget waitTarget, PeerOption peer, Printer printer) {
            this.waitTarget = waitTarget;
            this.peer = peer;
            this.printer = printer;
        }

        /** Why the target is not reached yet; empty when it is. */
        private Optional<String> missing(Hash id, PeerClient client) throws IOException {
            Optional<TransactionAnswer> found = client.transaction(id, waitTarget);
            if (found.isEmpty()) {
                return Optional.of("the peer does not know transaction " + id.hex());
            }
            TransactionAnswer transaction = found.get();
            if (isReached(transaction, client)) {
                return Optional.empty();
            }
            if (waitTarget instanceof WaitTarget.Final && !isStallReported) {
                reportStall(client.finality());
            }
            return Optional.of("it is " + StatusText.ofTransaction(transaction)
                    + StatusText.ofDelay(transaction).map(delay -> "; " + delay).orElse(""));
        }

        private boolean isReached(TransactionAnswer transaction, PeerClient client) throws IOException {
            try {
                return waitTarget.isReached(transaction, client);
            } catch (NotConfirmedException never) {
                CommandFailed failure = new CommandFailed(ExitCode.FAILED, String.valueOf(never.getMessage()), never);
                transaction
                        .drop()
                        .ifPresent(drop -> failure.because(drop.fault().orElse("dropped")));
                throw failure;
            }
        }

        private void reportStall(FinalitySummary finality) {
            if (DELAYS.contains(finality.state())) {
                isStallReported = true;
                printer.message("still waiting: " + finality.words());
            }
        }
    }

    /** Parses {@code --wait}. */
    static final class Converter implements ITypeConverter<WaitTarget> {
        private static final String AVAILABLE = "available:";

        @Override
        public WaitTarget convert(String text) {
            if (text.startsWith(AVAILABLE)) {
                return new WaitTarget.Available(Count.between(text.substring(AVAILABLE.length()), 1, 1_000_000_000));
            }
            return switch (text) {
                case "logged" -> new WaitTarget.Logged();
                case "final" -> new WaitTarget.Final();
                default ->
                    throw new TypeConversionException("'" + text
                            + "' is not logged, available:N (a number of blocks, such as available:1) or final");
            };
        }
    }
}
