package org.kindling.peer.club.files;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;

class ByteRangeFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void noRangeLeavesTheFile(byte[] text) {
        ByteRangeTest.assertWithin("bytes=" + new String(text, StandardCharsets.ISO_8859_1), text.length / 2);
    }
}
