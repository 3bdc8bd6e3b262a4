package org.kindling.peer.shell.portmap;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;

/** Any input is refused, or yields only values within the rules. */
class RouterAnswersFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void datagram(byte[] input) {
        RouterAnswersTest.checkDatagram(input);
    }

    @FuzzTest(maxDuration = "60s")
    void http(byte[] input) {
        RouterAnswersTest.checkHttp(input);
    }

    @FuzzTest(maxDuration = "60s")
    void description(byte[] input) {
        RouterAnswersTest.checkDescription(input);
    }

    @FuzzTest(maxDuration = "60s")
    void name(byte[] input) {
        RouterAnswersTest.checkName(new String(input, StandardCharsets.UTF_8));
    }

    @FuzzTest(maxDuration = "60s")
    void routes(byte[] input) {
        RouterAnswersTest.checkRoutes(input);
    }
}
