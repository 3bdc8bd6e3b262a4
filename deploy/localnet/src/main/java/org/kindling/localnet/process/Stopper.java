package org.kindling.localnet.process;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A stop flag, and a pause that ends early when it is set. */
public final class Stopper {
    private final CountDownLatch latch = new CountDownLatch(1);

    public void stop() {
        latch.countDown();
    }

    public boolean isStopped() {
        return latch.getCount() == 0;
    }

    /** @return whether {@link #stop} was called */
    public boolean pause(long millis) {
        try {
            return latch.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            latch.countDown();
            return true;
        }
    }
}
