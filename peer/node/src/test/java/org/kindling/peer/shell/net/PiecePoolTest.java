package org.kindling.peer.shell.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.kindling.protocol.file.Content;

final class PiecePoolTest {
    /** No peer of another test asks for this size. */
    private static final int SIZE = 17 * Content.PIECE_BYTES;

    @Test
    void noArrayHasTwoUsers() {
        byte[] foreign = new byte[SIZE];
        byte[] lent = PiecePool.borrow(SIZE);

        PiecePool.giveBack(lent);
        PiecePool.giveBack(lent);
        PiecePool.giveBack(foreign);

        assertThat(PiecePool.borrow(SIZE)).isNotSameAs(foreign).isNotSameAs(PiecePool.borrow(SIZE));
    }
}
