package org.kindling.peer.shell.disk.store;

import com.code_intelligence.jazzer.junit.FuzzTest;
import org.kindling.protocol.MalformedException;

/** Any input is refused, or decodes to a list that survives encoding and decoding. */
class DroppedFileFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void content(byte[] content) throws MalformedException {
        DroppedFileTest.assertRefusedOrStable(content);
    }
}
