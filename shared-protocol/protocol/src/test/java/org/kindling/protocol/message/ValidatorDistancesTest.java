package org.kindling.protocol.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;

/** The fuzz target of messages covers this decoder too. */
final class ValidatorDistancesTest {
    @Test
    void randomDistancesHaveExactlyOneEncoding() {
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < 50; round++) {
            Map<Long, Integer> links = new TreeMap<>();
            random.longs(random.nextInt(2, ValidatorDistances.VALIDATORS_MAX + 1))
                    .forEach(id -> links.put(id, random.nextInt(ValidatorDistances.UNREACHABLE)));
            ValidatorDistances distances = new ValidatorDistances(random.nextInt(1, 17), links);
            Bytes encoded = distances.encoded();
            assertThat(ValidatorDistances.decode(encoded)).isEqualTo(distances);

            byte[] repeated = encoded.toArray();
            System.arraycopy(repeated, 1, repeated, 10, 9);
            byte[] tooFar = encoded.toArray();
            tooFar[9] = (byte) random.nextInt(ValidatorDistances.UNREACHABLE, 256);
            for (Bytes wrong :
                    List.of(Bytes.wrap(repeated), Bytes.wrap(tooFar), encoded.slice(0, encoded.size() - 1))) {
                assertThatIllegalArgumentException().isThrownBy(() -> ValidatorDistances.decode(wrong));
            }
        }
    }
}
