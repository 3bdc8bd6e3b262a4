package org.kindling.cli.option;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.StatusText;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code --wait} and {@code --timeout}: wait until a transaction has reached a state. */
public final class WaitTargetOption {
    /** States of finality in which a transaction takes longer than usual to become final. */
    private static final Set<String> DELAYS = Set.of("stalled", "waiting");

    @Option(
            names = "--wait",
            paramLabel = "GOAL",
            converter = WaitTarget.Converter.class,
            description =
                    "Return only when the transaction is logged (on the peer's disk), available:N (N blocks deep, its"
                            + " own included) or final.")
    private @Nullable WaitTarget waitTarget;

    @Mixin
    private WaitOption waitOption;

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
                && finality(peer).path("state").asText().equals("off")) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "no block in this network becomes final, because it has no validators; nothing was done; wait for a depth instead, such as --wait available:6");
        }
    }

    /**
     * Returns when the transaction has reached the state, or at once without {@code --wait}.
     *
     * <p>Fails if the transaction was dropped or its finality is in conflict, because it will never reach the state.
     *
     * @return the transaction as the API reports it then; empty without {@code --wait}
     */
    public Optional<JsonNode> until(String id, PeerOption peer, Printer printer) {
        return waitTarget == null ? Optional.empty() : Optional.of(watch(id, new Poll(waitTarget, peer, printer)));
    }

    /** Like {@link #until}, and prints the state reached. */
    public Optional<JsonNode> untilReported(String id, PeerOption peer, Printer printer) {
        Optional<JsonNode> status = until(id, peer, printer);
        status.map(StatusText::ofTransaction).ifPresent(printer::message);
        return status;
    }

    /** Like {@link #untilReported} for a transaction that ends a stall; does not warn that the network is stalled. */
    public void untilAfterStall(String id, PeerOption peer, Printer printer) {
        if (waitTarget != null) {
            Poll poll = new Poll(waitTarget, peer, printer);
            poll.isStallReported = true;
            printer.message(StatusText.ofTransaction(watch(id, poll)));
        }
    }

    /**
     * With {@code --wait final}, returns when a validator without a stake is no longer needed, and prints its state.
     *
     * @param least minimum time to wait, even if {@code --timeout} is less
     * @param exit exit of the validator as the API reports it; missing if it has a stake again
     */
    public void untilExited(Duration least, Supplier<JsonNode> exit, Printer printer) {
        if (!(waitTarget instanceof WaitTarget.Final)) {
            return;
        }
        waitOption.untilAfter("the validator to be no longer needed", least, () -> {
            JsonNode now = exit.get();
            return now.path("state").asText().equals("needed")
                    ? Optional.of("it " + now.path("words").asText())
                    : Optional.empty();
        });
        String explanation = exit.get().path("words").asText();
        if (!explanation.isEmpty()) {
            printer.message("the validator " + explanation);
        }
    }

    private JsonNode watch(String id, Poll poll) {
        waitOption.until(poll.waitTarget.words(), () -> poll.missing(id));
        return poll.peer.ask(client -> client.read("/v1/txs/" + id));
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

        private Optional<String> missing(String id) {
            Optional<JsonNode> found = peer.ask(client -> client.find("/v1/txs/" + id));
            if (found.isEmpty()) {
                return Optional.of("the peer does not know transaction " + id);
            }
            refuseDropped(id, found.get());
            Optional<String> missing = waitTarget.missing(found.get());
            if (missing.isPresent() && waitTarget instanceof WaitTarget.Final) {
                checkFinality(id, found.get(), finality(peer));
            }
            return missing.map(state ->
                    state + delay(found.get()).map(delay -> "; " + delay).orElse(""));
        }

        private void checkFinality(String id, JsonNode transaction, JsonNode finality) {
            String explanation = finality.path("words").asText();
            if (transaction.path("status").asText().equals("conflict")) {
                throw new CommandFailed(
                        ExitCode.FAILED, "transaction " + id + " does not become final: " + explanation);
            }
            if (!isStallReported && DELAYS.contains(finality.path("state").asText())) {
                isStallReported = true;
                printer.message("still waiting: " + explanation);
            }
        }
    }

    private static JsonNode finality(PeerOption peer) {
        return peer.ask(client -> client.read("/v1/finality?count=1"));
    }

    private static void refuseDropped(String id, JsonNode transaction) {
        if (isDropped(transaction)) {
            throw new CommandFailed(
                            ExitCode.FAILED,
                            "transaction " + id + " was dropped: "
                                    + transaction.path("reason").asText())
                    .because(transaction.path("fault").asText("dropped"));
        }
    }

    /** What keeps a pending transaction out of the next block, with the remedy for a missing nonce. */
    public static Optional<String> delay(JsonNode transaction) {
        String remedy = transaction.has("missingNonce")
                ? "; the next transaction of that wallet takes this nonce, or fill it with: kindling wallet cancel WALLET"
                        + " --nonce " + transaction.path("missingNonce").asLong()
                : "";
        return transaction.has("delay") ? Optional.of(transaction.path("delay").asText() + remedy) : Optional.empty();
    }

    /** Whether the API reports the transaction as dropped: not in a block, and no longer waiting for one. */
    public static boolean isDropped(JsonNode transaction) {
        return transaction.path("status").asText().equals("dropped");
    }
}
