package org.kindling.peer.core.consensus.finality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.peer.core.consensus.finality.VoteFixture.checkpoint;
import static org.kindling.peer.core.consensus.finality.VoteFixture.hash;
import static org.kindling.peer.core.consensus.finality.VoteFixture.key;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Voting;

/** The image as the section "State of finality" of the ledger rules lays it out. Headers commit to these bytes. */
final class ImageLayoutTest {
    private static final Checkpoint ROOT = checkpoint(0, 0);
    private static final List<?> ALONE = List.of(List.of(key(0), 1_000L));
    private static final Bytes GENESIS_BLOCK = bytes(List.of(List.of(0L, hash(0))));

    /** A list of lists is written with its count. */
    private static Bytes bytes(Object... parts) {
        return Stream.of(parts).map(ImageLayoutTest::part).reduce(Bytes.EMPTY, Bytes::concat);
    }

    private static Bytes part(Object part) {
        if (part instanceof Long number) {
            return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        }
        if (part instanceof List<?> rows) {
            return rows.stream()
                    .map(row -> bytes(((List<?>) row).toArray()))
                    .reduce(
                            Bytes.wrap(ByteBuffer.allocate(Integer.BYTES)
                                    .putInt(rows.size())
                                    .array()),
                            Bytes::concat);
        }
        if (part instanceof Checkpoint checkpoint) {
            return bytes(checkpoint.slot().value(), checkpoint.block());
        }
        return part instanceof Hash hash ? hash.bytes() : part instanceof PublicKey key ? key.bytes() : (Bytes) part;
    }

    /** A second validator has a stake of 1 in each set, unless the first has none there. */
    private static Bytes atGenesis(long stake, long stakeBefore, long leaked, Bytes blocks, Bytes votes) {
        return bytes(
                bytes(0L, ROOT, ROOT, 0L),
                List.of(
                        List.of(key(0), stake, stakeBefore, leaked),
                        List.of(key(1), stake == 0 ? 0L : 1L, stakeBefore == 0 ? 0L : 1L, 0L)),
                List.of(),
                bytes(blocks, List.of(List.of(0L, ALONE, ALONE)), List.of(List.of(ROOT))),
                votes);
    }

    private static BranchFinality read(Bytes image) throws MalformedException {
        return BranchFinality.of(VoteFixture.rules(1, Voting.Stall.WAIT), image);
    }

    @Test
    void theImageHasEachPartInItsPlace() {
        BranchFixture branch = new BranchFixture(1, 1, Voting.Stall.WAIT);
        branch.grow(1, Map.of(key(1), 700L));
        branch.grow(2, 0);
        Checkpoint one = checkpoint(1, 1);

        assertThat(branch.state().image())
                .isEqualTo(bytes(
                        bytes(2L, one, ROOT, 0L),
                        List.of(List.of(key(0), 1_000L, 1_000L, 0L)),
                        List.of(List.of(1L, key(1), 700L)),
                        List.of(List.of(0L, hash(0)), List.of(1L, hash(1))),
                        List.of(List.of(0L, ALONE, ALONE)),
                        List.of(List.of(ROOT), List.of(one)),
                        List.of(List.of(1L, List.of(List.of(ROOT, one, List.of(List.of(key(0)))))))));
    }

    @Test
    void anImpossibleImageIsRefused() throws MalformedException {
        Bytes none = bytes(List.of());
        assertThat(read(atGenesis(1_000, 1_000, 64, GENESIS_BLOCK, none)).stakeOf(key(0)))
                .isEqualTo(1_000);

        Map<String, Bytes> impossible = Map.of(
                "no stake", atGenesis(0, 1_000, 0, GENESIS_BLOCK, none),
                "a negative stake", atGenesis(-1, 1_000, 0, GENESIS_BLOCK, none),
                "no previous stake", atGenesis(1_000, 0, 0, GENESIS_BLOCK, none),
                "more leaked than all", atGenesis(1_000, 1_000, 65, GENESIS_BLOCK, none),
                "less leaked than nothing", atGenesis(1_000, 1_000, -1, GENESIS_BLOCK, none),
                "no block", atGenesis(1_000, 1_000, 0, none, none),
                "a negative count", atGenesis(1_000, 1_000, 0, GENESIS_BLOCK, Bytes.fromHex("ffffffff")),
                "a byte after the end", atGenesis(1_000, 1_000, 0, GENESIS_BLOCK, Bytes.fromHex("0000000000")));

        assertThat(impossible)
                .allSatisfy(
                        (what, image) -> assertThatThrownBy(() -> read(image)).isInstanceOf(MalformedException.class));
    }

    @Test
    void whileCheckpointsBecomeFinalTheLast32AreRecent() {
        BranchFixture branch = new BranchFixture(1, 1, Voting.Stall.WAIT);
        for (int slot = 1; slot <= 50; slot++) {
            branch.grow(slot, 0);
        }

        assertThat(recent(branch)).isEqualTo(new Recent(slots(18, 49), List.of(0L), slots(19, 49), slots(19, 49)));
    }

    /** The stake of validator 1 changes, which gives new electorates in the slots 4 and 7. */
    @Test
    void inAStallThe32CheckpointsAfterTheJustifiedOneStayRecent() {
        BranchFixture branch = new BranchFixture(2, 1, Voting.Stall.WAIT);
        branch.grow(1, Map.of(key(1), 900L));
        for (int slot = 2; slot <= 100; slot++) {
            branch.grow(slot, slot <= 10 ? new int[] {0, 1} : new int[] {0});
        }

        assertThat(recent(branch))
                .isEqualTo(new Recent(slots(9, 41, 68, 99), List.of(7L), List.of(9L), slots(10, 41, 69, 99)));
    }

    private record Recent(List<Long> blocks, List<Long> electorates, List<Long> justified, List<Long> votes) {}

    /** @param bounds the first and the last slot of each range */
    private static List<Long> slots(long... bounds) {
        return IntStream.range(0, bounds.length / 2)
                .boxed()
                .flatMap(range -> LongStream.rangeClosed(bounds[2 * range], bounds[2 * range + 1])
                        .boxed())
                .toList();
    }

    private static Recent recent(BranchFixture branch) {
        FinalityImageReader in = new FinalityImageReader(
                branch.state().image().slice(96, branch.state().image().size()));
        ValidatorWeights.read(in);
        in.each(() -> {
            throw new AssertionError("a change still waits");
        });
        return new Recent(
                slotsOf(in, in::hash),
                slotsOf(in, in::electorate),
                slotsOf(in, in::hash),
                slotsOf(
                        in,
                        () -> in.each(() -> {
                            in.checkpoint();
                            in.checkpoint();
                            in.each(in::key);
                        })));
    }

    /** Reads a list whose elements begin with a slot. */
    private static List<Long> slotsOf(FinalityImageReader in, Runnable rest) {
        List<Long> slots = new ArrayList<>();
        in.each(() -> {
            slots.add(in.number());
            rest.run();
        });
        return slots;
    }
}
