package org.kindling.cli.wallet.send;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.Printer;
import org.kindling.client.PeerClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.PartlySigned;
import picocli.CommandLine.Option;

/** {@code --account}, and the start of a transaction that several keys must sign. */
final class AccountOption implements IgnoredOption.Source {
    @Option(
            names = "--account",
            paramLabel = AccountArgument.LABEL,
            description = "Account that has made this wallet one of its signers, " + AccountArgument.FORMS
                    + " (default: the wallet's own).")
    private @Nullable String account;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Where several keys must sign: new file for the next signer (default: standard output).")
    private @Nullable Path out;

    private @Nullable Address resolved;
    private boolean isPassedOn;

    /** A name is resolved once. */
    Wallet wallet(KeyPair key, PeerClient peer, NetworkAnswer network) {
        if (account == null) {
            return Wallet.of(key);
        }
        if (resolved == null) {
            resolved = LedgerWords.of(peer, network).accounts().address(account);
        }
        return Wallet.of(key).signingFor(resolved);
    }

    @Override
    public Optional<IgnoredOption> ignored() {
        return isPassedOn
                ? Optional.empty()
                : Optional.of(new IgnoredOption(
                        "--save",
                        "no other key must sign: the transaction was submitted. 'kindling wallet sign' only saves"));
    }

    /** Writes or prints a transaction for its next signer. */
    void passOn(PartlySigned signed, Printer printer) {
        isPassedOn = true;
        SignatureRequest.passOn(signed, out, printer);
    }
}
