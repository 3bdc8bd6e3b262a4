package org.kindling.cli.transaction;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The wallet that signs, as the first parameter of a command. */
public final class WalletParameter {
    @Parameters(index = "0", paramLabel = "WALLET", description = "Wallet that signs, or the data directory of a peer.")
    private Path file;

    @Mixin
    private PassphraseOption passphrase;

    private @Nullable KeyPair key;

    public Path file() {
        return file;
    }

    /** Asks for a passphrase at most once. */
    public KeyPair key() {
        if (key == null) {
            key = passphrase.readAny(file);
        }
        return key;
    }

    /** The key in this or another file, with the same {@code --passphrase-file}. */
    public KeyPair read(Path other) {
        return other.equals(file) ? key() : passphrase.readAny(other);
    }

    public Actor ofTreasury(Club club) {
        return Actor.ofTreasury(club, file, key());
    }

    /** Empty unless the wallet signs for this account. */
    public Optional<Actor> actingFor(Club club, String address) {
        PublicKey own = key().publicKey();
        return club.firstKey(address)
                .or(() -> Optional.of(own).filter(any -> club.address(own).equals(address)))
                .filter(account -> club.signers(account).keys().contains(own))
                .map(account -> Actor.of(club, file, key(), account));
    }
}
