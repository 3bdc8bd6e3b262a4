package org.kindling.peer.shell.disk.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.protocol.ledger.Block;

final class ReadAheadTest {
    private final List<Block> chain = TestBlocks.chain(3, ReadAhead.TRANSACTIONS_MIN);
    private final List<Integer> reads = new ArrayList<>();
    private final List<Runnable> queued = new ArrayList<>();

    private Optional<Block> read(int number) {
        reads.add(number);
        return Optional.of(chain.get(number));
    }

    @Test
    void aBlockThatWasReadAheadIsNotReadAgain() {
        try (ReadAhead<Integer> reader = new ReadAhead<>(this::read, Runnable::run)) {
            assertThat(reader.read(0, Optional.of(1))).contains(chain.get(0));
            assertThat(reads).containsExactly(0, 1);

            assertThat(reader.read(1, Optional.empty())).contains(chain.get(1));
        }

        assertThat(reads).containsExactly(0, 1);
    }

    @Test
    void anotherBlockThanExpectedIsReadWhenItIsNeeded() {
        try (ReadAhead<Integer> reader = new ReadAhead<>(this::read, Runnable::run)) {
            reader.read(0, Optional.of(1));

            assertThat(reader.read(2, Optional.empty())).contains(chain.get(2));
        }
    }

    @Test
    void busyThreadsDelayNothingAndReadNothingAfterTheEnd() {
        try (ReadAhead<Integer> reader = new ReadAhead<>(this::read, queued::add)) {
            reader.read(0, Optional.of(1));
            assertThat(reader.read(1, Optional.of(2))).contains(chain.get(1));
        }

        queued.forEach(Runnable::run);

        assertThat(queued).hasSize(2);
        assertThat(reads).containsExactly(0, 1);
    }

    @Test
    void withoutThreadsAllBlocksAreRead() {
        try (ReadAhead<Integer> reader = new ReadAhead<>(this::read, task -> {
            throw new RejectedExecutionException();
        })) {
            reader.read(0, Optional.of(1));

            assertThat(reader.read(1, Optional.of(2))).contains(chain.get(1));
        }
    }

    @Test
    void aFailureReachesTheCallerWhenItNeedsThatBlock() {
        try (ReadAhead<Integer> reader = new ReadAhead<>(this::read, Runnable::run)) {
            assertThat(reader.read(2, Optional.of(3))).contains(chain.get(2));

            assertThatThrownBy(() -> reader.read(3, Optional.empty())).isInstanceOf(IndexOutOfBoundsException.class);
        }
    }
}
