package org.kindling.peer.core.chain.trie;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.message.SnapshotStep;

class TrieAssemblyTest {
    private static final int ACCOUNTS = 3 * SnapshotStep.Chunk.ACCOUNTS_MAX;

    private final Random random = new Random(43);
    private final StateTrie trie = randomTrie();
    private final TrieAssembly assembly = new TrieAssembly(trie.root(), Bytes.EMPTY);

    private StateTrie randomTrie() {
        StateTrie made = StateTrie.EMPTY;
        for (int i = 0; i < ACCOUNTS; i++) {
            byte[] address = new byte[Address.SIZE];
            random.nextBytes(address);
            made = made.with(new Address(Bytes.wrap(address)), new Account(Amount.of(1 + i), random.nextInt(3)));
        }
        return made;
    }

    private SnapshotStep.Chunk anyMissing() {
        List<Long> missing = List.copyOf(assembly.missing());
        return trie.chunk(new SnapshotStep.GetChunk(Hash.ZERO, missing.get(random.nextInt(missing.size()))))
                .orElseThrow();
    }

    @Test
    void chunksInAnyOrderGiveTheTrieAndNoAlteredOneIsTaken() {
        while (assembly.trie().isEmpty()) {
            SnapshotStep.Chunk chunk = anyMissing();
            assertThat(altered(chunk)).noneMatch(assembly::add);
            assertThat(assembly.add(chunk)).isTrue();
        }

        assertThat(assembly.trie().orElseThrow().root()).isEqualTo(trie.root());
        assertThat(assembly.trie().orElseThrow().accounts()).isEqualTo(ACCOUNTS);
        assertThat(assembly.progress()).isEqualTo(1);
    }

    private List<SnapshotStep.Chunk> altered(SnapshotStep.Chunk chunk) {
        SnapshotStep.Chunk empty = new SnapshotStep.Chunk(chunk.name(), List.of(), List.of());
        if (!chunk.halves().isEmpty()) {
            return List.of(
                    empty,
                    new SnapshotStep.Chunk(
                            chunk.name(),
                            List.of(chunk.halves().get(1), chunk.halves().get(0)),
                            List.of()));
        }
        int at = random.nextInt(chunk.accounts().size());
        SnapshotStep.Entry entry = chunk.accounts().get(at);
        List<SnapshotStep.Entry> fewer = new ArrayList<>(chunk.accounts());
        fewer.remove(at);
        List<SnapshotStep.Entry> other = new ArrayList<>(chunk.accounts());
        other.set(
                at,
                new SnapshotStep.Entry(
                        entry.address(),
                        new Account(entry.account().balance(), entry.account().nonce() + 1)));
        return List.of(
                empty,
                new SnapshotStep.Chunk(chunk.name(), List.of(), fewer),
                new SnapshotStep.Chunk(chunk.name(), List.of(), other));
    }
}
