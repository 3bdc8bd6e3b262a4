package org.kindling.peer.club.books.statement;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;

/** Each input overwrites a part of a true file, at the position in its first two bytes. */
class AuditFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void aProofIsRefusedOrTrue(byte[] patch) {
        AuditReaderTest.assertRefusedOrTrue(patch);
        AuditReaderTest.assertRefusedOrTrue(patched(AuditReaderTest.content(), patch));
    }

    @FuzzTest(maxDuration = "60s")
    void aStatementPassesOnlyWithItsWords(byte[] patch) throws Exception {
        byte[] honest = AuditReaderTest.stored("club.csv");
        byte[] forged = patched(honest, patch);

        if (AuditReaderTest.differences(forged, AuditReaderTest.statement(AuditReaderTest.content()))
                .isEmpty()) {
            assertThat(new String(forged, StandardCharsets.UTF_16LE))
                    .isEqualToIgnoringWhitespace(new String(honest, StandardCharsets.UTF_16LE));
        }
    }

    private static byte[] patched(byte[] file, byte[] patch) {
        byte[] changed = file.clone();
        if (patch.length > 2) {
            int at = (Byte.toUnsignedInt(patch[0]) << Byte.SIZE | Byte.toUnsignedInt(patch[1])) % file.length;
            System.arraycopy(patch, 2, changed, at, Math.min(patch.length - 2, file.length - at));
        }
        return changed;
    }
}
