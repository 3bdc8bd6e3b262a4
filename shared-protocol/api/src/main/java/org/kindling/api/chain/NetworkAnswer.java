package org.kindling.api.chain;

import java.time.Instant;
import java.util.Optional;
import org.kindling.api.member.AccessRules;
import org.kindling.protocol.identity.NetworkId;

/**
 * The rules of the network.
 *
 * @param branch the id of the rules, which transactions name
 * @param blockIntervalMillis absent from earlier peers
 * @param membership absent from earlier peers, whose networks are open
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
        Optional<AccessRules> membership) {}
