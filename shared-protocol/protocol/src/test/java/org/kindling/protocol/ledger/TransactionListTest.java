package org.kindling.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MerkleTree;

class TransactionListTest {
    private final List<Transaction> source =
            new ArrayList<>(List.of(Samples.transfer(0), Samples.transfer(1), Samples.transfer(2)));
    private final TransactionList list = TransactionList.of(source);

    @Test
    void itEqualsAnyListOfTheSameTransactionsAndDescribesThem() {
        List<Hash> ids = source.stream().map(Transaction::id).toList();

        assertThat(list).isEqualTo(source).hasSameHashCodeAs(source).containsExactlyElementsOf(source);
        assertThat(list.root()).isEqualTo(MerkleTree.rootOfHashes(ids));
        assertThat(list.shortIds())
                .containsExactly(source.stream().mapToLong(Transaction::shortId).toArray());
        assertThat(list.sizeBytes())
                .isEqualTo(source.stream().mapToInt(Transaction::sizeBytes).sum());
    }

    @Test
    void itCannotBeChanged() {
        Transaction first = source.get(0);

        source.clear();
        list.shortIds()[0] = 0;

        assertThatThrownBy(list::clear).isInstanceOf(UnsupportedOperationException.class);
        assertThat(list).hasSize(3).startsWith(first);
        assertThat(list.shortIds()).startsWith(first.shortId());
    }

    @Test
    void theRootIsComputedOnceForASharedList() {
        Hash root = list.root();

        assertThat(Block.transactionRoot(list)).isSameAs(root);
    }
}
