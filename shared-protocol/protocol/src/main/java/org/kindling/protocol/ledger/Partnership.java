package org.kindling.protocol.ledger;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.crypto.Hash;

/**
 * The terms on which two ledgers pay each other's accounts. Both open the same terms, so both have the same {@link
 * Pledge}, and each knows where the other stores it.
 *
 * @param first the fingerprint of the parent, or else the lesser one
 * @param limit the most that one ledger can owe the other; for a child all its units, which only the parent can owe
 * @param noticeMillis for how long evidence is awaited after the end
 * @param silenceMillis after which any member of the parent can end it; 0 between partners
 * @param serial random; it tells equal terms apart
 */
public record Partnership(Hash first, Hash second, Amount limit, long noticeMillis, long silenceMillis, long serial) {

    /** The usual notice: 14 days. */
    public static final long NOTICE_MILLIS = 14 * 86_400_000L;

    /** The usual silence of a child: 30 days. */
    public static final long SILENCE_MILLIS = 30 * 86_400_000L;

    /** After so long, what the accounts of a child have not claimed goes to the parent's treasury: 400 days. */
    public static final long CLAIM_MILLIS = 400 * 86_400_000L;

    /** So many free claims a day may move no units. */
    public static final int IDLE_CLAIMS_MAX = 64;

    /** What a ledger is in a partnership. The code of each is its position, counted from 1. */
    public enum Role {
        PARTNER,
        PARENT,
        CHILD;

        private static final List<Role> ALL = List.of(values());

        public static Role of(long code) {
            Check.argument(code >= 1 && code <= ALL.size(), "no role has the code %s", code);
            return ALL.get((int) code - 1);
        }

        public int code() {
            return ALL.indexOf(this) + 1;
        }
    }

    /** The code of each is its position. */
    public enum Stage {
        UNKNOWN,
        /** The other ledger is not known to have opened it. */
        WAITING,
        OPEN,
        /** Nothing more is sent. A partner or a child receives nothing more, and a child is frozen. */
        ENDING,
        /** It is known, or too late to learn, what has arrived at the other ledger. */
        DECIDED,
        /** The pledge is empty. */
        ENDED;

        private static final List<Stage> ALL = List.of(values());

        public boolean isBefore(Stage other) {
            return compareTo(other) < 0;
        }
    }

    /**
     * The entry that the other ledger reads.
     *
     * @param received the running total of all payments that have arrived
     */
    public record Status(Stage stage, long received) {
        public Status {
            Pledge.requireTotal(received);
        }

        public static Status of(long stored) {
            int code = (int) (stored & 7);
            Check.argument(code < Stage.ALL.size(), "no stage has the code %s", code);
            return new Status(Stage.ALL.get(code), stored >>> 3);
        }

        public long stored() {
            return received << 3 | Stage.ALL.indexOf(stage);
        }

        public boolean hasEnded() {
            return !stage.isBefore(Stage.ENDING);
        }
    }

    /**
     * The validators of the other ledger.
     *
     * @param validators a hash of its network, its rules and its electorate
     * @param slot of a final checkpoint of theirs
     */
    public record Anchor(Hash validators, Slot slot) {}

    public Partnership {
        Check.argument(!limit.isZero(), "a limit of zero units");
        Check.argument(!first.equals(second), "a ledger cannot be its own partner");
        Check.argument(silenceMillis > 0 || first.compareTo(second) < 0, "the fingerprints are not ascending");
        Check.argument(silenceMillis >= 0 && silenceMillis <= CLAIM_MILLIS, "a silence lasts at most 400 days");
        Pledge.requireTotal(limit.units());
        Pledge.requireNotice(noticeMillis);
        ExactNumber.require(serial, "serial");
    }

    /** The terms of two partners, whose fingerprints may be in any order. */
    public static Partnership between(Hash one, Hash other, Amount limit, long noticeMillis, long serial) {
        boolean isAscending = one.compareTo(other) < 0;
        return new Partnership(isAscending ? one : other, isAscending ? other : one, limit, noticeMillis, 0, serial);
    }

    public static void requireName(String name) {
        Check.argument(
                name.matches("[a-z0-9][a-z0-9-]{0,31}"),
                "the name of another ledger has 1 to 32 small letters, digits and hyphens");
    }

    /** The role of the ledger with this fingerprint; empty if it is neither. */
    public Optional<Role> roleOf(Hash fingerprint) {
        if (!fingerprint.equals(first) && !fingerprint.equals(second)) {
            return Optional.empty();
        }
        return Optional.of(silenceMillis == 0 ? Role.PARTNER : fingerprint.equals(first) ? Role.PARENT : Role.CHILD);
    }

    public byte[] encoded() {
        return PledgeCodec.toSchema(this).toByteArray();
    }

    public Hash id() {
        return Pledge.Tag.PARTNERSHIP.of(encoded());
    }

    public Pledge pledge() {
        return new Pledge(id());
    }
}
