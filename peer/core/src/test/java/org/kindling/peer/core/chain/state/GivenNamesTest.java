package org.kindling.peer.core.chain.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;

final class GivenNamesTest {
    private static final PublicKey ALICE = BlockFixture.ALICE.publicKey();
    private static final PublicKey BOB = BlockFixture.BOB.publicKey();

    private final GivenNames names = new GivenNames();

    private Transaction add(Payload payload) {
        Transaction transaction = BlockFixture.order(BlockFixture.ALICE, 0, 0, payload);
        names.add(transaction);
        return transaction;
    }

    @Test
    void theLatestRenameGivesTheName() {
        add(new PayloadV2.Rename(ALICE, "Anna"));
        Transaction latest = add(new PayloadV2.Rename(ALICE, "Alice"));

        assertThat(names.of(ALICE)).contains(new GivenNames.Name("Alice", latest.id()));
        assertThat(names.keys()).containsExactly(ALICE);
        assertThat(names.shown(BOB)).isEmpty();
    }

    @Test
    void aForkBringsANameOnlyToAMemberThatHasNone() {
        add(new PayloadV2.Rename(ALICE, "Alice"));
        add(new PayloadV2.Rename(BOB, ""));

        List<Inheritance.Member> members =
                List.of(new Inheritance.Member(ALICE, "Anna"), new Inheritance.Member(BOB, "Bob"));
        add(new PayloadV2.Inherit(new Inheritance.Part(List.of(), members, List.of()), List.of()));

        assertThat(List.of(names.shown(ALICE), names.shown(BOB))).containsExactly("Alice", "Bob");
    }
}
