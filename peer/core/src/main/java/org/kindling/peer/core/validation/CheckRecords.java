package org.kindling.peer.core.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.ComputationResult;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.PeerRecord;

/**
 * Checks a batch of peer records; yields {@link RecordsChecked}.
 *
 * @param nowMillis arrival of the batch, Unix time; reference for expiry
 */
public record CheckRecords(List<PeerRecord> records, NetworkId network, long nowMillis) implements Computation {
    public CheckRecords {
        records = List.copyOf(records);
    }

    @Override
    public ComputationResult run(SignatureRule rule) {
        List<VerifiedRecord> verified = new ArrayList<>();
        List<RecordsChecked.Refusal> refused = new ArrayList<>();
        for (PeerRecord record : records) {
            fault(record, rule)
                    .ifPresentOrElse(
                            fault -> refused.add(new RecordsChecked.Refusal(record, fault)),
                            () -> verified.add(new VerifiedRecord(record)));
        }
        return new RecordsChecked(verified, refused);
    }

    /** Cheap checks first, the signature last. */
    private Optional<Fault> fault(PeerRecord record, SignatureRule rule) {
        if (!record.network().equals(network)) {
            return Optional.of(Fault.RECORD_OF_ANOTHER_NETWORK);
        }
        if (record.isExpiredAt(nowMillis)) {
            return Optional.of(Fault.RECORD_EXPIRED);
        }
        if (record.expiryMillis() - nowMillis > PeerRecord.LIFETIME_MILLIS_MAX) {
            return Optional.of(Fault.RECORD_TOO_LONG_LIVED);
        }
        return record.isTrulySigned(rule) ? Optional.empty() : Optional.of(Fault.RECORD_FORGED);
    }

    @Override
    public Object memoKey() {
        return this;
    }

    /** Result of a batch of peer records, each list in the order of the batch. */
    public record RecordsChecked(List<VerifiedRecord> verified, List<Refusal> refused) implements ComputationResult {
        /** A rejected record with its fault. */
        public record Refusal(PeerRecord record, Fault fault) {}

        public RecordsChecked {
            verified = List.copyOf(verified);
            refused = List.copyOf(refused);
        }
    }
}
