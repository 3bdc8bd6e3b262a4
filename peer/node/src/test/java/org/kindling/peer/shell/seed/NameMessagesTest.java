package org.kindling.peer.shell.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.identity.IpAddress;

final class NameMessagesTest {
    private static final NameMessages OWN = NameMessagesFuzzTest.OWN;
    private static final NameMessages RIVAL =
            new NameMessages("A.local", IpAddress.parse("fd00::2").orElseThrow());
    private static final String NAME = "0161056c6f63616c00";

    @Test
    void anNsecRecordNamesTheOnlyTypeThatExists() {
        assertThat(hex(OWN.announcement())).endsWith(NAME + "002f800100000078000c" + NAME + "000140");
        assertThat(hex(RIVAL.announcement())).endsWith("000400000008");
        assertThat(hex(OWN.oneShotAnswer(7, 28)))
                .isEqualTo("000784000001000000000001" + NAME + "001c0001" + NAME + "002f00010000000a000c" + NAME
                        + "000140");
    }

    @Test
    void onlyALiveAnswerForTheSameNameIsAClaim() {
        ByteBuffer other = new NameMessages("b.local", RIVAL.address()).announcement();

        assertThat(OWN.read(RIVAL.announcement()).orElseThrow().claimed()).containsExactly(RIVAL.address());
        assertThat(List.of(RIVAL.goodbye(), RIVAL.query(), other))
                .allSatisfy(message ->
                        assertThat(OWN.read(message).orElseThrow().claimed()).isEmpty());
    }

    @Test
    void damagedMessagesAreIgnoredOrRead() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 5_000; i++) {
            ByteBuffer message = random.nextBoolean() ? RIVAL.announcement() : RIVAL.query();
            message.put(random.nextInt(message.limit()), (byte) random.nextInt());
            NameMessagesFuzzTest.check(message.limit(message.limit() - random.nextInt(2)));
        }
    }

    private static String hex(ByteBuffer message) {
        return ByteBufUtil.hexDump(Unpooled.wrappedBuffer(message));
    }
}
