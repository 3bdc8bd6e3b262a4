package org.kindling.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class ShellWordTest {
    @Test
    void onlyWordsThatAShellWouldChangeAreQuoted() {
        assertThat(ShellWord.of(Path.of("my/größe-1.wallet"))).isEqualTo("my/größe-1.wallet");
        assertThat(ShellWord.of(Path.of("my peers/a"))).isEqualTo("'my peers/a'");
        assertThat(ShellWord.of("Bob's $HOME")).isEqualTo("'Bob'\\''s $HOME'");
        assertThat(ShellWord.of("")).isEqualTo("''");
    }
}
