package org.kindling.client.wallet;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HashSet;
import java.util.Set;

/** Excludes the other threads of this process from a key or a file. Not reentrant. */
final class ProcessLock {
    private static final Set<Object> HELD = new HashSet<>();

    private ProcessLock() {}

    static <T> T holding(Object name, Wallet.Action<T> action) throws IOException {
        acquire(name);
        try {
            return action.run();
        } finally {
            synchronized (HELD) {
                HELD.remove(name);
                HELD.notifyAll();
            }
        }
    }

    private static void acquire(Object name) throws InterruptedIOException {
        synchronized (HELD) {
            while (!HELD.add(name)) {
                try {
                    HELD.wait();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new InterruptedIOException("interrupted while another thread uses the wallet");
                }
            }
        }
    }
}
