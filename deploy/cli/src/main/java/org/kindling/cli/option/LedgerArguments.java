package org.kindling.cli.option;

import java.nio.file.Path;
import java.util.Locale;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.wallet.NodeKey;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.NodeKeyFile;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;

/** Reads the arguments that name addresses, amounts, keys and transactions. */
public final class LedgerArguments {
    /** The address prefix of a network, unless its founder chooses another one. */
    public static final String PREFIX = StakeNetwork.PREFIX;

    private LedgerArguments() {}

    /** @param prefix the value of {@code --prefix} */
    public static String address(PublicKey key, String prefix) {
        try {
            return Address.of(key).text(prefix);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--prefix is '" + prefix + "': " + e.getMessage(), e);
        }
    }

    public static Address parse(String prefix, String text) {
        try {
            return Address.parse(prefix, text);
        } catch (MalformedException e) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "'" + text + "' is not an address of this network; addresses begin with " + prefix
                            + "1 and contain a checksum",
                    e);
        }
    }

    /** Whether the text is meant as an address, not as a file. QR codes contain addresses in upper case (BIP 173). */
    public static boolean isAddress(String prefix, String text) {
        return text.toLowerCase(Locale.ROOT).startsWith(prefix + "1");
    }

    public static Hash transactionId(String text) {
        if (!isHash(text)) {
            throw new CommandFailed(ExitCode.USAGE, "'" + text + "' is not a transaction id (64 hex digits)");
        }
        return Hash.fromHex(text.toLowerCase(Locale.ROOT));
    }

    public static boolean isHash(String text) {
        return text.matches("[0-9a-fA-F]{64}");
    }

    public static Amount amount(long units) {
        try {
            return Amount.of(units);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    /** Of a wallet, or of the node key in a data directory; needs no passphrase. */
    public static PublicKey publicKey(Path path) {
        return NodeKey.isMeant(path)
                ? new NodeKeyFile(NodeKey.file(path))
                        .publicKey()
                        .orElseThrow(() -> new CommandFailed(
                                ExitCode.FAILED, "'" + path + "' is no wallet, and no data directory with a node key"))
                : WalletFile.publicKey(path);
    }
}
