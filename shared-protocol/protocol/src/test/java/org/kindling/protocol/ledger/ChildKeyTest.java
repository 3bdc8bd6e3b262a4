package org.kindling.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;

final class ChildKeyTest {
    @Test
    void theKeyForAChildIsThatOfTheWalletPage() {
        KeyPair own = KeyPair.fromSeed(Bytes.fromHex("01".repeat(32)));

        assertThat(ChildKey.of(own, Hash.ZERO).seed().hex())
                .isEqualTo("4236ccc3cd0e7560b0bf3291a60520e7f271d0a82b11fc903cbb28542a96fa53");
    }
}
