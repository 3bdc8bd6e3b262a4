package org.kindling.peer.shell.api.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.books.SampleChain;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Evidence;

final class VisibilityTest {
    @Test
    void privateDebtsHideAReportWithPaymentsOfOthersEvenFromItsPayee() {
        List<Transaction> reports = SampleChain.withReports().blocks().stream()
                .flatMap(block -> block.transactions().stream())
                .filter(each -> Payloads.pledgeAct(each.body().payload())
                        .filter(act -> !Evidence.journal(act).isEmpty())
                        .isPresent())
                .toList();
        Visibility ben = new Visibility(true, Set.of(ClubFixture.address(ClubFixture.BEN)));
        Visibility cleo = new Visibility(true, Set.of(ClubFixture.address(ClubFixture.CLEO)));

        assertThat(reports.stream().map(ben::shows)).containsExactly(true, false);
        assertThat(reports.stream().map(cleo::shows)).containsExactly(false, false);
    }
}
