package org.kindling.peer.shell.disk.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.CertificateCodec;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;

/**
 * One frame of {@link OwnLog}: a type byte and, big-endian, for a transaction (1) its canonical encoding; for a
 * sequence number (2) eight bytes; for a signed vote (3) the slots of source and target in eight bytes each, and a byte
 * that is 1 if another copy of the key is in use; for a final checkpoint (4) the slot in eight bytes, the block id, and
 * a canonical certificate or nothing; for the mark of later rules (5) nothing.
 */
sealed interface OwnLogEntry {
    /** Length of the longest entry. */
    int BYTES_MAX = 1 + Long.BYTES + Hash.SIZE + CertificateCodec.BYTES_MAX;

    byte TRANSACTION = 1;
    byte SEQUENCE = 2;
    byte SIGNED = 3;
    byte FINAL = 4;
    byte LATER_RULES = 5;

    /** An accepted transaction; the transaction itself is read when needed. */
    record Accepted(Hash transaction) implements OwnLogEntry {}

    record Sequence(long number) implements OwnLogEntry {}

    record Signed(LastSigned last) implements OwnLogEntry {}

    record Final(LastFinal last) implements OwnLogEntry {}

    /** The directory has blocks under rules that releases up to 0.4 lack. These refuse a log with this entry. */
    record LaterRules() implements OwnLogEntry {
        static byte[] encoded() {
            return new byte[] {LATER_RULES};
        }
    }

    static byte[] of(Transaction transaction) {
        byte[] encoded = LedgerCodec.encode(transaction);
        return ByteBuffer.allocate(1 + encoded.length)
                .put(TRANSACTION)
                .put(encoded)
                .array();
    }

    static byte[] of(long sequence) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put(SEQUENCE)
                .putLong(sequence)
                .array();
    }

    static byte[] of(LastSigned signed) {
        return ByteBuffer.allocate(2 + 2 * Long.BYTES)
                .put(SIGNED)
                .putLong(signed.source().value())
                .putLong(signed.target().value())
                .put((byte) (signed.hasTwin() ? 1 : 0))
                .array();
    }

    static byte[] of(LastFinal last) {
        byte[] proof = last.proof().map(CertificateCodec::encode).orElse(new byte[0]);
        return ByteBuffer.allocate(1 + Long.BYTES + Hash.SIZE + proof.length)
                .put(FINAL)
                .putLong(last.checkpoint().slot().value())
                .put(last.checkpoint().block().toArray())
                .put(proof)
                .array();
    }

    /** @throws MalformedException if it is none of these */
    static OwnLogEntry read(byte[] content) throws MalformedException {
        ByteBuffer in = ByteBuffer.wrap(content);
        try {
            if (Arrays.equals(content, LaterRules.encoded())) {
                return new LaterRules();
            }
            if (content.length == 1 + Long.BYTES && content[0] == SEQUENCE) {
                return new Sequence(in.getLong(1));
            }
            if (content.length == 2 + 2 * Long.BYTES && content[0] == SIGNED) {
                return new Signed(new LastSigned(
                        Slot.of(in.getLong(1)), Slot.of(in.getLong(1 + Long.BYTES)), in.get(1 + 2 * Long.BYTES) == 1));
            }
            return content.length > Long.BYTES + Hash.SIZE && content[0] == FINAL
                    ? new Final(lastFinal(content))
                    : new Accepted(transaction(content).id());
        } catch (IllegalArgumentException e) {
            throw new MalformedException(Fault.OUT_OF_RANGE, "an entry of the own log: " + e.getMessage(), e);
        }
    }

    private static LastFinal lastFinal(byte[] content) throws MalformedException {
        int proofAt = 1 + Long.BYTES + Hash.SIZE;
        Slot slot = Slot.of(ByteBuffer.wrap(content).getLong(1));
        Hash block = new Hash(Bytes.wrap(Arrays.copyOfRange(content, 1 + Long.BYTES, proofAt)));
        return new LastFinal(
                new Checkpoint(slot, block),
                content.length == proofAt
                        ? Optional.empty()
                        : Optional.of(
                                CertificateCodec.certificate(Arrays.copyOfRange(content, proofAt, content.length))));
    }

    /** The transaction in this frame. */
    static Transaction transaction(byte[] content) throws MalformedException {
        if (content.length == 0 || content[0] != TRANSACTION) {
            throw new MalformedException(Fault.UNREADABLE, "a type other than " + TRANSACTION + " to " + LATER_RULES);
        }
        return LedgerReader.transaction(Arrays.copyOfRange(content, 1, content.length));
    }
}
