package org.kindling.cli.transaction;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.MempoolAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.cli.support.Printer;
import org.kindling.client.PeerClient;
import org.kindling.client.http.ProblemException;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payment;

/** The checks and the refusals that commands which sign have in common. */
public final class Sending {
    private Sending() {}

    /** Refuses what the rules of a network cannot do yet. */
    public static void require(Feature feature, NetworkAnswer network, String what) {
        if (!feature.isIn(network.versionOfRules())) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            what + " needs version " + feature.firstVersion() + " of the rules; nothing was signed; "
                                    + Fault.RULES_TOO_OLD.remedy())
                    .because(Fault.RULES_TOO_OLD.slug());
        }
    }

    /** Whether a replaced transaction may still count, because none with its nonce is final. */
    public static boolean isContested(TransactionAnswer.Drop drop, PeerClient peer) throws IOException {
        return drop.contested().isPresent()
                && drop.nonce().isPresent()
                && peer.find(PeerRoutes.NONCE.at(
                                drop.contested().get(), drop.nonce().get().toString()))
                        .filter(rival -> rival.status() == Confirmation.FINAL)
                        .isEmpty();
    }

    /** The peer's refusal, if that is what has failed. */
    public static Optional<ProblemException> refusal(CommandFailed failure) {
        return failure.getCause() instanceof ProblemException refused ? Optional.of(refused) : Optional.empty();
    }

    /** Adds what the account has and may owe to a refusal for too little money; returns any other as it is. */
    static CommandFailed withFunds(CommandFailed failure, PublicKey payer, PeerOption peer) {
        if (refusal(failure)
                .filter(refused -> refused.is(Fault.BALANCE_TOO_LOW))
                .isEmpty()) {
            return failure;
        }
        NetworkAnswer network = peer.read(PeerRoutes.NETWORK);
        long balance = peer.query(client -> client.account(Address.of(payer))).net();
        long limit = Memberships.hasMembers(network)
                ? peer.answer(PeerRoutes.MEMBER.at(payer.hex()))
                        .value()
                        .creditLimit()
                        .orElse(0L)
                : 0;
        Unit unit = network.amounts();
        return new CommandFailed(
                failure.exitCode(),
                failure.getMessage() + ": the wallet has "
                        + (unit.equals(Unit.PLAIN) ? balance + " units" : unit.text(balance))
                        + ", minus those spent by its waiting transactions"
                        + (limit > 0 || balance < 0 ? ", and its credit limit is " + unit.text(limit) : "")
                        + "; nothing was sent",
                failure);
    }

    /** Makes a payload of what the user has typed; a broken rule of its form is an error of usage. */
    public static <T> T checked(Supplier<T> maker) {
        try {
            return maker.get();
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new CommandFailed(ExitCode.USAGE, "invalid transaction: " + e.getMessage(), e);
        }
    }

    /** Warns of payments to machines, and on a terminal asks. */
    public static void confirmRecipients(List<Payment> payments, LedgerWords words, Printer printer) {
        List<String> warnings = payments.stream()
                .flatMap(payment -> words.warning(payment.to()).stream())
                .distinct()
                .toList();
        warnings.forEach(printer::message);
        if (!warnings.isEmpty()) {
            confirm("Pay nevertheless?");
        }
    }

    /** On a terminal asks, and fails unless the user agrees. */
    public static void confirm(String question) {
        if (!Terminal.agrees(question)) {
            throw new CommandFailed(ExitCode.REFUSED, "nothing was sent").because("not-confirmed");
        }
    }

    /** All transactions in the mempool of the peer. */
    public static List<TransactionSummary> waiting(PeerOption peer) {
        List<TransactionSummary> all = new ArrayList<>();
        ApiRoute.Target<Void, MempoolAnswer> first = PeerRoutes.MEMPOOL.at();
        Optional<String> after = Optional.empty();
        do {
            ApiRoute.Target<Void, MempoolAnswer> target =
                    after.map(next -> first.with("after", next)).orElse(first);
            MempoolAnswer page = peer.query(client -> client.call(target));
            all.addAll(page.transactions());
            after = page.next();
        } while (after.isPresent());
        return all;
    }
}
