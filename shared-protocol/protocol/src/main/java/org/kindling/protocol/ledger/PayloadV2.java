package org.kindling.protocol.ledger;

import java.util.List;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.NetworkSecret;

/**
 * The payloads that version 2 of the rules added. They keep this home because their names are released; later kinds
 * belong to {@link Payload} itself.
 */
public sealed interface PayloadV2 extends Payload {
    /** Changes who controls the sender's account, and ends a recovery that is not due yet. */
    record SetKeys(AccountKeys keys) implements PayloadV2 {
        @Override
        public boolean isFree() {
            return false;
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.setKeys(this);
        }
    }

    /** Starts the delay after which an account has other signers. */
    record RecoverKeys(KeyRecovery recovery) implements PayloadV2 {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.recoverKeys(this);
        }
    }

    /** The first sign of life of a validator that was appointed, from which on it counts. */
    record Ready() implements PayloadV2 {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.ready(this);
        }
    }

    /** Replaces the secret by which trackers know a private network; an administrator is the sender. */
    record RenewSecret(NetworkSecret secret) implements PayloadV2 {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.renewSecret(this);
        }
    }

    /**
     * An administrator gives a member another name.
     *
     * @param name as {@link org.kindling.protocol.membership.MemberName#stored}; empty for none
     */
    record Rename(PublicKey member, String name) implements PayloadV2 {
        public Rename {
            Grant.requireName(name);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.rename(this);
        }
    }

    /**
     * Brings one part of what a fork inherits; the nonce is its number.
     *
     * @param siblings prove it under {@link Inheritance#root}
     */
    record Inherit(Inheritance.Part part, List<Hash> siblings) implements PayloadV2 {
        /** The longest proof. */
        public static final int SIBLINGS_MAX = 32;

        public Inherit {
            siblings = List.copyOf(siblings);
            Check.argument(siblings.size() <= SIBLINGS_MAX, "a proof of %s hashes", siblings.size());
        }

        @Override
        public Amount units() {
            return part.units();
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.inherit(this);
        }
    }

    @Override
    default Amount units() {
        return Amount.ZERO;
    }

    @Override
    default boolean isFree() {
        return true;
    }
}
