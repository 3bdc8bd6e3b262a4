package org.kindling.cli.partner;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.Printer;
import org.kindling.cli.wallet.send.SignatureRequest;
import org.kindling.protocol.ledger.PartlySigned;
import picocli.CommandLine.Option;

/** {@code --save}, for a treasury with several signers. */
final class SaveOption implements IgnoredOption.Source {
    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Where several keys must sign: new file for the next signer (default: standard output).")
    private @Nullable Path out;

    private boolean isPassedOn;

    void passOn(PartlySigned begun, Printer printer) {
        isPassedOn = true;
        SignatureRequest.passOn(begun, out, printer);
    }

    @Override
    public Optional<IgnoredOption> ignored() {
        return isPassedOn ? Optional.empty() : Optional.of(new IgnoredOption("--save", "no other key must sign"));
    }
}
