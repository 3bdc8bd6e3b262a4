package org.kindling.peer.shell.rent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;

final class RentChequesTest {

    private static final long DAY_MILLIS = 86_400_000;
    private static final KeyPair PAYER =
            KeyPair.fromSeed(Hash.sha256(new byte[1]).bytes());
    private static final KeyPair HOLDER =
            KeyPair.fromSeed(Hash.sha256(new byte[2]).bytes());
    private static final Tab TAB = new Tab(
            PAYER.publicKey(),
            Address.of(HOLDER.publicKey()),
            PAYER.publicKey(),
            Amount.of(100),
            60 * DAY_MILLIS,
            Tab.NOTICE_MILLIS,
            /* serial= */ 0);

    @TempDir
    private Path directory;

    private static FileStep.Rent rent(long total, KeyPair signer) {
        return new FileStep.Rent(TAB, Cheque.sign(TAB.id(), Amount.of(total), Amount.of(1), signer));
    }

    private RentCheques restarted() throws IOException {
        RentCheques cheques = new RentCheques(directory);
        cheques.read();
        return cheques;
    }

    @Test
    void theHighestTrueChequeOutlivesRestartsInAnyOrderOfArrival() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        long highest = 0;
        for (int round = 0; round < 30; round++) {
            long total = random.nextLong(1, 10 + round);
            highest = Math.max(highest, total);
            restarted().keep(Map.of(rent(total, PAYER), 0L, rent(99, HOLDER), 0L), round);

            assertThat(restarted().all()).containsExactly(new RentCheques.Kept(rent(highest, PAYER), 0));
        }
    }

    @Test
    void aClaimIsDueAfterAWeekBeforeTheEndAndWhenTheTabIsUsedUp() {
        Tab.Status open = new Tab.Status(Tab.Stage.OPEN, 2);
        RentCheques.Kept early = new RentCheques.Kept(rent(5, PAYER), 0);

        assertThat(early.due(open, 6 * DAY_MILLIS)).isEmpty();
        assertThat(early.due(open, 7 * DAY_MILLIS))
                .contains(new PledgeAct.Settle(TAB, 2, Optional.of(early.rent().cheque()), false));
        assertThat(early.due(new Tab.Status(Tab.Stage.OPEN, 5), 7 * DAY_MILLIS)).isEmpty();
        assertThat(new RentCheques.Kept(rent(5, PAYER), 57 * DAY_MILLIS).due(open, 57 * DAY_MILLIS))
                .isPresent();
        assertThat(new RentCheques.Kept(rent(100, PAYER), 0).due(open, 0)).isPresent();
    }
}
