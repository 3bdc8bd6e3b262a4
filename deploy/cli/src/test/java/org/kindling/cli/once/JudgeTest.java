package org.kindling.cli.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JudgeTest {
    private static final Order PLAIN = new Order(Order.Act.TRANSFER, "rent", 5, "");
    private static final Order WITH_ID = new Order(Order.Act.TRANSFER, "rent", 5, "may");
    private static final Judge.Disk KEPT = new Judge.Disk("second", /* isLost= */ false);
    private static final Judge.Disk REPLACED = new Judge.Disk("third", /* isLost= */ true);

    /** A semicolon parts the callers of equal payments; a and b are transactions. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | ACKNOWLEDGED:a MADE:a           | a   |
            false | UNKNOWN:a NOT_MADE              |     |
            false | UNKNOWN:a MADE:b                | b   |
            false | CALLED                          | a   |
            false | CALLED                          |     |
            false | MADE:a ; MADE:b                 | a b |
            false | MADE:a ; NOT_MADE               | a   |
            true  | MADE:a ; UNKNOWN MADE:a         | a   |
            false | MADE:a                          | a b | DOUBLED
            false | CALLED                          | a b | DOUBLED
            true  | MADE:a ; MADE:b                 | a b | DOUBLED
            false | ACKNOWLEDGED:a                  |     | LOST
            false | ACKNOWLEDGED:a NOT_MADE         |     | LOST
            false | MADE:a                          |     | FALSE_MADE
            true  | MADE:a ; MADE:b                 | a   | FALSE_MADE
            false | NOT_MADE                        | a   | FALSE_NOT_MADE
            false | NOT_MADE MADE:a                 | a   | FALSE_NOT_MADE
            false | MADE:a ; NOT_MADE               | a b | FALSE_NOT_MADE
            true  | NOT_MADE ; NOT_MADE             | a   | FALSE_NOT_MADE
            false | ACKNOWLEDGED:a ; ACKNOWLEDGED:a | a   | MERGED
            false | UNKNOWN:a                       | a   | UNRESOLVED
            false | UNSTATED MADE:a                 | a   | NO_OUTCOME
            """)
    void comparesWhatWasToldWithTheLedger(boolean hasId, String told, String made, Judge.Violation expected) {
        List<Judge.Call> calls = Stream.of(told.split(" ; ", -1))
                .map(each -> call(hasId ? WITH_ID : PLAIN, each))
                .toList();
        List<Judge.Entry> ledger = Stream.ofNullable(made)
                .flatMap(all -> Stream.of(all.split(" ", -1)))
                .map(id -> new Judge.Entry(id, 0, "rent"))
                .toList();

        assertThat(violations(new Judge(calls, ledger, List.of())))
                .isEqualTo(Stream.ofNullable(expected).toList());
    }

    @Test
    void anIdCountsOnceWhateverItsTerms() {
        List<Judge.Call> calls =
                List.of(call(WITH_ID, "MADE:a"), call(new Order(Order.Act.TRANSFER, "more", 6, "may"), "MADE:b"));
        List<Judge.Entry> ledger = List.of(new Judge.Entry("a", 0, "rent"), new Judge.Entry("b", 1, "more"));

        assertThat(violations(new Judge(calls, ledger, List.of()))).containsExactly(Judge.Violation.DOUBLED);
    }

    @Test
    void aLossIsExcusedOnlyByTheLossOfAllItsDisksOrByARivalAtAnotherPeer() {
        assertThat(displaced(REPLACED, REPLACED).excuses()).containsExactly(Judge.Excuse.ONLY_DISK_LOST);
        assertThat(displaced(REPLACED, KEPT).excuses()).containsExactly(Judge.Excuse.NONCE_TAKEN_AT_OTHER_PEER);
        assertThat(violations(displaced(REPLACED, KEPT))).isEmpty();
        assertThat(violations(displaced(KEPT, KEPT))).containsExactly(Judge.Violation.LOST);
        assertThat(violations(displaced(KEPT, KEPT, REPLACED))).containsExactly(Judge.Violation.LOST);
    }

    @Test
    void aUsedNonceIsForTheClientToRepair() {
        List<Told> told = List.of(
                Told.of(0, Told.State.CALLED, ""), new Told(0, Told.State.NOT_MADE, "", "", JavaPayer.GAVE_UP_EARLY));
        Judge judge = new Judge(List.of(new Judge.Call(Program.Kind.CLIENT, PLAIN, told)), List.of(), List.of());

        assertThat(violations(judge)).containsExactly(Judge.Violation.NOT_REPAIRED);
    }

    @Test
    void aShopBooksItsBalance() {
        assertThat(Judge.ofShop("shop", 63, 63)).isEmpty();
        assertThat(Judge.ofShop("shop", 1, 63)).hasSize(1);
        assertThat(Judge.ofShop("shop", 64, 63)).hasSize(1);
    }

    @Test
    void aKindOfProgramThatPaysNothingFails() {
        List<Program.Kind> kinds = List.of(Program.Kind.CLIENT);

        assertThat(Judge.ofProgress(kinds, List.of(call(PLAIN, "MADE:a")))).isEmpty();
        assertThat(Judge.ofProgress(kinds, List.of(call(PLAIN, "NOT_MADE")))).hasSize(1);
        assertThat(Judge.ofProgress(kinds, List.of())).hasSize(1);
    }

    @Test
    void aRunThatPaysLittleFails() {
        List<Judge.Call> calls = new ArrayList<>(Collections.nCopies(9, call(PLAIN, "NOT_MADE")));
        calls.add(call(PLAIN, "MADE:a"));

        assertThat(Judge.ofProgress(List.of(Program.Kind.CLIENT), calls)).hasSize(1);
    }

    /** The acknowledged transaction a has lost its nonce to b. */
    private static Judge displaced(Judge.Disk ofRival, Judge.Disk... own) {
        return new Judge(
                List.of(call(PLAIN, "ACKNOWLEDGED:a")),
                List.of(new Judge.Entry("b", 7, "other")),
                Stream.concat(
                                Stream.of(new Judge.Delivery("b", 7, ofRival)),
                                Stream.of(own).map(disk -> new Judge.Delivery("a", 7, disk)))
                        .toList());
    }

    private static Judge.Call call(Order order, String told) {
        return new Judge.Call(
                Program.Kind.CLIENT,
                order,
                Stream.of(told.split(" ", -1))
                        .map(each -> (each + ":").split(":", -1))
                        .map(parts -> Told.of(0, Told.State.valueOf(parts[0]), parts[1]))
                        .toList());
    }

    private static List<Judge.Violation> violations(Judge judge) {
        return judge.findings().stream().map(Judge.Finding::violation).toList();
    }
}
