package org.kindling.protocol.ledger;

import java.time.Instant;
import java.util.Optional;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.membership.Grant;

/**
 * The end of the validity of a transaction or an invitation: a height or a time.
 *
 * <p>Both are encoded in one number, which {@link TransactionBody#expiry} and {@link Grant.Content#last} hold as a
 * {@link Height}. From {@link TransactionBody#TIME_MIN} on it is a time. The text of an expiry follows the word "at".
 */
public sealed interface Expiry {
    /** Valid up to the block at this height. */
    record AtHeight(Height last) implements Expiry {
        public AtHeight {
            if (last.value() >= TransactionBody.TIME_MIN) {
                throw new IllegalArgumentException("an expiry of " + last + " is a time");
            }
        }

        @Override
        public long encoded() {
            return last.value();
        }

        @Override
        public Optional<Instant> time() {
            return Optional.empty();
        }

        @Override
        public boolean isPast(Height height, long clockMillis) {
            return height.isAbove(last);
        }

        @Override
        public String toString() {
            return "height " + last;
        }
    }

    /** Valid while the clock of the ledger shows at most this Unix time. Version 1 of the rules has no clock. */
    record AtTime(long lastMillis) implements Expiry {
        public AtTime {
            ExactNumber.require(lastMillis, "expiry");
            if (lastMillis < TransactionBody.TIME_MIN) {
                throw new IllegalArgumentException("an expiry of " + lastMillis + " is a height");
            }
        }

        @Override
        public long encoded() {
            return lastMillis;
        }

        @Override
        public Optional<Instant> time() {
            return Optional.of(Instant.ofEpochMilli(lastMillis));
        }

        /** Version 1 reads every expiry as a height, and no later one has taken that back. */
        @Override
        public boolean isPast(Height height, long clockMillis) {
            return height.value() > lastMillis || clockMillis > lastMillis;
        }

        @Override
        public String toString() {
            return Instant.ofEpochMilli(lastMillis).toString();
        }
    }

    /** The meaning of a number in an encoding or in an answer of the API. */
    static Expiry of(long encoded) {
        return encoded < TransactionBody.TIME_MIN ? new AtHeight(Height.of(encoded)) : new AtTime(encoded);
    }

    /** The number in encodings and in the API. */
    long encoded();

    /** Empty for a height. */
    Optional<Instant> time();

    /**
     * Whether a block at this height is too late.
     *
     * @param clockMillis the clock of the ledger in that block
     */
    boolean isPast(Height height, long clockMillis);
}
