package org.kindling.peer.core.chain.trie;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.message.SnapshotStep;

final class MasksTest {
    private static final Bytes SECRET = Hash.ZERO.bytes();

    private final Masks masks = new Masks(SECRET);
    private final Random random = new Random(72);

    private Address anyAddress() {
        return new Address(Bytes.random(random, Address.SIZE));
    }

    private StateTrie trieOf(int accounts) {
        StateTrie trie = new StateTrie(null, masks);
        for (int i = 0; i < accounts; i++) {
            trie = trie.with(anyAddress(), new Account(Amount.of(1 + i), 0));
        }
        return trie;
    }

    /** A leaf whose made-up key shares so many bits with that of the address. */
    private TrieLeaf near(Address address, int bits) {
        byte[] key = address.stateKey().toArray();
        key[bits / 8] ^= (byte) (0x80 >> bits % 8);
        return new TrieLeaf(Hash.of(key), anyAddress(), 7, 0);
    }

    @Test
    void theRootIsThatOfTheSpecification() {
        StateTrie trie = new StateTrie(null, masks)
                .with(new Address(SECRET.slice(0, Address.SIZE)), new Account(Amount.of(5), 1));

        assertThat(trie.root().hex()).isEqualTo("68d4485666689d25a7a936cfdb68e4fe089fa2418f0a4fa92a8ef5966f68161a");
    }

    @Test
    void anAddressAimedAtALeafHasAProofThatDoesNotShowIt() {
        for (int bits = 0; bits < Masks.DEPTH; bits++) {
            Address aimed = anyAddress();
            TrieLeaf leaf = near(aimed, bits);
            StateTrie trie = new StateTrie(leaf, masks);

            AccountProof proof = trie.proof(aimed);

            assertThat(proof.verify(trie.root(), aimed)).contains(Account.EMPTY);
            assertThat(proof.end()).isEmpty();
            if (bits <= Masks.FIRST_MASK) {
                assertThat(proof.siblings())
                        .as("for a right guess without the secret")
                        .doesNotContain(leaf.hash(), new Masks(Bytes.EMPTY).above(leaf, bits + 1));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 63, 64, 70, 78, 79, 80, 81, 255})
    void aCloseNeighbourComesAndGoes(int bits) {
        Address own = anyAddress();
        Account account = new Account(Amount.of(3), 1);
        StateTrie alone = trieOf(3).with(own, account);
        Hash before = alone.root();
        TrieLeaf other = near(own, bits);

        StateTrie both = alone.withAll(List.of(other));

        assertThat(both.proof(own).verify(both.root(), own)).contains(account);
        assertThat(both.withAll(List.of(new TrieLeaf(other.key(), other.address(), 0, 0)))
                        .root())
                .isEqualTo(before);
    }

    @Test
    void noPartOfAPathProvesAPresentAccountAbsent() {
        StateTrie trie = trieOf(10);

        trie.forEach((address, account) -> {
            List<Hash> siblings = trie.proof(address).siblings();
            for (int length = 0; length <= siblings.size(); length++) {
                assertThat(new AccountProof(siblings.subList(0, length), List.of()).verify(trie.root(), address))
                        .isEmpty();
            }
        });
    }

    @Test
    void chunksGiveTheMaskedTrie() {
        StateTrie trie = trieOf(SnapshotStep.Chunk.ACCOUNTS_MAX + 1);
        Address added = anyAddress();
        Account account = new Account(Amount.of(1), 0);

        StateTrie copy = completed(new TrieAssembly(trie.root(), SECRET), trie);

        assertThat(copy.with(added, account)).isEqualTo(trie.with(added, account));
    }

    @Test
    void halvesOfOneLeafLeaveNoBranch() {
        TrieLeaf leaf = new TrieLeaf(anyAddress(), new Account(Amount.of(1), 0));
        StateTrie trie = new StateTrie(leaf, masks);
        TrieAssembly assembly = new TrieAssembly(trie.root(), SECRET);
        List<Hash> halves = new ArrayList<>(List.of(Hash.ZERO));
        halves.add(leaf.keyBit(0), masks.above(leaf, 1));

        assertThat(assembly.add(new SnapshotStep.Chunk(new SnapshotStep.GetChunk(Hash.ZERO, 1), halves, List.of())))
                .isTrue();

        assertThat(completed(assembly, trie).maskedFor(new ClubFixture().spec()).root())
                .as("once the masks are off")
                .isEqualTo(leaf.hash());
    }

    private static StateTrie completed(TrieAssembly assembly, StateTrie source) {
        while (assembly.trie().isEmpty()) {
            long path = assembly.missing().iterator().next();
            assertThat(assembly.add(source.chunk(new SnapshotStep.GetChunk(Hash.ZERO, path))
                            .orElseThrow()))
                    .isTrue();
        }
        return assembly.trie().orElseThrow();
    }
}
