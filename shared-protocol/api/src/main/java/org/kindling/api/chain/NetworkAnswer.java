package org.kindling.api.chain;

import java.time.Instant;
import java.util.Optional;
import org.kindling.api.member.AccessRules;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.RuleSet;

/**
 * The rules of the network.
 *
 * @param branch the id of the rules, which transactions name
 * @param blockIntervalMillis absent from earlier peers
 * @param membership absent from earlier peers, whose networks are open
 * @param rulesVersion the version of the rules at the head; absent from earlier peers, which know only 1
 * @param forkOf absent unless the network is a fork
 * @param unconfirmedTime the time of the peer, only while its validator waits for a witness of it
 * @param epoch begins the attempts of submissions to this listener; absent from earlier peers
 */
public record NetworkAnswer(
        NetworkId id,
        String name,
        String addressPrefix,
        long branch,
        long blockReward,
        long feePerKibMin,
        Optional<Long> blockIntervalMillis,
        Instant genesisTime,
        long genesisSupply,
        Optional<AccessRules> membership,
        Optional<Integer> rulesVersion,
        Optional<Fork> forkOf,
        Optional<Unit> unit,
        Optional<Hash> fingerprint,
        Optional<Instant> unconfirmedTime,
        Optional<String> epoch) {
    /** Without an unconfirmed time and an epoch. */
    public NetworkAnswer(
            NetworkId id,
            String name,
            String addressPrefix,
            long branch,
            long blockReward,
            long feePerKibMin,
            Optional<Long> blockIntervalMillis,
            Instant genesisTime,
            long genesisSupply,
            Optional<AccessRules> membership,
            Optional<Integer> rulesVersion,
            Optional<Fork> forkOf,
            Optional<Unit> unit,
            Optional<Hash> fingerprint) {
        this(
                id,
                name,
                addressPrefix,
                branch,
                blockReward,
                feePerKibMin,
                blockIntervalMillis,
                genesisTime,
                genesisSupply,
                membership,
                rulesVersion,
                forkOf,
                unit,
                fingerprint,
                Optional.empty(),
                Optional.empty());
    }

    /** Without an epoch. */
    public NetworkAnswer(
            NetworkId id,
            String name,
            String addressPrefix,
            long branch,
            long blockReward,
            long feePerKibMin,
            Optional<Long> blockIntervalMillis,
            Instant genesisTime,
            long genesisSupply,
            Optional<AccessRules> membership,
            Optional<Integer> rulesVersion,
            Optional<Fork> forkOf,
            Optional<Unit> unit,
            Optional<Hash> fingerprint,
            Optional<Instant> unconfirmedTime) {
        this(
                id,
                name,
                addressPrefix,
                branch,
                blockReward,
                feePerKibMin,
                blockIntervalMillis,
                genesisTime,
                genesisSupply,
                membership,
                rulesVersion,
                forkOf,
                unit,
                fingerprint,
                unconfirmedTime,
                Optional.empty());
    }

    /**
     * The final block of another network, whose balances and members this one inherits.
     *
     * @param partsMissing how many of the transactions that bring them are in no block yet
     */
    public record Fork(NetworkId network, long height, Hash block, long partsMissing) {}

    /**
     * Whether keys can change, transactions expire by time, and payments contain their references.
     *
     * @deprecated ask for the feature: {@link #canChangeKeys}, {@link #expiresByTime} or {@link #hasReferences}
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public boolean hasSecondRules() {
        return canChangeKeys();
    }

    /** Whether an account can change its signers. */
    public boolean canChangeKeys() {
        return Feature.KEY_CHANGES.isIn(versionOfRules());
    }

    /** Whether the expiry of a transaction can be a time. */
    public boolean expiresByTime() {
        return Feature.EXPIRY_BY_TIME.isIn(versionOfRules());
    }

    /** Whether a payment can contain its reference. */
    public boolean hasReferences() {
        return Feature.REFERENCES.isIn(versionOfRules());
    }

    /** The version of the rules in use; a peer of an earlier release names none, and has version 1. */
    public int versionOfRules() {
        return rulesVersion.orElse(RuleSet.FIRST.version());
    }

    /** How people write amounts; a peer of an earlier release names no unit. */
    public Unit amounts() {
        return unit.orElse(Unit.PLAIN);
    }
}
