package org.kindling.cli.wallet.send;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.file.TransactionArgument;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Sending;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentReference;
import picocli.CommandLine.Option;

/** What a transaction contains; exactly one of these options. */
final class PayloadOption {
    @Option(
            names = "--to",
            paramLabel = AccountArgument.LABEL + "=AMOUNT",
            description =
                    "Recipient, " + AccountArgument.FORMS
                            + ", and amount in the unit of the network; may be repeated. Names and keys need a peer. With 'wallet send', NAME@LEDGER or ADDRESS@LEDGER is an account of a partner, a child or the parent, and @LEDGER the wallet's own in the last two.")
    private @Nullable List<String> payments;

    @Option(
            names = {"--inscribe", "--record"},
            paramLabel = "FILE",
            description = "Store the content of this file in the ledger, at most 60 KiB.")
    private @Nullable Path inscribed;

    @Option(
            names = {"--notarize", "--notarise"},
            paramLabel = "FILE",
            description = "Store the SHA-256 hash of this file in the ledger.")
    private @Nullable Path notarized;

    @Option(
            names = "--payment",
            paramLabel = "ID",
            description = "Add --reference to this payment, which the wallet made earlier without one.")
    private @Nullable String earlier;

    private @Nullable Payload fromFile;

    private @Nullable Hash fileHash;

    /** Of {@link #readAhead}: a pipe would fail differently the second time. */
    private @Nullable CommandFailed failure;

    /** After {@link #readFile}. */
    Optional<Payload> fromFile() {
        return Optional.ofNullable(fromFile);
    }

    boolean isPayment() {
        return payments != null;
    }

    /** The values of {@code --to}. */
    List<String> payments() {
        return payments == null ? List.of() : payments;
    }

    /** The payment of the wallet to which {@code --reference} belongs, if it was made earlier. */
    Optional<Hash> earlierPayment() {
        return Optional.ofNullable(earlier).map(LedgerArguments::transactionId);
    }

    /**
     * Reads the file of {@code --inscribe} or {@code --notarize}. Call this before a peer is asked and the wallet is
     * locked, because a file may be invalid or take minutes.
     */
    void readFile(Optional<String> reference) {
        if (failure != null) {
            throw failure;
        }
        if (fromFile != null) {
            return;
        }
        if (reference.isPresent() && (inscribed != null || notarized != null)) {
            throw new CommandFailed(ExitCode.USAGE, "--reference says what a payment is for; use it with --to");
        }
        if (inscribed != null) {
            byte[] content = read(inscribed);
            fileHash = Hash.sha256(content);
            fromFile = new Payload.Inscription(Bytes.wrap(content));
        } else if (notarized != null) {
            fileHash = TransactionArgument.hashOf(notarized);
            fromFile = new Payload.Notarisation(fileHash);
        }
    }

    /** Returns the hash of the file, and leaves a failure to {@link #readFile}. */
    Optional<Hash> readAhead(Optional<String> reference) {
        try {
            readFile(reference);
        } catch (CommandFailed e) {
            failure = e;
        }
        return Optional.ofNullable(fileHash);
    }

    /**
     * The payload, after {@link #readFile}.
     *
     * @param reference what the payment is for
     */
    Payload payload(LedgerWords words, Optional<String> reference) {
        if (fromFile != null) {
            return fromFile;
        }
        Optional<Hash> payment = earlierPayment();
        if (payment.isPresent()) {
            return new PaymentReference(
                            payment.get(),
                            reference.orElseThrow(() -> new CommandFailed(
                                    ExitCode.USAGE, "say with --reference TEXT what this payment is for")))
                    .inscription();
        }
        return transfer(payments(), words);
    }

    /** Pays some of the {@link #payments}, which are all in this ledger. */
    static Payload transfer(List<String> texts, LedgerWords words) {
        return Sending.checked(() -> new Payload.Transfer(texts.stream()
                .map(text -> words.payment(text, words.accounts()::recipient))
                .toList()));
    }

    private static byte[] read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(Payload.Inscription.BYTES_MAX + 1);
            if (content.length == 0 || content.length > Payload.Inscription.BYTES_MAX) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "'" + file + "' has "
                                + (content.length == 0 || Files.isRegularFile(file)
                                        ? Files.size(file)
                                        : "at least " + content.length)
                                + " bytes; an inscription has 1 to " + Payload.Inscription.BYTES_MAX
                                + ". For a larger file, store its hash with --notarize");
            }
            return content;
        } catch (IOException e) {
            throw CommandFailed.unreadable(file, e);
        }
    }
}
