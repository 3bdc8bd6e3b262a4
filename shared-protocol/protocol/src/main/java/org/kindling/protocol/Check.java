package org.kindling.protocol;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Argument checks and invariants. Both stay enabled in production.
 *
 * <p>Rationale: a wrong ledger costs more than a comparison.
 */
public final class Check {
    private Check() {}

    /**
     * Checks an argument, usually in a record's constructor.
     *
     * <p>Decoders of untrusted bytes catch the exception and turn it into a {@link Fault}.
     *
     * @throws IllegalArgumentException if {@code holds} is false
     */
    public static void argument(boolean holds, String format, @Nullable Object... args) {
        if (!holds) {
            throw new IllegalArgumentException(String.format(Locale.ROOT, format, args));
        }
    }

    /**
     * As {@link #argument(boolean, String, Object...)}, for a message with two numbers.
     *
     * <p>Rationale: values are created by the million, and this call creates no array and no boxed numbers.
     */
    public static void argument(boolean holds, String format, long first, long second) {
        if (!holds) {
            throw new IllegalArgumentException(String.format(Locale.ROOT, format, first, second));
        }
    }

    /**
     * Checks an assumption about this program's own code; never used on untrusted input.
     *
     * @throws InvariantBroken if {@code holds} is false
     */
    public static void invariant(boolean holds, String format, @Nullable Object... args) {
        if (!holds) {
            throw new InvariantBroken(String.format(Locale.ROOT, format, args));
        }
    }
}
