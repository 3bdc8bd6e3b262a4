package org.kindling.protocol.internal;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;

/**
 * Keeps the password of a partnership from the readers of proofs: a private ledger stores it encrypted with the secret
 * of its spec. The serial of the terms tells a plain password from a sealed one.
 *
 * <p>Rationale for a Feistel network: a password is random, and its field has no room for a nonce. Sealing chosen
 * passwords opens no other.
 */
public final class SealedPasswords {
    private static final int ROUNDS = 4;
    private static final int HALF = Hash.SIZE / 2;

    private SealedPasswords() {}

    /** That of the terms of a partnership with this password. */
    public static long serial(Hash password) {
        return Pledge.Tag.INTRODUCTION.of(password.toArray()).bytes().longAt(0) >>> Short.SIZE;
    }

    public static boolean isPlain(PledgeAct.Open open) {
        return serial(open.password()) == open.terms().serial();
    }

    /** The partnerships whose passwords this payload shows. */
    public static List<PledgeAct.Open> plainIn(Payload payload) {
        return Stream.concat(Payloads.pledgeAct(payload).stream(), Payloads.inheritedPledges(payload).stream())
                .filter(PledgeAct.Open.class::isInstance)
                .map(PledgeAct.Open.class::cast)
                .filter(SealedPasswords::isPlain)
                .toList();
    }

    /** @param secret empty unless the network is private; the password then stays plain */
    public static Hash seal(Bytes secret, Hash password) {
        return apply(secret, password, /* encrypts= */ true);
    }

    /** The act with its plain password. */
    public static PledgeAct.Open unseal(Bytes secret, PledgeAct.Open open) {
        PledgeAct.Open plain = open.withPassword(apply(secret, open.password(), /* encrypts= */ false));
        return isPlain(plain) ? plain : open;
    }

    private static Hash apply(Bytes secret, Hash password, boolean encrypts) {
        if (secret.isEmpty()) {
            return password;
        }
        byte[] bytes = password.toArray();
        for (int step = 0; step < ROUNDS; step++) {
            int round = encrypts ? step : ROUNDS - 1 - step;
            int changed = round % 2 * HALF;
            byte[] other = Arrays.copyOfRange(bytes, HALF - changed, Hash.SIZE - changed);
            byte[] pad = Hash.tagged(Domain.MASK, new byte[] {3}, secret.toArray(), new byte[] {(byte) round}, other)
                    .toArray();
            for (int i = 0; i < HALF; i++) {
                bytes[changed + i] ^= pad[i];
            }
        }
        return Hash.of(bytes);
    }
}
