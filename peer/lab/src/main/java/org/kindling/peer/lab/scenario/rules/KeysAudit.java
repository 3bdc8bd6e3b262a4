package org.kindling.peer.lab.scenario.rules;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.KeyRecovery;

/**
 * Who can sign for each account, as an auditor sees it in the blocks.
 *
 * <p>An auditor does not follow finality, so under version 3 it knows only the earliest end of a recovery. From then on
 * it accepts the old and the new signers, until the new ones have signed.
 */
final class KeysAudit {
    private static final int LATE_CHECKPOINTS = 4;
    private static final int AWAKE_CHECKPOINTS = 120;

    private final long checkpointMillis;
    private final Map<PublicKey, Set<Signers>> possible = new HashMap<>();
    private final Map<PublicKey, Long> delays = new HashMap<>();
    private final Map<PublicKey, Period> periods = new HashMap<>();

    /** @param wakes whether the network must be awake before its end */
    private record Period(Signers next, long leftMillis, boolean wakes) {}

    KeysAudit(Voting voting) {
        this.checkpointMillis = voting.checkpointSlots() * voting.slotMillis();
    }

    /** Lets the time between two blocks pass; the first one has these rules. */
    void pass(long millis, RuleSet rules) {
        boolean pauses = Feature.PAUSES.isIn(rules);
        periods.replaceAll((account, period) -> {
            long awake = period.wakes() ? AWAKE_CHECKPOINTS * checkpointMillis : 0;
            long rest = Math.max(0, Math.min(rules.idleMillis(), period.leftMillis() - awake));
            long counted = pauses ? Math.min(millis, rest + LATE_CHECKPOINTS * checkpointMillis) : millis;
            if (period.leftMillis() > 0 && counted >= period.leftMillis()) {
                if (!pauses) {
                    signersOf(account).clear();
                }
                signersOf(account).add(period.next());
            }
            return new Period(period.next(), period.leftMillis() - counted, period.wakes());
        });
    }

    private Set<Signers> signersOf(PublicKey account) {
        return possible.computeIfAbsent(account, first -> new HashSet<>(Set.of(Signers.of(first))));
    }

    /** Whether these may sign now. */
    boolean use(PublicKey account, Signers signers) {
        Period period = periods.get(account);
        boolean isPossible = signersOf(account).contains(signers);
        if (isPossible
                && period != null
                && period.leftMillis() <= 0
                && period.next().equals(signers)) {
            signersOf(account).retainAll(Set.of(signers));
        }
        return isPossible;
    }

    /** The signers of an account among which this key is. */
    Optional<Signers> signersWith(PublicKey account, PublicKey key) {
        return signersOf(account).stream()
                .filter(signers -> signers.keys().contains(key))
                .findAny();
    }

    void set(PublicKey account, AccountKeys keys) {
        possible.put(account, new HashSet<>(Set.of(keys.signers())));
        delays.put(account, keys.recoveryMillis());
        periods.remove(account);
    }

    /** The delay that the owner has chosen; 0 for none. */
    long delayOf(PublicKey account) {
        return delays.getOrDefault(account, 0L);
    }

    void recover(KeyRecovery.Content content, long delayMillis, RuleSet rules) {
        periods.put(content.account(), new Period(content.signers(), delayMillis, Feature.PAUSES.isIn(rules)));
    }

    /** Whether a peer whose head is the last block that was read may show these signers. */
    boolean allows(PublicKey account, Signers shown) {
        return signersOf(account).contains(shown);
    }

    Set<PublicKey> accounts() {
        return Set.copyOf(possible.keySet());
    }
}
