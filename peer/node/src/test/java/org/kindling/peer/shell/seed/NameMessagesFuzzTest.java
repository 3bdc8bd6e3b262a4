package org.kindling.peer.shell.seed;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.ByteBuffer;
import org.kindling.protocol.identity.IpAddress;

/** Any datagram is ignored or read, and its answer claims no other address. */
final class NameMessagesFuzzTest {
    static final NameMessages OWN =
            new NameMessages("a.local", IpAddress.parse("10.0.0.1").orElseThrow());

    @FuzzTest(maxDuration = "30s")
    void datagram(byte[] received) {
        check(ByteBuffer.wrap(received));
    }

    static void check(ByteBuffer received) {
        OWN.read(received)
                .ifPresent(heard -> heard.asked()
                        .forEach(type -> assertThat(OWN.read(OWN.oneShotAnswer(heard.id(), type))
                                        .orElseThrow()
                                        .claimed())
                                .isSubsetOf(OWN.address())));
    }
}
