package org.kindling.protocol.ledger;

import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;

/** The proof that a block may extend the chain. */
public sealed interface Seal {
    /**
     * Proof of work.
     *
     * @param bits the target in Bitcoin's compact form, see {@link Target}
     * @param nonce the number that makes the work hash fall below the target
     */
    record Work(int bits, long nonce) implements Seal {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.work(this);
        }
    }

    /**
     * The signature of the validator that proposed the block.
     *
     * @param signature over {@link BlockHeader#proposal}
     */
    record Signed(PublicKey validator, Signature signature) implements Seal {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.signed(this);
        }
    }

    /** Calls the method of this kind. */
    <R> R fold(Cases<R> cases);

    /** One method per kind of seal, so that a missing kind is a compile error. */
    interface Cases<R> {
        R work(Work work);

        R signed(Signed signed);
    }
}
