package org.kindling.peer.club.tabs.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.address;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Tab;

final class RentChequesLimitTest {
    private static Tab tab(int serial) {
        return new Tab(ANNA.publicKey(), address(CLEO), ANNA.publicKey(), Amount.of(100), 0, 1_000, serial);
    }

    @ParameterizedTest
    @CsvSource({"4095, 4096, true", "4096, 4096, false", "4096, 0, true"})
    void aFullStoreTakesNoFurtherTabButStillHigherCheques(int tabs, int serial, boolean isKept) {
        Cheque higher = Cheque.sign(tab(serial).id(), Amount.of(2), Amount.of(1), ANNA);
        // Stored cheques are not verified again, so one signature serves for all.
        RentCheques known = new RentCheques(IntStream.range(0, tabs)
                .mapToObj(RentChequesLimitTest::tab)
                .map(tab ->
                        new FileStep.Rent(tab, new Cheque(tab.id(), Amount.of(1), Amount.of(1), higher.signature())))
                .map(rent -> new RentCheques.Kept(rent, 0))
                .toList());
        FileStep.Rent offered = new FileStep.Rent(tab(serial), higher);

        RentCheques after = known.with(List.of(new RentCheques.Offer(offered, 0)), 0);

        assertThat(after.all().contains(new RentCheques.Kept(offered, 0))).isEqualTo(isKept);
    }
}
