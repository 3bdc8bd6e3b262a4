package org.kindling.protocol.proof;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.membership.MembershipRules;

/**
 * What a client must know of a network to verify proofs: its id, and its spec without the secret and the allocations.
 * Rationale: the id is the hash of the whole spec, so only members of a private network could check it.
 *
 * <p>It names at most version 2 of the rules; the state has the present one. Rationale: Java clients of e06d6fb refuse
 * a later version, although its proofs are the same.
 */
public record Charter(NetworkId network, NetworkSpec rules) {
    public static Charter of(NetworkSpec spec) {
        MembershipRules own = spec.membership();
        MembershipRules shown = new MembershipRules(
                own.access(), Bytes.wrap(new byte[own.secret().size()]), own.adminsNeeded(), own.admins());
        RuleSet first = spec.firstRules();
        return new Charter(
                spec.id(),
                new NetworkSpec(
                        spec.name(),
                        spec.genesisTimeMillis(),
                        spec.addressPrefix(),
                        spec.rulesId(),
                        spec.rules(),
                        spec.blockReward(),
                        spec.feePerKibMin(),
                        List.of(),
                        spec.voting(),
                        shown,
                        new RuleSet(
                                Math.min(first.version(), RuleSet.SECOND_VERSION),
                                first.idleMillis(),
                                first.quotaBytes()),
                        Optional.empty(),
                        spec.unit()));
    }

    /** Names the network and its founders; it is no secret. */
    public Hash fingerprint() {
        return Hash.tagged(Domain.FINGERPRINT, ProofCodec.toSchema(this).toByteArray());
    }
}
