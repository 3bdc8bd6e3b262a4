package org.kindling.protocol.ledger;

import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

/**
 * A one-way payment channel: units that a payer reserves for one payee, and hands over with {@link Cheque}s.
 *
 * <p>It names no network, so that its cheques stay valid in a fork.
 *
 * @param payer the first key of the account that reserves, and gets the rest back
 * @param signer signs the cheques, whatever becomes of the payer's keys
 * @param untilMillis from when on the payer can give notice, Unix time
 * @param noticeMillis for how long the payee can still settle after that
 * @param serial random; it tells equal tabs apart, also in different networks
 */
public record Tab(
        PublicKey payer,
        Address payee,
        PublicKey signer,
        Amount amount,
        long untilMillis,
        long noticeMillis,
        long serial) {

    /** The usual notice, and the least that a till accepts by default: 7 days. */
    public static final long NOTICE_MILLIS = 7 * 86_400_000L;

    /** So many claims need no sender; further ones are transactions of the payee. */
    public static final int FREE_CLAIMS_MAX = 256;

    /** What the state stores of a tab. */
    public record Status(Stage stage, long paid) {
        public static Status of(long stored) {
            int code = (int) (stored & 7);
            return new Status(code == 0 ? Stage.UNKNOWN : code == 1 ? Stage.OPEN : Stage.CLOSED, stored >>> 3);
        }

        public long stored() {
            return paid << 3
                    | switch (stage) {
                        case UNKNOWN -> 0;
                        case OPEN -> 1;
                        case CLOSED -> 2;
                    };
        }
    }

    public enum Stage {
        UNKNOWN,
        OPEN,
        CLOSED
    }

    public Tab {
        Check.argument(!amount.isZero(), "a tab of zero units");
        Check.argument(!Address.of(payer).equals(payee), "a tab is for another account than the payer's");
        Pledge.requireTotal(amount.units());
        Pledge.requireNotice(noticeMillis);
        ExactNumber.require(untilMillis, "end");
        ExactNumber.require(serial, "serial");
    }

    /**
     * Decodes a tab.
     *
     * @throws MalformedException if the bytes are not exactly one tab
     */
    public static Tab decode(byte[] bytes) throws MalformedException {
        return PledgeCodec.TAB.decode(bytes);
    }

    public byte[] encoded() {
        return PledgeCodec.toSchema(this).toByteArray();
    }

    public Hash id() {
        return Pledge.Tag.TAB.of(encoded());
    }

    public Pledge pledge() {
        return new Pledge(id());
    }
}
