package org.kindling.protocol.proof;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.membership.MembershipRules;

/**
 * What a client must know of a network to verify proofs: its id, and its spec without the secret and the allocations.
 * Rationale: the id is the hash of the whole spec, so only members of a private network could check it.
 */
public record Charter(NetworkId network, NetworkSpec rules) {
    public static Charter of(NetworkSpec spec) {
        MembershipRules own = spec.membership();
        MembershipRules shown = new MembershipRules(
                own.access(), Bytes.wrap(new byte[own.secret().size()]), own.adminsNeeded(), own.admins());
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
                        spec.firstRules(),
                        Optional.empty(),
                        spec.unit()));
    }

    /** Names the network and its founders; it is no secret. */
    public Hash fingerprint() {
        return Hash.tagged(Domain.FINGERPRINT, ProofCodec.toSchema(this).toByteArray());
    }
}
