package org.kindling.cli.support;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.peer.core.chain.entry.StoredBooks;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Signers;

/** The keys of an account, in words. */
public final class KeysText {
    private static final Duration TREASURY_RECOVERY = Duration.ofMillis(StoredBooks.TREASURY_RECOVERY_MILLIS);

    private KeysText() {}

    /** Such as "2 of the keys 1f0c…, 77ab… and 9e21…", with whole keys. */
    public static String of(Signers signers) {
        String keys = signers.keys().stream().map(PublicKey::hex).collect(Collectors.joining(", "));
        return signers.keys().size() == 1 ? "the key " + keys : signers.needed() + " of the keys " + keys;
    }

    /** One line for each fact, with a label of nine columns. */
    public static List<String> lines(AccountKeys keys) {
        List<String> lines = new ArrayList<>();
        lines.add("needed   " + keys.signers().needed() + " of "
                + keys.signers().keys().size());
        keys.signers()
                .keys()
                .forEach(key -> lines.add("key      "
                        + (keys.signers().equals(Signers.KEPT) ? "none; the treasury keeps this account" : key.hex())));
        lines.add(recovery(keys.recoveryMillis()));
        return lines;
    }

    /** Of a change of keys. A treasury can be recovered also if its signers choose no delay. */
    public static List<String> lines(AccountKeys keys, boolean isTreasury) {
        return lines(
                isTreasury && keys.recoveryMillis() == 0
                        ? new AccountKeys(keys.signers(), TREASURY_RECOVERY.toMillis())
                        : keys);
    }

    /** The line about the delay of a recovery; 0 for none. */
    public static String recovery(long millis) {
        return "recovery "
                + (millis == 0
                        ? "off"
                        : "by the administrators, after " + Durations.approximate(Duration.ofMillis(millis)));
    }

    /** What the owner of this account must know, if a recovery runs. */
    public static Optional<String> warning(AccountAnswer account) {
        return account.keys()
                .flatMap(AccountAnswer.Keys::recovery)
                .map(recovery -> "warning: administrators have started a recovery; from "
                        + recovery.due().truncatedTo(ChronoUnit.SECONDS)
                        + " on, at the earliest, this account belongs to "
                        + of(new Signers(recovery.needed(), recovery.signers()))
                        + ". If that is not wanted: kindling wallet object WALLET --account " + account.address());
    }
}
