package org.kindling.peer.core.consensus.finality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting.Stall;

/** Images of {@link BranchFinality}, as stored in snapshots. */
final class BranchImageTest {
    private static final int VALIDATORS = 6;
    private static final int SEEDS = 8;
    private static final int BLOCKS = 80;

    /** One branch continues in memory, the other is written and read again after every block. */
    @ParameterizedTest
    @CsvSource({"1, WAIT", "1, LEAK", "3, WAIT", "3, LEAK"})
    void aStateReadFromItsImageBehavesLikeTheOriginal(int interval, Stall stall) throws MalformedException {
        int finals = 0;
        int leaks = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            BranchFixture continuous = new BranchFixture(VALIDATORS, interval, stall);
            BranchFixture restarted = new BranchFixture(VALIDATORS, interval, stall);
            SplittableRandom random = new SplittableRandom(seed);
            long slot = 0;
            for (int block = 0; block < BLOCKS; block++) {
                slot += random.nextLong(1, 3);
                List<Vote> votes = continuous.allowed(slot, continuous.votes(slot, voters(random, block)));
                Map<PublicKey, Long> stakes = stakes(random);
                continuous.growWith(slot, stakes, votes);
                restarted.growWith(slot, stakes, votes);

                restarted.restart();

                assertThat(restarted.state().image())
                        .as("seed %s, block %s", seed, block)
                        .isEqualTo(continuous.state().image());
                assertThat(restarted.state().voters())
                        .isEqualTo(continuous.state().voters());
                leaks += continuous.state().voters().now().total()
                                < continuous.state().proposers().total()
                        ? 1
                        : 0;
            }
            finals += continuous.state().finalised().slot().value() > 0 ? 1 : 0;
        }
        assertThat(finals).as("runs in which something became final").isPositive();
        assertThat(leaks > 0).as("weight has leaked").isEqualTo(stall == Stall.LEAK);
    }

    /** Usually most validators; only two for a while, so that weight leaks. */
    private static int[] voters(SplittableRandom random, int block) {
        int most = block > 30 && block < 60 ? 2 : VALIDATORS;
        return IntStream.range(0, most).filter(voter -> random.nextInt(10) > 0).toArray();
    }

    private static Map<PublicKey, Long> stakes(SplittableRandom random) {
        Map<PublicKey, Long> stakes = new TreeMap<>();
        if (random.nextInt(8) == 0) {
            stakes.put(VoteFixture.key(random.nextInt(VALIDATORS + 2)), random.nextLong(3) * 700);
        }
        return stakes;
    }

    @Test
    void anInvalidImageOnlyEverThrowsAMalformedException() {
        BranchFixture branch = new BranchFixture(VALIDATORS, 1, Stall.LEAK);
        for (int slot = 1; slot < 8; slot++) {
            branch.grow(slot, Map.of(VoteFixture.key(7), 5L), 0, 1, 2, 3, 4);
        }
        byte[] image = branch.state().image().toArray();

        for (int length = 0; length < image.length; length++) {
            byte[] cut = Arrays.copyOf(image, length);
            assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> read(cut));
        }
        int refused = 0;
        for (int at = 0; at < image.length; at++) {
            byte[] corrupted = image.clone();
            corrupted[at] ^= (byte) 0x80;
            refused += isRefused(corrupted) ? 1 : 0;
        }
        assertThat(refused).isPositive();
    }

    private static boolean isRefused(byte[] image) {
        try {
            read(image);
            return false;
        } catch (MalformedException e) {
            return true;
        }
    }

    private static void read(byte[] image) throws MalformedException {
        BranchFinality.of(VoteFixture.rules(1, Stall.LEAK), Bytes.wrap(image));
    }
}
