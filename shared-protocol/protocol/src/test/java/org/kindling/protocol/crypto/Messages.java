package org.kindling.protocol.crypto;

import java.nio.ByteBuffer;
import java.util.function.Predicate;

/** Searches for messages whose signatures have a certain property. */
final class Messages {
    private static final int TRIES_MAX = 10_000_000;

    private Messages() {}

    /** The first of the four-byte messages 0, 1, 2, … that meets the condition. */
    static byte[] firstWhere(Predicate<byte[]> condition) {
        for (int number = 0; number < TRIES_MAX; number++) {
            byte[] message = ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
            if (condition.test(message)) {
                return message;
            }
        }
        throw new AssertionError("no message meets the condition");
    }
}
