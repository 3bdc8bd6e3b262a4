package org.kindling.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

final class RecoveryTest {
    private static final Recovery.Content CONTENT = content(0, keys(1));

    private static List<PublicKey> keys(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new PublicKey(Hash.sha256(new byte[] {(byte) (number >> 8), (byte) number})
                        .bytes()))
                .sorted()
                .toList();
    }

    private static Recovery.Content content(int rulesId, List<PublicKey> absent) {
        return new Recovery.Content(Samples.spec().id(), rulesId, new Checkpoint(Slot.of(5), Samples.hash(1)), absent);
    }

    private static Recovery signedBy(int... signers) {
        return new Recovery(
                CONTENT,
                IntStream.of(signers)
                        .mapToObj(number -> CONTENT.sign(Samples.key(number)))
                        .sorted(Comparator.comparing(Recovery.Approval::operator))
                        .toList());
    }

    @Test
    void onlySignaturesOfArbitersCountAndEachOnce() {
        Voting.Operators arbiters = new Voting.Operators(
                2,
                Stream.of(6, 7, 8)
                        .map(number -> Samples.key(number).publicKey())
                        .sorted()
                        .toList());

        assertThat(signedBy(6, 7).isEnoughFor(arbiters)).isTrue();
        assertThat(signedBy(6, 9).isEnoughFor(arbiters)).isFalse();
        assertThat(signedBy(6, 7).isEnoughFor(Voting.Operators.NONE)).isFalse();
        assertThatIllegalArgumentException().isThrownBy(() -> signedBy(6, 6));
        assertThatIllegalArgumentException().isThrownBy(RecoveryTest::signedBy);
    }

    @Test
    void aStatementNames1To256Validators() {
        assertThat(content(0, keys(256)).absent()).hasSize(256);
        assertThatIllegalArgumentException().isThrownBy(() -> content(0, keys(257)));
        assertThatIllegalArgumentException().isThrownBy(() -> content(0, List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> content(-1, keys(1)));
    }
}
