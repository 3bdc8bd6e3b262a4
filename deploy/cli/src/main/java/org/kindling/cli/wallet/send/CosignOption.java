package org.kindling.cli.wallet.send;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sender;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Recovery;
import picocli.CommandLine.Option;

/** {@code --save} for a transaction that all needed signers must sign, and that goes from one to the next as a text. */
public final class CosignOption implements IgnoredOption.Source {
    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Where several keys must sign: new file for the next signer (default: standard output).")
    private @Nullable Path file;

    private boolean isPassedOn;

    /** The output of {@code --json}. */
    private record Output(Hash id, String request, int missingSignatures, List<PublicKey> signedBy) {}

    @Override
    public Optional<IgnoredOption> ignored() {
        return isPassedOn
                ? Optional.empty()
                : Optional.of(new IgnoredOption(
                        "--save",
                        "nothing was left for another signer; it does not keep a transaction from being submitted"));
    }

    /** Whether the user expects a file for the next signer. */
    boolean isSaved() {
        return file != null;
    }

    /** Submits it if this wallet is enough; otherwise prints the result of the command, and returns false. */
    public boolean send(Actor actor, Payload payload, Club club, Dispatch dispatch) {
        if (actor.isShared()) {
            return sendSigned(actor, payload, club, dispatch);
        }
        dispatch.send(actor, payload, club);
        return true;
    }

    /** The same, always in the name of the signers, also where the first key could send the payload by itself. */
    public boolean sendSigned(Actor actor, Payload payload, Club club, Dispatch dispatch) {
        Sender sender = dispatch.sender(actor.file(), actor.wallet()).forSigners();
        if (passesOn(sender, payload, dispatch.printer())) {
            return false;
        }
        dispatch.add(sender.send(payload).id());
        return true;
    }

    /** If further keys must sign, makes the transaction for them the result of the command, and returns true. */
    boolean passesOn(Sender sender, Payload payload, Printer printer) {
        Optional<PartlySigned> begun = sender.begin(payload);
        begun.ifPresent(signed -> passOn(signed, printer));
        return begun.isPresent();
    }

    /** Writes the transaction to the file, or else prints it, and says what the next signer must do. */
    public void passOn(PartlySigned signed, Printer printer) {
        isPassedOn = true;
        String text = SignatureRequest.text(signed);
        if (file != null) {
            NewFile.write(file, (text + "\n").getBytes(StandardCharsets.US_ASCII), NewFile.PRIVATE);
        }
        String named = file == null ? "TEXT" : ShellWord.of(file);
        printer.message(
                signed.missing() == 0
                        ? "it has all signatures; submit it with: kindling wallet cosign WALLET " + named
                        : "nothing was sent yet: " + Count.of(signed.missing(), "more signer")
                                + " must run: kindling wallet cosign WALLET " + named
                                + "\nit is void if the account first sends another transaction with its nonce, "
                                + signed.body().nonce());
        if (file == null || printer.isJson()) {
            List<PublicKey> signers =
                    signed.approvals().stream().map(Recovery.Approval::operator).toList();
            printer.result(new Output(signed.body().id(), text, signed.missing(), signers), text);
        }
    }
}
