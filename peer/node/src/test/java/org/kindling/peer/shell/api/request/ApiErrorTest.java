package org.kindling.peer.shell.api.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.kindling.http.Problem;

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
}
