package org.kindling.protocol.ledger;

import java.util.Arrays;

/** What a network decides with a {@link Payload.Configure}. */
public enum Setting {
    /** Makes an account the treasury, once. Its key must agree, and the value is 1. */
    TREASURY(1, 1, 1),
    /** How many units a member may owe; without a member, the default. */
    CREDIT_LIMIT(2, 0, Setting.DEBTS_MAX),
    /** 1 if a member's phone reads only its own account. */
    PRIVATE_DEBTS(3, 0, 1),
    /** For how many milliseconds nothing must have become final before validators can be excluded; up to 30 days. */
    STALL(4, 0, 30 * 86_400_000L),
    /** The most bytes of transactions in a block. */
    BLOCK_SIZE(5, 2L * Transaction.BYTES_MAX, Block.BYTES_MAX),
    /** For how many milliseconds the treasury can reverse a booking that it makes from now on; up to 400 days. */
    REVERSAL_PERIOD(2, 0, 400 * 86_400_000L);

    /** The most that all members together can owe. Rationale: with what they borrow, balances still fit. */
    public static final long DEBTS_MAX = Amount.MAX_UNITS / 4;

    private final int code;
    private final long least;
    private final long most;

    Setting(int code, long least, long most) {
        this.code = code;
        this.least = least;
        this.most = most;
    }

    /** The period of reversals shares the code of the limit. */
    static Setting of(int code) {
        return Arrays.stream(values())
                .filter(setting -> setting.code == code)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no setting has the code " + code));
    }

    int code() {
        return code;
    }

    /** The smallest value. */
    public long least() {
        return least;
    }

    /** The largest value. */
    public long most() {
        return most;
    }
}
