package org.kindling.peer.club.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class ByteRangeTest {

    @Test
    void theFormsOfTheStandardAreRead() {
        assertThat(ByteRange.of("bytes=0-499", 10_000)).contains(new ByteRange(0, 500));
        assertThat(ByteRange.of("bytes=9500-", 10_000)).contains(new ByteRange(9_500, 10_000));
        assertThat(ByteRange.of("bytes=-500", 10_000)).contains(new ByteRange(9_500, 10_000));
        assertThat(ByteRange.of("Bytes=9500-20000", 10_000)).contains(new ByteRange(9_500, 10_000));
        assertThat(ByteRange.of("bytes=10000-", 10_000).orElseThrow().length()).isZero();
    }

    @Test
    void otherHeadersAreIgnored() {
        assertThat(List.of("", "bytes=-", "bytes=5-4", "bytes=0-1,5-6", "lines=1-2", "bytes=" + "9".repeat(19) + "-"))
                .allSatisfy(header -> assertThat(ByteRange.of(header, 10)).isEmpty());
    }

    @Test
    void noRangeLeavesTheFile() {
        Random random = new Random(60);
        List<String> numbers = List.of("", "0", "1", "7", "100", "9".repeat(18));
        for (int i = 0; i < 1_000; i++) {
            assertWithin(
                    "bytes=" + numbers.get(random.nextInt(numbers.size())) + "-"
                            + numbers.get(random.nextInt(numbers.size())),
                    random.nextInt(10));
        }
    }

    static void assertWithin(String header, long size) {
        ByteRange.of(header, size)
                .ifPresent(range -> assertThat(List.of(0L, range.start(), range.end(), size))
                        .as(header)
                        .isSorted());
    }
}
