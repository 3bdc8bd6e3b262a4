package org.kindling.cli.wallet.file;

import java.nio.file.Path;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.crypto.PublicKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling wallet address}. */
@Command(
        name = "address",
        description = "Print the address of a wallet.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling wallet address alice.wallet")
public final class WalletAddressCommand implements Runnable {
    @Parameters(paramLabel = "FILE|DIR", description = "Wallet file, or the data directory of a peer.")
    private Path file;

    @Option(
            names = "--prefix",
            defaultValue = LedgerArguments.PREFIX,
            paramLabel = "PREFIX",
            description = "Address prefix of the network (default: ${DEFAULT-VALUE}).")
    private String prefix;

    @Option(names = "--key", description = "Print the public key instead, with which others make this wallet a signer.")
    private boolean isKeyWanted;

    @Mixin
    private Printer printer;

    /** The output of {@code --json}. */
    record Result(String address, PublicKey key) {}

    @Override
    public void run() {
        PublicKey key = LedgerArguments.publicKey(file);
        String address = LedgerArguments.address(key, prefix);
        printer.result(new Result(address, key), isKeyWanted ? key.hex() : address);
    }
}
