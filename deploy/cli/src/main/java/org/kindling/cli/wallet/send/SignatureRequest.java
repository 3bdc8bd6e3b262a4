package org.kindling.cli.wallet.send;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.SecretFile;
import org.kindling.cli.transaction.TransactionWords;
import org.kindling.protocol.MailedText;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.TransactionBody;

/** A transaction that several keys must sign, as the text or file that goes from signer to signer. */
public final class SignatureRequest {
    private static final String SCHEME = "kindling-transaction:";
    private static final int BYTES_MAX = 1 << 20;

    private SignatureRequest() {}

    static String text(PartlySigned signed) {
        return SCHEME + Base64.getUrlEncoder().withoutPadding().encodeToString(signed.encoded());
    }

    /** @param argument the text, a mail that contains it, a file with either, or - for standard input */
    static PartlySigned read(String argument) {
        String text = new MailedText(argument).mentions(SCHEME)
                ? argument
                : SecretFile.text(Path.of(argument), BYTES_MAX, "the transaction", ExitCode.USAGE);
        List<PartlySigned> found = find(text);
        if (found.size() == 1) {
            return found.get(0);
        }
        throw new CommandFailed(
                ExitCode.REFUSED,
                found.isEmpty()
                        ? "this is no transaction of 'kindling wallet', or it was cut or changed; ask its sender for a new copy"
                        : "the text has " + found.size() + " different transactions; copy only one of them");
    }

    /** The requests in a text whose signatures are right. */
    public static List<PartlySigned> find(String text) {
        return new MailedText(text).values(SCHEME, SignatureRequest::signed);
    }

    private static Optional<PartlySigned> signed(String text) {
        try {
            return Optional.of(PartlySigned.decode(Base64.getUrlDecoder().decode(text.substring(SCHEME.length()))))
                    .filter(signed -> !signed.approvals().isEmpty() && signed.isTrulySigned(SignatureRule.best()));
        } catch (MalformedException | IllegalArgumentException incomplete) {
            return Optional.empty();
        }
    }

    /** Everything that a signer agrees to. */
    static List<String> describe(PartlySigned signed, LedgerWords words) {
        TransactionBody body = signed.body();
        List<String> lines = new ArrayList<>(TransactionWords.of(body, words));
        lines.add("fee      " + words.unit().text(body.fee().units()));
        lines.add("expires  "
                + (body.expiresByTime()
                        ? Instant.ofEpochMilli(body.expiry().value()).truncatedTo(ChronoUnit.SECONDS)
                        : "after block " + body.expiry()));
        signed.approvals()
                .forEach(approval -> lines.add("signed   " + approval.operator().hex()));
        return lines;
    }
}
