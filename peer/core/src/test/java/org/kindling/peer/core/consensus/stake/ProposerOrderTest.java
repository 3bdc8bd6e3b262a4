package org.kindling.peer.core.consensus.stake;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Validators;

final class ProposerOrderTest {
    private static final Hash FINAL = hash(0);

    private static Hash hash(int number) {
        return Hash.sha256(new byte[] {(byte) number});
    }

    private static PublicKey key(int number) {
        return new PublicKey(hash(number).bytes());
    }

    private static Validators weighing(long... weights) {
        Map<PublicKey, Long> all = new LinkedHashMap<>();
        for (int i = 0; i < weights.length; i++) {
            all.put(key(i), weights[i]);
        }
        return Validators.of(all);
    }

    @Test
    void eachValidatorWithWeightHasExactlyOneRank() {
        Validators validators = weighing(1, 50, 0, 3, 1_000);

        List<PublicKey> order = ProposerOrder.draw(validators, FINAL, Slot.of(7), 16);

        assertThat(order).containsExactlyInAnyOrder(key(0), key(1), key(3), key(4));
        assertThat(ProposerOrder.draw(validators, FINAL, Slot.of(7), 2)).isEqualTo(order.subList(0, 2));
        assertThat(ProposerOrder.draw(weighing(), FINAL, Slot.of(7), 2)).isEmpty();
    }

    @Test
    void theOrderDependsOnTheSlotAndTheFinalBlock() {
        Validators validators = weighing(1, 1, 1, 1, 1, 1, 1, 1, 1, 1);
        Set<List<PublicKey>> orders = new LinkedHashSet<>();
        for (int slot = 0; slot < 50; slot++) {
            orders.add(ProposerOrder.draw(validators, FINAL, Slot.of(slot), 10));
            orders.add(ProposerOrder.draw(validators, hash(1), Slot.of(slot), 10));
        }

        assertThat(orders).hasSize(100);
    }

    @Test
    void theFirstRankIsDrawnByWeight() {
        Validators validators = weighing(1, 2, 3, 4);
        int[] first = new int[4];
        int slots = 20_000;
        for (int slot = 0; slot < slots; slot++) {
            PublicKey drawn =
                    ProposerOrder.draw(validators, FINAL, Slot.of(slot), 1).get(0);
            for (int i = 0; i < first.length; i++) {
                first[i] += drawn.equals(key(i)) ? 1 : 0;
            }
        }

        for (int i = 0; i < first.length; i++) {
            assertThat((double) first[i] / slots).isCloseTo((i + 1) / 10.0, Offset.offset(0.015));
        }
    }

    @Test
    void theMaximumStakeCanBeDrawn() {
        Validators validators = weighing(Amount.MAX_UNITS - 1, 1);

        assertThat(ProposerOrder.draw(validators, FINAL, Slot.of(1), 2)).containsExactly(key(0), key(1));
    }
}
