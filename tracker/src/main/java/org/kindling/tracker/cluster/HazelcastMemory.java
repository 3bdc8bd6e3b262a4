package org.kindling.tracker.cluster;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.OutOfMemoryHandler;

/** Treats an {@link OutOfMemoryError} that Hazelcast has caught as uncaught; by default only the member would end. */
public final class HazelcastMemory {
    private HazelcastMemory() {}

    /** Applies to all members in this JVM, so it is only for the program that owns the process. */
    public static void reportErrors() {
        Hazelcast.setOutOfMemoryHandler(new OutOfMemoryHandler() {

            @Override
            public void onOutOfMemory(OutOfMemoryError error, HazelcastInstance[] members) {
                Thread thread = Thread.currentThread();
                thread.getUncaughtExceptionHandler().uncaughtException(thread, error);
            }
        });
    }
}
