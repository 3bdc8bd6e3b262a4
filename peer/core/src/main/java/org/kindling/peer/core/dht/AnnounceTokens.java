package org.kindling.peer.core.dht;

import java.nio.charset.StandardCharsets;
import java.util.random.RandomGenerator;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyedHash;

/**
 * Tokens that prove that an announce comes from the address it names: a keyed hash of the address, valid for five to
 * ten minutes.
 */
final class AnnounceTokens {
    private static final long PERIOD_MILLIS = 5 * 60_000L;
    private static final int SECRET_BYTES = 16;
    private static final int TOKEN_BYTES = 8;

    private final RandomGenerator random;
    private KeyedHash current;
    private KeyedHash previous;
    private long renewedMillis;

    AnnounceTokens(RandomGenerator random, long nowMillis) {
        this.random = random;
        this.current = secret();
        this.previous = current;
        this.renewedMillis = nowMillis;
    }

    private KeyedHash secret() {
        return new KeyedHash(Bytes.random(random, SECRET_BYTES));
    }

    Bytes of(String host, long nowMillis) {
        if (nowMillis - renewedMillis >= PERIOD_MILLIS) {
            previous = current;
            current = secret();
            renewedMillis = nowMillis;
        }
        return token(current, host);
    }

    boolean isValid(Bytes token, String host, long nowMillis) {
        return token.equals(of(host, nowMillis)) || token.equals(token(previous, host));
    }

    private static Bytes token(KeyedHash secret, String host) {
        return Bytes.wrap(secret.of(host.getBytes(StandardCharsets.US_ASCII))).slice(0, TOKEN_BYTES);
    }
}
