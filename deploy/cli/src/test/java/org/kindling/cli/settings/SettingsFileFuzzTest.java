package org.kindling.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Any text is read as settings or refused with a line number, and can be stored as a value. */
class SettingsFileFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void text(byte[] bytes) throws IOException {
        String text = new String(bytes, StandardCharsets.UTF_8);
        try {
            SettingsFile.parse(text);
        } catch (IOException e) {
            assertThat(e).hasMessageStartingWith("line ");
        }

        assertThat(SettingsFile.parse(SettingsFile.line("key", text)).getProperty("key"))
                .isEqualTo(text);
    }
}
