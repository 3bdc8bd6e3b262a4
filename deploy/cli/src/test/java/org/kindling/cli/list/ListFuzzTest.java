package org.kindling.cli.list;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.kindling.club.BankAnswer;
import org.kindling.club.ImportPlan;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;

/** Any file is refused with a cause, or gives rows whose marks all differ. */
class ListFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void file(byte[] bytes) {
        check(bytes);
    }

    @FuzzTest(maxDuration = "60s")
    void entriesOfCamt(byte[] bytes) {
        check(Lists.utf8(BankFilesTest.camt(new String(bytes, StandardCharsets.UTF_8), 0)));
    }

    @FuzzTest(maxDuration = "60s")
    void rowOfAWorkbook(byte[] bytes) throws IOException {
        check(BankFilesTest.workbook(bytes, false));
    }

    @FuzzTest(maxDuration = "60s")
    void storedAnswer(byte[] bytes) {
        String text = "SAME," + Hash.ZERO.hex()
                + new String(bytes, 0, Math.min(bytes.length, 70), StandardCharsets.US_ASCII).replaceAll("[^!-~]", ",");
        Purpose purpose = new Purpose(Purpose.Kind.PAYMENT, "Note of a bank import, part 1", text);
        Request note =
                new Request(BankAnswer.PAYER, Address.of(BankAnswer.PAYER), Amount.of(1), purpose, Schedule.ONCE, 0);

        assertThat(BankAnswer.in(List.of(note)))
                .flatMap(answer -> answer.parts().values())
                .allMatch(units -> units >= 0);
    }

    static void check(byte[] bytes) {
        assertThat(rows(Lists::members, bytes))
                .filteredOn(person -> person.state() == RowState.NEW)
                .extracting(MemberList.Person::name)
                .doesNotHaveDuplicates();
        for (List<BookingRow> rows : List.of(rows(Lists::payments, bytes), rows(Lists::deposits, bytes))) {
            assertThat(rows).extracting(BookingRow::line).isSorted().doesNotHaveDuplicates();
            assertThat(Lists.items(rows)).extracting(ImportPlan.Row::mark).doesNotHaveDuplicates();
            assertThat(Lists.items(rows)).noneMatch(item -> item.amount().isZero());
        }
    }

    private static <R> List<R> rows(Function<byte[], List<R>> reader, byte[] bytes) {
        try {
            return reader.apply(bytes);
        } catch (IllegalArgumentException refused) {
            assertThat(refused).isExactlyInstanceOf(IllegalArgumentException.class);
            assertThat(refused.getMessage()).isNotBlank();
            return List.of();
        }
    }
}
