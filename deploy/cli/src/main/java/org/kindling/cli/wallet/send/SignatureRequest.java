package org.kindling.cli.wallet.send;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.file.FileWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.KeysText;
import org.kindling.cli.support.SecretFile;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MailedText;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Printable;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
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

    /** Who sends a transaction, and what it does. */
    public static List<String> effect(TransactionBody body, LedgerWords words) {
        List<String> lines = new ArrayList<>(
                List.of("account  " + words.label(LedgerArguments.address(body.sender(), words.prefix()))));
        Payload payload = body.payload();
        lines.addAll(
                switch (PayloadKind.of(payload)) {
                    case TRANSFER -> payments((Payload.Transfer) payload, words);
                    case SET_KEYS ->
                        Stream.concat(
                                        Stream.of("changes who controls the account, and ends any recovery:"),
                                        KeysText.lines(
                                                ((PayloadV2.SetKeys) payload).keys(),
                                                words.isTreasury(
                                                        LedgerArguments.address(body.sender(), words.prefix())))
                                                .stream())
                                .toList();
                    case NOTARISATION ->
                        List.of("notarises "
                                + ((Payload.Notarisation) payload).document().hex());
                    case INSCRIPTION -> {
                        Bytes content = ((Payload.Inscription) payload).content();
                        yield FileRecord.decode(content)
                                .map(FileWords::lines)
                                .orElse(List.of("records  " + Count.of(content.size(), "byte") + " with the SHA-256 "
                                        + Hash.sha256(content.toArray()).hex()));
                    }
                    case STAKE,
                            UNSTAKE,
                            WITHDRAWAL,
                            EXCLUSION,
                            JOIN,
                            CHANGE_MEMBER,
                            RECOVER_KEYS,
                            READY,
                            RENEW_SECRET,
                            RENAME,
                            INHERIT -> List.of("does     " + payload);
                    case BOOKING, ASK, ANSWER, COLLECT, CONFIGURE, COSIGN -> books(body, words);
                    case PLEDGING -> new PledgeWords(words).of(((Payload.Pledging) payload).act());
                });
        return lines;
    }

    private static List<String> books(TransactionBody body, LedgerWords words) {
        Function<Address, String> label = address -> words.label(address.text(words.prefix()));
        List<String> lines = new ArrayList<>();
        Payload payload = body.payload();
        Payload act = PayloadKind.of(payload) == PayloadKind.COSIGN ? ((Payload.Cosign) payload).act() : payload;
        if (PayloadKind.of(act) == PayloadKind.CONFIGURE) {
            Payload.Configure vote = (Payload.Configure) act;
            lines.add("votes    " + Slug.of(vote.setting()) + " "
                    + (vote.value().isPresent() ? Long.toString(vote.value().getAsLong()) : "default")
                    + vote.member()
                            .map(key -> ", for " + label.apply(Address.of(key)))
                            .orElse(""));
        }
        String deed =
                (act instanceof Payload.Answer answer ? Slug.of(answer.action()) : Slug.of(PayloadKind.of(act))) + "s";
        for (Request request : Payloads.requests(body)) {
            Schedule schedule = request.schedule();
            lines.add(deed + " ".repeat(Math.max(1, 9 - deed.length()))
                    + words.unit().text(request.amount().units())
                    + " from " + label.apply(request.from()) + " to " + label.apply(request.payee())
                    + (schedule.isRecurring()
                            ? ", every " + Count.of(schedule.months(), "month") + ", "
                                    + Count.of(schedule.periods(), "time") + " from " + schedule.day(0)
                            : ""));
        }
        Movement.of(body)
                .forEach(row -> lines.add(
                        "pays     " + words.unit().text(row.amount().units()) + " to " + label.apply(row.to())));
        payload.statedPurpose().ifPresent(purpose -> lines.add("for      " + PurposeOption.words(purpose)));
        return lines;
    }

    private static List<String> payments(Payload.Transfer transfer, LedgerWords words) {
        return Stream.concat(
                        transfer.payments().stream()
                                .map(payment -> "pays     "
                                        + words.unit().text(payment.amount().units()) + " to "
                                        + words.label(payment.to().text(words.prefix()))),
                        transfer.reference().map(text -> "for      " + Printable.line(text)).stream())
                .toList();
    }

    /** Everything that a signer agrees to. */
    static List<String> describe(PartlySigned signed, LedgerWords words) {
        TransactionBody body = signed.body();
        List<String> lines = effect(body, words);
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
