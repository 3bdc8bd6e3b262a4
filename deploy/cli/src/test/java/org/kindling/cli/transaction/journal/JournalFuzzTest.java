package org.kindling.cli.transaction.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Any content is refused with a cause, or is a journal whose steps have transactions. */
class JournalFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void file(byte[] bytes) {
        try {
            assertThat(JournalFile.content(bytes)).hasSizeLessThan(bytes.length);
        } catch (IOException refused) {
            assertThat(refused.getMessage()).isNotBlank();
        }
    }

    @FuzzTest(maxDuration = "60s")
    void lines(byte[] bytes) {
        check(bytes);
    }

    static void check(byte[] bytes) {
        try {
            CommandJournal journal = CommandJournal.parse(new String(bytes, StandardCharsets.US_ASCII));
            assertThat(journal.steps())
                    .allMatch(step -> journal.ids().contains(step.newest().id()));
        } catch (IOException refused) {
            assertThat(refused.getMessage()).isNotBlank();
        }
    }
}
