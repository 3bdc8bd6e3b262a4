package org.kindling.club;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.club.ExampleClub.address;
import static org.kindling.club.ExampleClub.key;
import static org.kindling.club.ExampleClub.name;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Schedule;

/** How acts are divided into transactions. */
final class ActsTest {
    private static final Purpose FOOD = new Purpose(Purpose.Kind.EXPENSE, "Food", "May");

    @Test
    void underPrivateDebtsEachRecipientAndEachPayerGetsAPayload() {
        assertThat(Acts.oneForEach(booking("Anna", "Ben"), true)).containsExactly(booking("Anna"), booking("Ben"));
        assertThat(Acts.oneForEach(ask(0, 2), true)).containsExactly(ask(0, 1), ask(1, 2));
    }

    @Test
    void payersShareNoRandomSerialAndASecondRunGivesTheSame() {
        Payload.Ask bill = new Payload.Ask(shares(0, 3), FOOD, Schedule.ONCE, 1L << 40);

        assertThat(Acts.oneForEach(bill, true))
                .isEqualTo(Acts.oneForEach(bill, true))
                .extracting(part -> ((Payload.Ask) part).serial())
                .doesNotHaveDuplicates()
                .doesNotContain(bill.serial());
    }

    @Test
    void otherwiseAndWithAMarkAnActStaysWhole() {
        Payload marked = booking("Anna", "Ben").onlyOnce(Hash.ZERO);

        assertThat(Acts.oneForEach(marked, true)).containsExactly(marked);
        assertThat(Acts.oneForEach(booking("Anna", "Ben"), false)).containsExactly(booking("Anna", "Ben"));
        assertThat(Acts.oneForEach(ask(0, 2), false)).containsExactly(ask(0, 2));
    }

    @Test
    void manyPayersFillOnePayloadAfterAnother() {
        int most = Payload.Transfer.PAYMENTS_MAX;

        assertThat(Acts.asks(shares(0, most), FOOD, Schedule.ONCE, 7)).containsExactly(ask(0, most));
        assertThat(Acts.asks(shares(0, most + 1), FOOD, Schedule.ONCE, 7))
                .containsExactly(ask(0, most), ask(most, most + 1));
    }

    /** Signers with different releases must arrive at the same request. */
    @Test
    void theSerialOfAMarkIsItsBeginning() {
        assertThat(Acts.serial(new Hash(Bytes.fromHex("ff00010203040506".repeat(4)))))
                .isEqualTo(0x010203040506L);
    }

    private static Payload.Booking booking(String... names) {
        List<Payment> payments = Stream.of(names)
                .map(name -> new Payment(address(name), Amount.of(name.length())))
                .toList();
        return new Payload.Booking(payments, FOOD, Optional.empty(), Optional.empty());
    }

    private static Payload.Ask ask(int first, int until) {
        return new Payload.Ask(shares(first, until), FOOD, Schedule.ONCE, 7);
    }

    private static List<Payload.Ask.Share> shares(int first, int until) {
        return IntStream.range(first, until)
                .mapToObj(number -> new Payload.Ask.Share(key("member " + number), Amount.of(1L + number)))
                .toList();
    }
}
