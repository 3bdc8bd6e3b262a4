package org.kindling.cli.wallet.send;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.api.ledger.SubmitRequest;
import org.kindling.client.SignedPayload;
import org.kindling.client.TransactionSigner;
import org.kindling.protocol.Check;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Printable;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.Transaction;

/**
 * What {@code wallet sign} saves: transactions in Base64, one per line, each followed by its reference if it has one.
 *
 * <p>Peers accept an expiry only within a million blocks of their height, which a machine without a network can only
 * estimate from above. So a second file may hold alternatives with earlier expiries. They have the same nonce, so at
 * most one is executed. Rationale for a second file: programs send every line of the first one.
 *
 * @param alternatives the latest expiry first
 */
public record SignedFile(List<SignedPayload> alternatives) {
    /** Blocks between two expiries; the alternative that a peer accepts is valid for about as many, or more. */
    static final long EXPIRY_STEP_BLOCKS = 500_000;

    /** Covers four years without blocks at one block per second. */
    static final int ALTERNATIVES_MAX = 256;

    /** Of all alternatives together, before Base64. */
    static final int ENCODED_BYTES_MAX = 4 << 20;

    /** Holds that many in Base64 and UTF-16. */
    static final int BYTES_MAX = 16 << 20;

    public SignedFile {
        alternatives = List.copyOf(alternatives);
        Check.argument(
                !alternatives.isEmpty() && alternatives.size() <= ALTERNATIVES_MAX,
                "%s transactions",
                alternatives.size());
        for (int i = 1; i < alternatives.size(); i++) {
            Transaction later = alternatives.get(i - 1).transaction();
            Transaction earlier = alternatives.get(i).transaction();
            Check.argument(
                    earlier.sender().equals(later.sender())
                            && earlier.body().nonce() == later.body().nonce()
                            && earlier.body().payload().equals(later.body().payload())
                            && later.body().expiry().isAbove(earlier.body().expiry()),
                    "different transactions");
        }
    }

    /** @throws IllegalArgumentException if the lines are no Base64, or do not belong together */
    public static SignedFile parse(String text) throws MalformedException {
        List<SignedPayload> alternatives = new ArrayList<>();
        for (String line : text.lines()
                .map(Printable::typed)
                .filter(line -> !line.isEmpty())
                .limit(2 * ALTERNATIVES_MAX + 1)
                .toList()) {
            Transaction next = LedgerReader.transaction(Base64.getDecoder().decode(line));
            int last = alternatives.size() - 1;
            if (last >= 0
                    && alternatives.get(last).transaction().body().nonce()
                            != next.body().nonce()) {
                alternatives.set(last, SignedPayload.of(alternatives.get(last).transaction(), Optional.of(next)));
            } else {
                alternatives.add(new SignedPayload(next, Optional.empty()));
            }
        }
        return new SignedFile(alternatives);
    }

    /** The file beside a saved transaction that holds it with all its alternatives. */
    static Path alternativesOf(Path file) {
        return Path.of(file + ".alternatives");
    }

    public String text() {
        return alternatives.stream()
                .flatMap(alternative -> alternative.all().stream())
                .map(SignedFile::base64)
                .collect(Collectors.joining("\n"));
    }

    static String base64(Transaction transaction) {
        return SubmitRequest.of(transaction).transaction();
    }

    /** The alternative with the latest expiry that a peer at this height accepts; the last one if there is none. */
    SignedPayload at(long height) {
        return alternatives.stream()
                .filter(alternative -> alternative.transaction().body().expiry().value() - height
                        <= TransactionSigner.LIFETIME_BLOCKS_MAX)
                .findFirst()
                .orElse(alternatives.getLast());
    }
}
