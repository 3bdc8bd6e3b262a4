package org.kindling.protocol.ledger;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;

/**
 * The work hash: SHA-256d over (seed ‖ nonce), where the seed is the domain-tagged hash of the header without its
 * nonce.
 *
 * <p>Rationale: the seed is computed once per candidate block, and each attempt hashes 40 bytes whatever the size of
 * the header.
 */
public final class ProofOfWork {
    private ProofOfWork() {}

    /** The input of the work hash that does not depend on the nonce. */
    public static Hash seed(BlockHeader.Fields fields) {
        Check.argument(fields.seal() instanceof Seal.Work, "this header has a signed seal, not proof of work");
        Seal withoutNonce = new Seal.Work(((Seal.Work) fields.seal()).bits(), 0);
        return Hash.tagged(Domain.WORK, LedgerCodec.encode(fields.with(withoutNonce)));
    }

    /** SHA-256d of the seed and the little-endian nonce. */
    public static Hash hash(Hash seed, long nonce) {
        return new Search(seed).hash(nonce);
    }

    /** Reuses one digest for many nonces of one seed. Not thread-safe. */
    public static final class Search {
        private final MessageDigest sha256;
        private final byte[] input = new byte[Hash.SIZE + Long.BYTES];
        private final ByteBuffer view = ByteBuffer.wrap(input).order(ByteOrder.LITTLE_ENDIAN);

        /** A search over the nonces of one candidate block. */
        public Search(Hash seed) {
            try {
                this.sha256 = MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every Java platform has SHA-256", e);
            }
            view.put(seed.bytes().toArray());
        }

        /** The work hash for this nonce. */
        public Hash hash(long nonce) {
            view.putLong(Hash.SIZE, nonce);
            return Hash.of(sha256.digest(sha256.digest(input)));
        }
    }
}
