package org.kindling.peer.shell.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.tracker.Patience;

final class IndexedRegisterTest {
    private static final Set<Address> ALL =
            IntStream.range(0, 8).mapToObj(TestBlocks::person).collect(Collectors.toSet());

    private final List<Block> chain = TestBlocks.chain(6, 1);
    private PeerFiles files;
    private Store store;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        files = PeerFiles.open(directory, report -> {});
        store = files.store(TestBlocks.SPEC, Runnable::run);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
        files.close();
    }

    @Test
    void itReadsEachBlockOnceAndForgetsAnAbandonedBranch() throws IOException {
        AtomicInteger read = new AtomicInteger();
        IndexedRegister<List<Hash>> register = register(read::incrementAndGet);
        List<Block> branch = TestBlocks.branch(chain.get(0).id(), 2, 1, 1, 1);

        follow(chain.subList(0, 3));
        assertThat(content(register)).hasSize(3);
        follow(chain.subList(3, 6));
        assertThat(register.isComplete(store.index())).isFalse();
        assertThat(content(register)).isEqualTo(chain.stream().map(Block::id).toList());
        assertThat(read).hasValue(6);

        follow(branch);
        assertThat(content(register))
                .containsExactly(chain.get(0).id(), branch.get(0).id());
    }

    @Test
    void aLongReadingTakesSeveralQueries() throws IOException {
        IndexedRegister<List<Hash>> register = register(() -> {
            long start = System.nanoTime();
            Patience.until("a turn is over", () -> System.nanoTime() - start > IndexedRegister.TURN_NANOS);
        });
        AtomicInteger queries = new AtomicInteger();
        follow(chain);

        Future<Void> done = register.catchUp(turn -> {
            queries.incrementAndGet();
            return Future.succeededFuture(turn.apply(store.index()));
        });

        assertThat(done.succeeded()).isTrue();
        assertThat(queries).hasValueGreaterThan(1);
        assertThat(register.isComplete(store.index())).isTrue();
    }

    private static IndexedRegister<List<Hash>> register(Runnable atEach) {
        return new IndexedRegister<>(ALL, ArrayList::new, (blocks, transaction, header) -> {
            atEach.run();
            blocks.add(header.id());
        });
    }

    private List<Hash> content(IndexedRegister<List<Hash>> register) {
        return register.read(store.index(), List::copyOf);
    }

    private void follow(List<Block> blocks) throws IOException {
        store.persist(
                blocks.stream().<StoredEntry>map(StoredEntry.CheckedBlock::new).toList());
        assertThat(store.index().follow(blocks.get(blocks.size() - 1).id(), Integer.MAX_VALUE))
                .isTrue();
    }
}
