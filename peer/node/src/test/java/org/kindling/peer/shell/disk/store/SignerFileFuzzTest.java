package org.kindling.peer.shell.disk.store;

import com.code_intelligence.jazzer.junit.FuzzTest;

/** Any input is no record, or one that survives encoding and decoding. */
class SignerFileFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void content(byte[] content) {
        SignerFileTest.assertNoRecordOrStable(content);
    }
}
