package org.kindling.cli.member.invitation;

import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.kindling.api.file.FileSizes;
import org.kindling.cli.support.Count;
import org.kindling.protocol.ledger.Amount;

/**
 * What one person gets who takes all places of an invitation, each with another key.
 *
 * @param creditEach the default credit limit, in units
 * @param bytesADayMax what these keys may write without a fee; empty if the network has no quota
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record Exposure(long creditEach, long creditMax, Optional<Long> bytesADayMax) {
    /** @param quotaBytes 0 for none */
    public static Exposure of(long places, long creditEach, long quotaBytes) {
        return new Exposure(
                creditEach,
                credit(places, creditEach),
                Optional.of(places * quotaBytes).filter(any -> quotaBytes > 0));
    }

    /** The ledger never lends more than the largest amount. */
    private static long credit(long places, long creditEach) {
        return creditEach > Amount.MAX_UNITS / Math.max(1, places) ? Amount.MAX_UNITS : places * creditEach;
    }

    public List<String> lines(LongFunction<String> amount) {
        return List.of(
                "one person with many keys can take at most " + amount.apply(creditMax) + " with this link",
                "these keys can also write "
                        + bytesADayMax
                                .map(bytes -> FileSizes.words(bytes) + " a day")
                                .orElse("any amount") + " without a fee, and fill each peer's --file-quota");
    }

    /** For the open places of invitations under this default limit; empty if they get nothing. */
    public static Optional<String> ofOpen(long places, String which, long creditEach, LongFunction<String> amount) {
        return Optional.of(credit(places, creditEach))
                .filter(units -> units > 0)
                .map(units -> "earlier invitations still admit " + Count.of(places, "member") + ", who can take "
                        + amount.apply(units) + ": " + which + "; see 'kindling invite list'");
    }
}
