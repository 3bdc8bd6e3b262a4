package org.kindling.protocol.ledger;

import java.util.stream.Stream;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;

/**
 * An account without a key that pays against evidence of a higher running total: a {@link Tab}, or one side of a {@link
 * Partnership}. Evidence that is lost, repeated or reordered therefore does no harm.
 *
 * <p>Its units are the balance of its address, so supply, histories and forks treat them as any others. Entries of the
 * state say how many it holds; what is paid to the address in another way is lost.
 */
public record Pledge(Hash id) {
    /** The largest running total. Rationale: it shares an entry of the state with a stage. */
    public static final long TOTAL_MAX = Amount.MAX_UNITS >>> 3;

    /** The longest notice: 90 days. */
    public static final long NOTICE_MILLIS_MAX = 90 * 86_400_000L;

    /** What is hashed under {@link Domain#PLEDGE}; the entries of the state have codes from 16 on. */
    public enum Tag {
        TAB(0),
        PARTNERSHIP(1),
        CHEQUE(2),
        VALIDATORS(3),
        OUTBOX(4),
        EXIT(5),
        NAME(6),
        INTRODUCTION(7),
        CHECKED_ACCOUNT(9),
        JOURNAL(10),
        CHILD_KEY(253),
        ADDRESS(254),
        COLLECTOR(255);

        private final byte code;

        Tag(int code) {
            this.code = (byte) code;
        }

        /** The hash of this tag and the parts. */
        public Hash of(byte[]... parts) {
            return Hash.tagged(
                    Domain.PLEDGE,
                    Stream.concat(Stream.of(new byte[] {code}), Stream.of(parts))
                            .toArray(byte[][]::new));
        }
    }

    /** Where its units are. */
    public Address address() {
        return new Address(Tag.ADDRESS.of(id.toArray()).bytes().slice(0, Address.SIZE));
    }

    /** The sender of its free claims, as {@link Request#collector} is for an order. */
    public KeyPair collector() {
        return KeyPair.fromSeed(Tag.COLLECTOR.of(id.toArray()).bytes());
    }

    static void requireTotal(long total) {
        Check.argument(total >= 0 && total <= TOTAL_MAX, "a running total is at most %s, not %s", TOTAL_MAX, total);
    }

    static void requireNotice(long millis) {
        Check.argument(millis >= 1_000 && millis <= NOTICE_MILLIS_MAX, "a notice lasts from a second to 90 days");
    }
}
