package org.kindling.peer.core.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.session.RemotePeer.inbound;
import static org.kindling.peer.core.session.RemotePeer.outbound;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.message.Message;

class LinkRateLimiterTest {
    private static final Limits LIMITS = Limits.standard();
    private static final int LARGEST_FRAME = 1 << 20;
    private static final Message BLOCK = new Message.FullBlock(new BlockFixture().next(new BlockFixture().genesis()));

    private final Sessions sessions =
            new Sessions(RemotePeer.numbered(0).node(), RemotePeer.NETWORK, LIMITS, new SplittableRandom(1));

    private void establish(LinkId link) {
        sessions.connected(RemotePeer.numbered(1).on(link), 0, false);
        sessions.handshake(link, RemotePeer.numbered(1).hello(), 0);
    }

    @Test
    void requestedBlocksAreNeverTooFast() {
        establish(outbound(1));
        List<Hash> asked = Collections.nCopies(8, Hash.ZERO);

        for (int i = 0; i < 100_000 / 8; i++) {
            sessions.sent(outbound(1), new Message.GetBlocks(asked), 1);
            for (int block = 0; block < 8; block++) {
                assertThat(sessions.refusalOf(outbound(1), BLOCK, LARGEST_FRAME, 1))
                        .isEmpty();
            }
        }
    }

    @Test
    void aRequestPermitsNoResponsesOfAnotherKind() {
        establish(inbound(1));
        for (int i = 0; i < 16; i++) {
            sessions.sent(inbound(1), new Message.IWant(Collections.nCopies(Message.IDS_MAX, Hash.ZERO)), 0);
        }

        assertThat(admitted(BLOCK, LARGEST_FRAME, 1))
                .isEqualTo((int) (LIMITS.links().bytesBurst() / LARGEST_FRAME));
    }

    @Test
    void requestedTransactionsCountInBytes() {
        establish(inbound(1));
        sessions.sent(inbound(1), new Message.IWant(Collections.nCopies(Message.IDS_MAX, Hash.ZERO)), 0);

        assertThat(admitted(new Message.Transactions(List.of()), LARGEST_FRAME, 1))
                .isEqualTo((int) (LIMITS.links().bytesBurst() / LARGEST_FRAME));
    }

    @Test
    void aLateResponseCountsAsAnOrdinaryMessage() {
        establish(inbound(1));
        sessions.sent(inbound(1), new Message.GetHeaders(List.of()), 0);

        assertThat(admitted(new Message.Headers(List.of()), 10, LIMITS.sync().headersTimeoutMillis()))
                .isEqualTo(LIMITS.links().messagesBurst());
    }

    @Test
    void unrequestedRecordsAreRefused() {
        establish(inbound(1));
        Message records = new Message.Peers(List.of(), new Message.Reach(0, 0));
        sessions.sent(inbound(1), new Message.GetPeers(8), 0);

        assertThat(sessions.refusalOf(inbound(1), records, 300, 1)).isEmpty();
        assertThat(sessions.refusalOf(inbound(1), records, 300, 1)).contains(Fault.UNASKED);
    }

    @Test
    void theRecordOfTheRemoteEndNeedsNoRequest() {
        establish(inbound(1));
        Message.Reach reach = new Message.Reach(0, 0);

        Message own = new Message.Peers(List.of(RemotePeer.numbered(1).record()), reach);
        Message other = new Message.Peers(List.of(RemotePeer.numbered(2).record()), reach);

        assertThat(sessions.refusalOf(inbound(1), own, 300, 1)).isEmpty();
        assertThat(sessions.refusalOf(inbound(1), other, 300, 1)).contains(Fault.UNASKED);
    }

    @Test
    void aRequestCountsByItsItems() {
        establish(inbound(1));
        List<Hash> many = Collections.nCopies(Message.BLOCKS_ASKED_MAX, Hash.ZERO);

        assertThat(admitted(new Message.GetBlocks(many), 2_000, 1))
                .isEqualTo(LIMITS.links().questionsBurst() / Message.BLOCKS_ASKED_MAX);
    }

    @Test
    void sentResponsesAreBounded() {
        establish(inbound(1));
        int served = 0;
        while (sessions.allowsResponse(inbound(1), LARGEST_FRAME, 1)) {
            served++;
        }

        assertThat(served).isEqualTo((int) (LIMITS.links().bytesBurst() / LARGEST_FRAME));
        assertThat(sessions.allowsResponse(inbound(1), LARGEST_FRAME, 1_000)).isTrue();
    }

    private int admitted(Message message, int sizeBytes, long nowMillis) {
        int admitted = 0;
        while (sessions.refusalOf(inbound(1), message, sizeBytes, nowMillis).isEmpty()) {
            admitted++;
        }
        return admitted;
    }

    @Test
    void fourThousandBlockRequestsPerSecondAreAllowed() {
        establish(inbound(1));
        Message one = new Message.GetBlocks(List.of(Hash.ZERO));

        for (int i = 0; i < 100_000; i++) {
            assertThat(sessions.refusalOf(inbound(1), one, 50, i / 4)).isEmpty();
        }
    }

    @Test
    void twoThousandTransactionsPerSecondAreAllowed() {
        establish(inbound(1));

        for (int i = 0; i < 100_000; i++) {
            assertThat(sessions.refusalOf(inbound(1), new Message.Transactions(List.of()), 250, i / 2))
                    .isEmpty();
        }
    }

    @Test
    void aFloodOfMessagesClosesTheLink() {
        establish(inbound(1));
        int admitted = 0;
        Penalty penalty = Penalty.IGNORE;
        while (penalty == Penalty.IGNORE && admitted < 1_000_000) {
            if (sessions.refusalOf(inbound(1), new Message.Graft(), 10, 0).isEmpty()) {
                admitted++;
            } else {
                penalty = sessions.penalise(inbound(1), Fault.TOO_FAST, 0);
            }
        }

        assertThat(penalty).isEqualTo(Penalty.CLOSE);
        assertThat(admitted).isEqualTo(LIMITS.links().messagesBurst());
    }

    @Test
    void aFloodOfBytesIsTooFast() {
        establish(inbound(1));
        int admitted = 0;
        while (sessions.refusalOf(inbound(1), new Message.Transactions(List.of()), LARGEST_FRAME, 0)
                .isEmpty()) {
            admitted++;
        }

        assertThat(admitted).isEqualTo((int) (LIMITS.links().bytesBurst() / LARGEST_FRAME));
        assertThat(sessions.refusalOf(inbound(1), new Message.Ping(1), 10, 1_000))
                .isEmpty();
    }

    @Test
    void unexpectedResponsesCountAsOrdinaryMessages() {
        establish(inbound(1));
        sessions.sent(inbound(1), new Message.GetHeaders(List.of()), 0);
        int admitted = 0;
        while (sessions.refusalOf(inbound(1), new Message.Headers(List.of()), 10, 0)
                .isEmpty()) {
            admitted++;
        }

        assertThat(admitted).isEqualTo(LIMITS.links().messagesBurst() + 1);
    }

    @Test
    void expectedResponsesAreBounded() {
        establish(inbound(1));
        for (int i = 0; i < 1_000; i++) {
            sessions.sent(inbound(1), new Message.IWant(Collections.nCopies(Message.IDS_MAX, Hash.ZERO)), 0);
        }
        int admitted = 0;
        while (sessions.refusalOf(inbound(1), new Message.Transactions(List.of()), 10, 0)
                .isEmpty()) {
            admitted++;
        }

        assertThat(admitted)
                .isEqualTo(LIMITS.links().answersOwedMax() + LIMITS.links().messagesBurst());
    }
}
