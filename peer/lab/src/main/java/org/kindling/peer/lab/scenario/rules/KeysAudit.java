package org.kindling.peer.lab.scenario.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.KeyRecovery;

/**
 * The signers that each account has named, as an auditor sees them in the blocks.
 *
 * <p>An auditor does not follow finality, so from version 3 on it knows only the earliest end of a recovery. From then
 * on it asks whether the recovery has ended.
 */
final class KeysAudit {
    private static final int LATE_CHECKPOINTS = 4;
    private static final int AWAKE_CHECKPOINTS = 120;

    private final long checkpointMillis;
    private final Map<PublicKey, Signers> named = new TreeMap<>();
    private final Map<PublicKey, Long> delays = new HashMap<>();
    private final Map<PublicKey, Period> periods = new HashMap<>();

    /** @param wakes whether the network must be awake before its end */
    private record Period(Signers next, long leftMillis, boolean wakes) {}

    KeysAudit(Voting voting) {
        this.checkpointMillis = voting.checkpointSlots() * voting.slotMillis();
    }

    /** Lets the time between two blocks pass; the first one has these rules. */
    void pass(long millis, RuleSet rules, Predicate<PublicKey> isRecovered) {
        boolean pauses = Feature.PAUSES.isIn(rules);
        new TreeMap<>(periods).forEach((account, period) -> {
            long awake = period.wakes() ? AWAKE_CHECKPOINTS * checkpointMillis : 0;
            long rest = Math.max(0, Math.min(rules.idleMillis(), period.leftMillis() - awake));
            long counted = pauses ? Math.min(millis, rest + LATE_CHECKPOINTS * checkpointMillis) : millis;
            if (counted >= period.leftMillis() && (!pauses || isRecovered.test(account))) {
                set(account, new AccountKeys(period.next(), delayOf(account)));
            } else {
                periods.put(account, new Period(period.next(), period.leftMillis() - counted, period.wakes()));
            }
        });
    }

    Signers named(PublicKey account) {
        return named.getOrDefault(account, Signers.of(account));
    }

    void set(PublicKey account, AccountKeys keys) {
        named.put(account, keys.signers());
        delays.put(account, keys.recoveryMillis());
        periods.remove(account);
    }

    /** The delay that the owner has chosen; 0 for none. */
    long delayOf(PublicKey account) {
        return delays.getOrDefault(account, 0L);
    }

    void recover(KeyRecovery.Content content, long delayMillis, RuleSet rules) {
        named.put(content.account(), named(content.account()));
        periods.put(content.account(), new Period(content.signers(), delayMillis, Feature.PAUSES.isIn(rules)));
    }

    boolean isRecovering(PublicKey account) {
        return periods.containsKey(account);
    }

    /** Those that have changed their keys. */
    List<PublicKey> accounts() {
        return List.copyOf(named.keySet());
    }
}
