package org.kindling.cli.wallet.file;

import java.nio.file.Path;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.support.Printer;
import org.kindling.client.wallet.WalletFile;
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
    @Parameters(paramLabel = "FILE")
    private Path file;

    @Option(
            names = "--prefix",
            defaultValue = LedgerArguments.PREFIX,
            paramLabel = "PREFIX",
            description = "Address prefix of the network (default: ${DEFAULT-VALUE}).")
    private String prefix;

    @Mixin
    private Printer printer;

    /** The output of {@code --json}. */
    record Result(String address) {}

    @Override
    public void run() {
        String address = LedgerArguments.address(WalletFile.publicKey(file), prefix);
        printer.result(new Result(address), address);
    }
}
