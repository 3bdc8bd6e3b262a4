package org.kindling.protocol.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.proof.PledgeSamples;

final class SealedPasswordsTest {
    @Test
    void onlyTheSecretOpensASealedPasswordAndAPlainOneStays() {
        Bytes secret = Hash.sha256().bytes();
        PledgeAct.Open plain = PledgeSamples.open();

        PledgeAct.Open sealed = plain.withPassword(SealedPasswords.seal(secret, plain.password()));

        assertThat(SealedPasswords.plainIn(Payload.Pledging.of(sealed))).isEmpty();
        assertThat(SealedPasswords.unseal(secret, sealed)).isEqualTo(plain);
        assertThat(SealedPasswords.unseal(secret, plain)).isEqualTo(plain);
        assertThat(SealedPasswords.unseal(Hash.ZERO.bytes(), sealed)).isEqualTo(sealed);
        assertThat(SealedPasswords.seal(secret, sealed.password())).isNotEqualTo(plain.password());
    }
}
