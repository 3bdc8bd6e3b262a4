package org.kindling.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.TokenOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.peer.shell.api.ApiException;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Transaction;
import picocli.CommandLine.Mixin;

/** Submits a signed transaction to a running peer and, with {@code --wait}, waits for its status. */
final class Submission {
    @Mixin
    private PeerOption peer;

    @Mixin
    private TokenOption token;

    @Mixin
    private WaitTargetOption waiting;

    /** Creates what to submit. */
    interface Source {
        SignedPayload payload(ApiClient client) throws IOException;
    }

    /**
     * What the peer accepted.
     *
     * @param failure why it did not accept the reference of an accepted payment
     */
    record Result(ObjectNode shape, Optional<CommandFailed> failure) {}

    /**
     * Must be called before anything is signed: refuses an unreachable {@code --wait}, and warns if there is no link.
     */
    void prepare(Printer printer) {
        waiting.requireReachable(peer);
        if (peer.ask(client -> client.read("/v1/status")).path("links").asInt() == 0) {
            printer.message(
                    "warning: this peer has no links, so other peers receive the transaction only once it has one");
        }
    }

    /** Of the peer's chain. */
    long height() {
        return peer.ask(client -> client.read("/v1/head")).path("height").asLong();
    }

    Result submit(Source source) {
        SignedPayload payload = peer.ask(source::payload);
        payload.reference().ifPresent(reference -> requireCovered(payload.transaction(), reference));
        ObjectNode shape = submit(payload.transaction());
        try {
            payload.reference().ifPresent(reference -> shape.set("reference", submit(reference)));
            return new Result(shape, Optional.empty());
        } catch (CommandFailed e) {
            return new Result(shape, Optional.of(e));
        }
    }

    private ObjectNode submit(Transaction transaction) {
        try {
            JsonNode answer = TransactionSender.send(transaction, peer, token);
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("id", answer.path("id").asText())
                    .put("level", answer.path("level").asText());
        } catch (CommandFailed e) {
            if (e.getCause() instanceof ApiException refused && refused.slug().equals(Fault.BALANCE_TOO_LOW.slug())) {
                throw new CommandFailed(
                        e.exitCode(), e.getMessage() + ": the wallet has " + describeBalance(transaction), e);
            }
            throw e;
        }
    }

    /**
     * Rationale: the peer would accept the payment of a whole balance, and then refuse its reference. A payment that is
     * in a block already costs nothing when it is submitted again.
     */
    private void requireCovered(Transaction payment, Transaction reference) {
        JsonNode account = account(payment);
        long cost = payment.cost().units() + reference.cost().units();
        long balance = account.path("balance").asLong();
        if (balance < cost && account.path("nonce").asLong() <= payment.body().nonce()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "the payment and its reference cost " + cost + " units, the wallet has " + balance
                                    + "; nothing was sent")
                    .because(Fault.BALANCE_TOO_LOW.slug());
        }
    }

    private String describeBalance(Transaction transaction) {
        return account(transaction).path("balance").asLong()
                + " units, minus those spent by its waiting transactions; nothing was sent";
    }

    private JsonNode account(Transaction transaction) {
        return peer.ask(client -> client.read("/v1/accounts/"
                + transaction
                        .sender()
                        .text(client.read("/v1/network").path("addressPrefix").asText())));
    }

    /**
     * Waits if asked to, then prints the result.
     *
     * @param retry command that signs only the missing reference of this payment
     */
    void finish(Result result, Printer printer, Function<String, String> retry) {
        ObjectNode shape = result.shape();
        String id = shape.path("id").asText();
        printer.message("logged by the peer: " + id);
        warnOfGap(id, shape, printer);
        warnOfHiddenReference(shape, printer);
        try {
            waiting.untilReported(id, peer, printer).ifPresent(standing -> shape.set("transaction", standing));
            if (shape.has("reference")) {
                waiting.until(shape.path("reference").path("id").asText(), peer, printer)
                        .flatMap(stored -> waiting.until(id, peer, printer))
                        .ifPresent(standing -> shape.set("transaction", standing));
            }
        } finally {
            print(shape, printer);
        }
        result.failure().ifPresent(failure -> {
            throw new CommandFailed(
                    failure.exitCode(),
                    "the payment was submitted, but not its reference: " + failure.getMessage()
                            + "; do not pay again; add the reference with: " + retry.apply(id),
                    failure);
        });
    }

    /** Never fails, because the transaction is submitted. */
    private void warnOfGap(String id, ObjectNode shape, Printer printer) {
        try {
            peer.ask(client -> client.find("/v1/txs/" + id))
                    .filter(standing -> standing.has("missingNonce"))
                    .ifPresent(standing -> {
                        shape.set("missingNonce", standing.path("missingNonce"));
                        WaitTargetOption.delay(standing).ifPresent(delay -> printer.message("warning: " + delay));
                    });
        } catch (CommandFailed e) {
            printer.message("warning: its status is not known: " + e.getMessage());
        }
    }

    /** Never fails. The first release shows no references, and the second one none with joiners. */
    private void warnOfHiddenReference(ObjectNode shape, Printer printer) {
        if (!(shape.path("reference") instanceof ObjectNode reference)) {
            return;
        }
        try {
            if (peer.ask(client -> client.find("/v1/txs/" + reference.path("id").asText()))
                    .filter(stored -> stored.has("recordHex") && !stored.has("reference"))
                    .isPresent()) {
                reference.put("isShown", false);
                printer.message(
                        "warning: the reference is stored, but this peer is too old to show it; update the peer");
            }
        } catch (CommandFailed e) {
            printer.message("warning: the status of the reference is not known: " + e.getMessage());
        }
    }

    /**
     * Also called if waiting fails. Rationale: a user who does not see that the transaction was submitted may pay
     * twice.
     */
    private void print(ObjectNode shape, Printer printer) {
        printer.result(shape, shape.path("id").asText());
    }
}
