package org.kindling.protocol.bittorrent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.bittorrent.DhtMessage.Method;
import org.kindling.protocol.identity.Endpoint;

final class DhtCodecTest {
    private static final Bytes TRANSACTION = Bytes.of((byte) 'x', (byte) 'y');
    private static final DhtKey SENDER = key("sender-of-20-letters");
    private static final DhtKey TARGET = key("target-of-20-letters");

    private static DhtKey key(String letters) {
        return new DhtKey(Bytes.wrap(letters.getBytes(ISO_8859_1)));
    }

    private static DhtMessage read(String datagram) throws MalformedException {
        return DhtCodec.read(datagram.getBytes(ISO_8859_1));
    }

    @ParameterizedTest
    @EnumSource(names = "UNKNOWN", mode = EnumSource.Mode.EXCLUDE)
    void everyQueryIsReadAsItWasWritten(Method method) throws Exception {
        boolean isAnnounce = method == Method.ANNOUNCE_PEER;
        DhtMessage.Query query = new DhtMessage.Query(
                TRANSACTION,
                SENDER,
                false,
                method,
                method == Method.PING ? SENDER : TARGET,
                isAnnounce ? 7_000 : 0,
                isAnnounce ? Bytes.of((byte) 1) : Bytes.EMPTY);

        assertThat(DhtCodec.read(DhtCodec.write(query))).isEqualTo(query);
    }

    @Test
    void anAnnounceCanLeaveThePortToTheReceiver() throws Exception {
        DhtMessage.Query query =
                new DhtMessage.Query(TRANSACTION, SENDER, false, Method.ANNOUNCE_PEER, TARGET, 0, Bytes.of((byte) 1));

        assertThat(DhtCodec.read(DhtCodec.write(query))).isEqualTo(query);
    }

    @Test
    void aReplyIsReadAsItWasWritten() throws Exception {
        DhtMessage.Reply reply = new DhtMessage.Reply(
                TRANSACTION,
                SENDER,
                List.of(new DhtContact(TARGET, new Endpoint("192.0.2.1", 6_881))),
                List.of(new Endpoint("192.0.2.2", 7_000), new Endpoint("192.0.2.3", 65_535)),
                Bytes.of((byte) 9));

        assertThat(DhtCodec.read(DhtCodec.write(reply))).isEqualTo(reply);
    }

    @Test
    void aQueryIsWrittenAsBep5Says() {
        DhtMessage.Query query =
                new DhtMessage.Query(TRANSACTION, SENDER, true, Method.GET_PEERS, TARGET, 0, Bytes.EMPTY);

        assertThat(new String(DhtCodec.write(query), ISO_8859_1))
                .isEqualTo("d1:ad2:id20:sender-of-20-letters9:info_hash20:target-of-20-letterse1:q9:get_peers2:roi1e"
                        + "1:t2:xy1:y1:qe");
    }

    @Test
    void whatOtherProgramsAddIsIgnored() throws Exception {
        DhtMessage reply = read("d2:ip6:abcdef1:rd2:id20:sender-of-20-letters5:nodes0:6:valuesl18:eighteen-byte-ipv6"
                + "6:" + "\u007f\0\0\1\0\0" + "ee1:t2:xy1:v4:LT201:y1:re");

        assertThat(reply).isInstanceOf(DhtMessage.Reply.class);
        assertThat(((DhtMessage.Reply) reply).peers()).isEmpty();
    }

    @Test
    void anUnknownMethodAndAnErrorAreReadToo() throws Exception {
        assertThat(read("d1:ad2:id20:sender-of-20-letterse1:q4:vote1:t2:xy1:y1:qe"))
                .isInstanceOfSatisfying(
                        DhtMessage.Query.class,
                        query -> assertThat(query.method()).isEqualTo(Method.UNKNOWN));
        assertThat(read("d1:eli203e9:bad tokene1:t2:xy1:y1:ee"))
                .isEqualTo(new DhtMessage.Refusal(TRANSACTION, 203, "bad token"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "hello",
                "le",
                "d1:t2:xye",
                "d1:t2:xy1:y1:qe",
                "d1:ad2:id5:shorte1:q4:ping1:t2:xy1:y1:qe",
                "d1:ad2:id20:sender-of-20-letterse1:q9:get_peers1:t2:xy1:y1:qe",
                "d1:t2:xy1:y1:ze"
            })
    void anythingElseIsMalformed(String datagram) {
        assertThatThrownBy(() -> read(datagram)).isInstanceOf(MalformedException.class);
    }

    @Test
    void aKeyNearAnotherSharesExactlyTheLeadingBits() {
        SplittableRandom random = new SplittableRandom(1);
        for (int shared = 0; shared < 160; shared++) {
            assertThat(SENDER.near(shared, random).sharedBits(SENDER)).isEqualTo(shared);
        }
        assertThat(SENDER.sharedBits(SENDER)).isEqualTo(160);
    }

    @Test
    void theKeyWithMoreSharedBitsIsCloser() {
        SplittableRandom random = new SplittableRandom(2);
        DhtKey near = TARGET.near(20, random);
        DhtKey far = TARGET.near(19, random);

        assertThat(TARGET.compareDistance(near, far)).isNegative();
        assertThat(TARGET.compareDistance(far, near)).isPositive();
        assertThat(TARGET.compareDistance(near, near)).isZero();
    }
}
