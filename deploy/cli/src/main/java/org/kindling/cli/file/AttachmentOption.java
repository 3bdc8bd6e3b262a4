package org.kindling.cli.file;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Club;
import org.kindling.protocol.crypto.Hash;
import picocli.CommandLine.Option;

/** {@code --payment} and {@code --request}: what a receipt belongs to. */
final class AttachmentOption {
    @Option(
            names = "--payment",
            paramLabel = "ID",
            description = "The payment to which the files are attached, by its id in 'kindling wallet history'.")
    private @Nullable String payment;

    @Option(
            names = "--request",
            paramLabel = "ID",
            description = "The request to which the files are attached, by its id in 'kindling request list'.")
    private @Nullable String request;

    boolean isGiven() {
        return payment != null || request != null;
    }

    /** Fails unless the peer knows it. */
    Optional<Hash> resolve(PeerOption peer) {
        if (payment != null && request != null) {
            throw new CommandFailed(ExitCode.USAGE, "a file belongs to a --payment or to a --request; name only one");
        }
        return Optional.ofNullable(payment)
                .map(text -> payment(text, peer))
                .or(() -> Optional.ofNullable(request).map(text -> request(text, peer)));
    }

    private static Hash payment(String text, PeerOption peer) {
        Hash id = LedgerArguments.transactionId(text);
        TransactionSummary known = peer.query(client -> client.transaction(id))
                .filter(found -> found.drop().isEmpty())
                .flatMap(TransactionAnswer::transaction)
                .orElseThrow(() -> new CommandFailed(
                                ExitCode.REFUSED,
                                "the peer knows no payment " + id.hex() + "; 'kindling wallet history' lists the ids")
                        .because("unknown-payment"));
        boolean paysRequest = known.booking().isPresent() && !(known.payload() instanceof PayloadSummary.Ask);
        if (known.payments().isEmpty() && !paysRequest) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "transaction " + id.hex() + " is no payment; see: kindling tx " + id.hex())
                    .because("unknown-payment");
        }
        return id;
    }

    private static Hash request(String text, PeerOption peer) {
        String digits = text.strip().toLowerCase(Locale.ROOT);
        List<Hash> found = Club.of(peer, "a request").requests(/* isOnlyAlive= */ false).stream()
                .map(RequestAnswer::id)
                .filter(id -> digits.length() >= 6 && id.hex().startsWith(digits))
                .toList();
        if (found.size() != 1) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            (found.isEmpty() ? "no request in a block has" : "several requests have") + " the id '"
                                    + text + "'; 'kindling request list --all' shows them, and in full with --json")
                    .because("unknown-request");
        }
        return found.get(0);
    }
}
