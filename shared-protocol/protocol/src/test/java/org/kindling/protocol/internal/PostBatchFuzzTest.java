package org.kindling.protocol.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.Arrays;

final class PostBatchFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void anyBytesAreABatchOrNone(byte[] bytes) {
        PostBatchTest.decode(Arrays.copyOf(bytes, Math.min(bytes.length, 60_000)))
                .ifPresent(batch -> assertThat(PostBatch.in(batch.payload())).contains(batch));
    }
}
