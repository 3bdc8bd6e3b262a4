package org.kindling.cli.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;

final class SecretSearchFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void noContentFailsTheSearch(byte[] content) throws IOException {
        assertThat(SecretSearch.in(new ByteArrayInputStream(content))).isNotNull();
    }
}
