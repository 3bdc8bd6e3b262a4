package org.kindling.protocol.internal;

import org.kindling.protocol.ledger.RuleSet;

/**
 * What a version of the rules can do, each with the first version that has it. Callers ask for a feature, so that only
 * this table knows the numbers. {@code vectors/state.txt} has a copy, with which JavaScript compares its own.
 */
public enum Feature {
    /** Payments, records, stakes, members, and the exclusion of validators by arbiters. */
    BASICS(1),
    /** The state has entries for the rules. */
    STORED_RULES(2),
    /** The state has a clock. */
    CLOCK(2),
    /** Transactions and invitations can expire at a time. */
    EXPIRY_BY_TIME(2),
    /** A payment can contain its reference. */
    REFERENCES(2),
    /** An account can change its signers, and administrators can recover it. */
    KEY_CHANGES(2),
    /** Administrators can rename a member. */
    RENAMING(2),
    /** Administrators can replace the secret of a private network. */
    SECRET_RENEWAL(2),
    /** An administrator can object to its removal. */
    NOTICE(2),
    /** One key can be validator and administrator. */
    DUAL_ROLE(2),
    /** An appointed validator counts from its first sign of life. */
    AWAITED_VALIDATORS(2),
    /** Administrators can exclude lost validators. */
    EXCLUSION_BY_ADMINISTRATORS(2),
    /** A network can rest while everything is final. */
    REST(2),
    /** A network can limit what members write without a fee. */
    QUOTA(2),
    /** A header has a digest of the state of finality, so that a new peer can start from a snapshot. */
    SNAPSHOTS(2),
    /** A network can inherit balances and members from another. */
    FORKS(2),
    /** A spec can name its unit. */
    UNITS(2),
    /** A treasury, credit, kinds of bookings, requests and standing orders. */
    BOOKS(3),
    /** A network can choose the length of a stall and the size of its blocks. */
    SETTINGS(3),
    /** Periods for objections pause while nothing can be written. */
    PAUSES(3),
    /** The key that alone signs for a member's account is barred with that member. */
    HOLDERS(3),
    /** The state lists the members with their names. */
    NAMES(3),
    /** Tabs, partner ledgers and child ledgers. */
    PLEDGES(3),

    /** Roles and signers' places end with a replaced key. */
    PRESENT_KEYS(4),
    /** Where the treasury needs several signatures, no single key can raise the club's debt or take the treasury. */
    GUARDED_TREASURY(4),
    /** A permission to debit ends with a stop, and with the keys that gave it. */
    MANDATES(4),
    /** A stop counts from the time at which it was given, also across an outage. */
    TIMELY_STOPS(4),
    /** A transaction that cannot be made fails for good, and frees those behind it. */
    FAILURES(4),
    /** The treasury can reverse its bookings, and close accounts. */
    REVERSALS(4),
    /** The signers of the treasury can keep a member's account. */
    KEPT_ACCOUNTS(4),
    /** In a private network, proofs hide the passwords of partnerships, and under private debts other amounts. */
    MASKS(4),
    /** A partner's bank transfer can be booked at any time. */
    BANK_TRANSFERS(4),
    /** A parent can repeat the signed payments of a child, and keep its balances. */
    CHECKED_CHILDREN(4),
    /** The state commits to the posts of each topic, and to their order. */
    TOPICS(4);

    private final int firstVersion;

    Feature(int firstVersion) {
        this.firstVersion = firstVersion;
    }

    public int firstVersion() {
        return firstVersion;
    }

    /** Whether this version of the rules has it. */
    public boolean isIn(long version) {
        return version >= firstVersion;
    }

    public boolean isIn(RuleSet rules) {
        return isIn(rules.version());
    }
}
