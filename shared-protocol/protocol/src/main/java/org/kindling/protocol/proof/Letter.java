package org.kindling.protocol.proof;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Slot;

/**
 * What a peer tells a peer of the other ledger of a partnership, as a request and as its answer. No part of it is
 * trusted: the receiver makes claims of it, which its ledger verifies.
 *
 * @param password that of the partnership
 * @param wish what the sender's ledger knows of the receiver's
 * @param evidence steps that end with the certificate of its header, and the paths of the status and of each batch.
 *     If a child answers a decided parent, only paths in the decided state, also those of the balances
 * @param batches the sender's outbox, from what the receiver is known to have on
 * @param balances in that answer: what the accounts of the child claim
 */
public record Letter(
        Pledge pledge,
        Hash password,
        Wish wish,
        Evidence evidence,
        List<Remittance.Batch> batches,
        List<PledgeAct.Balance> balances) {
    public static final int BALANCES_MAX = 4_096;

    public static final int BYTES_MAX = 8 << 20;

    /** With the status, their paths are one proof. */
    public static final int BATCHES_MAX = LedgerProof.ACCOUNTS_MAX - 1;

    /**
     * @param since the slot of the trust
     * @param electorate the root that is trusted
     * @param received the running total that has arrived
     * @param decided from a parent that pays its child's accounts: the root of that state
     * @param taken the number of transactions that have arrived from the receiver's journal
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public record Wish(Slot since, Hash electorate, long received, Optional<Hash> decided, long taken) {
        public Wish {
            ExactNumber.require(received, "total");
            ExactNumber.require(taken, "position");
        }

        /** Without a journal. */
        public Wish(Slot since, Hash electorate, long received, Optional<Hash> decided) {
            this(since, electorate, received, decided, 0);
        }

        public ProofRequest request() {
            return new ProofRequest(since, Optional.of(electorate), /* readsEvidence= */ true);
        }
    }

    public Letter {
        batches = List.copyOf(batches);
        balances = List.copyOf(balances);
        Check.argument(balances.size() <= BALANCES_MAX, "a letter has at most %s balances", BALANCES_MAX);
        Check.argument(batches.size() <= BATCHES_MAX, "a letter has at most %s batches", BATCHES_MAX);
    }

    /**
     * Decodes a letter.
     *
     * @throws MalformedException if the bytes are not exactly one
     */
    public static Letter decode(byte[] bytes) throws MalformedException {
        return PartnerCodec.LETTER.decode(bytes);
    }

    public byte[] encoded() {
        return PartnerCodec.toSchema(this).toByteArray();
    }

    /** The status that its evidence has, without a check of the validators; empty if it has none. */
    public Optional<Partnership.Status> status() {
        return evidence.header().flatMap(header -> status(header.stateRoot()));
    }

    /** The same in the state with this root. */
    public Optional<Partnership.Status> status(Hash root) {
        try {
            return evidence.number(Evidence.statusOf(pledge), root).map(Partnership.Status::of);
        } catch (IllegalArgumentException noStatus) {
            return Optional.empty();
        }
    }
}
