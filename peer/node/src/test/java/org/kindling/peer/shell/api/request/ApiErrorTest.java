package org.kindling.peer.shell.api.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.kindling.api.problem.ProblemDetails;
import org.kindling.http.Problem;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Expiry;

final class ApiErrorTest {
    @ParameterizedTest
    @EnumSource
    void everyReasonIsDocumentedWithItsValues(ApiError error) throws Exception {
        Problem problem = error.problem("one", "two", "three");

        String row = Files.readAllLines(Path.of("..", "..", "docs", "api.md")).stream()
                .filter(line -> line.startsWith("| `" + problem.slug() + "` |"))
                .findFirst()
                .orElseThrow();
        assertThat(row).contains("`" + problem.reason() + "`");
        assertThat(problem.values().keySet()).allSatisfy(name -> assertThat(row).contains("`" + name + "`"));
    }

    @Test
    void anExpiryByTimeIsATimeForPeopleAndANumberForPrograms() {
        long millis = 1_799_117_709_697L;

        ProblemDetails problem =
                ApiError.details(ApiError.CONFLICTING_TRANSACTION.problem(Hash.ZERO.hex(), 0, Expiry.of(millis)));

        assertThat(problem.toString()).contains("expiry at 2027-01-05T02:55:09.697Z;");
        assertThat(problem.rivalExpiry()).contains(millis);
    }
}
