package org.kindling.peer.core.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.RetainedMemory;

final class KnownSignaturesTest {
    @Test
    void emptyBlocksTakeNoMemory() {
        int blocks = 1_000_000;

        long bytes = RetainedMemory.bytes(() -> {
            KnownSignatures signatures = new KnownSignatures(1_000);
            for (int i = 0; i < blocks; i++) {
                signatures.addChecked(List.of());
                signatures.tidy();
            }
            return signatures;
        });

        assertThat(bytes / blocks).as("bytes per block").isLessThan(4);
    }
}
