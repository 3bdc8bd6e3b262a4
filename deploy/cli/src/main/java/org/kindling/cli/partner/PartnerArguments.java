package org.kindling.cli.partner;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Partnership;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code NAME WALLET}, for the commands that sign an act of a partnership. */
final class PartnerArguments {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the other ledger, as in Ben@rowing.")
    private String name;

    @Parameters(index = "1", paramLabel = "WALLET", description = "Wallet that signs, or the data directory of a peer.")
    private Path wallet;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private Dispatch dispatch;

    private @Nullable KeyPair key;

    String name() {
        return name;
    }

    /** For a ledger that gets its name now. */
    String newName() {
        try {
            Partnership.requireName(name);
            return name;
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "NAME is '" + name + "'; " + e.getMessage(), e);
        }
    }

    Dispatch dispatch() {
        return dispatch;
    }

    Printer printer() {
        return dispatch.printer();
    }

    /** Asks for a passphrase at most once. */
    private KeyPair key() {
        if (key == null) {
            key = passphrase.readAny(wallet);
        }
        return key;
    }

    /** Fails unless the wallet signs for the treasury. */
    Actor treasury(Club club) {
        return Actor.ofTreasury(club, wallet, key());
    }

    /** The key by itself, for what its role allows. */
    Actor member() {
        return Actor.ofKey(wallet, key());
    }
}
