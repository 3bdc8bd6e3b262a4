package org.kindling.files;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ShellQuotingTest {
    @Test
    void aPrintedArgumentCanBePastedOnWindows() {
        assertThat(ShellQuoting.wordOnWindows("D:\\club\\anna.wallet")).isEqualTo("D:\\club\\anna.wallet");
        assertThat(ShellQuoting.wordOnWindows("Tom & Anna's")).isEqualTo("\"Tom & Anna's\"");
        assertThat(ShellQuoting.wordOnWindows("my club\\")).isEqualTo("\"my club\\\\\"");
        assertThat(ShellQuoting.wordOnWindows("a \"b\"")).isEqualTo("\"a \"\"b\"\"\"");
    }
}
