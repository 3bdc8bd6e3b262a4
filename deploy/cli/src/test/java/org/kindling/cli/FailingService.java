package org.kindling.cli;

import com.hazelcast.instance.impl.OutOfMemoryErrorDispatcher;
import io.netty.channel.DefaultEventLoop;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.peer.shell.workers.Workers;
import org.kindling.tracker.Patience;

/** Runs the command after its first argument, which names what goes wrong once the file {@code fail} exists. */
final class FailingService {
    private static Object[] kept = {};

    enum Failure {
        HEAP_IN_HANDLER,
        DIRECT_MEMORY_IN_HANDLER,
        HEAP_IN_HAZELCAST,
        HEAP_STAYS_FULL,
        EVENT_LOOP_ENDS,
        WORKER_ENDS,
        OTHER_THREAD_ENDS,
        WORK_AFTER_SIGNAL
    }

    private FailingService() {}

    public static void main(String[] args) throws Exception {
        new Thread(() -> Main.main(Arrays.copyOfRange(args, 1, args.length))).start();
        Patience.until("the test asks for the failure", () -> Files.exists(Path.of("fail")));
        switch (Failure.valueOf(args[0])) {
            case HEAP_IN_HANDLER -> Vertx.vertx().runOnContext(now -> kept = new Object[1 << 30]);
            case DIRECT_MEMORY_IN_HANDLER ->
                Vertx.vertx().runOnContext(now -> kept = new Object[] {ByteBuffer.allocateDirect(1 << 30)});
            case HEAP_IN_HAZELCAST -> OutOfMemoryErrorDispatcher.onOutOfMemory(new OutOfMemoryError("test"));
            case HEAP_STAYS_FULL -> fillHeap();
            case EVENT_LOOP_ENDS -> breakEventLoop();
            case WORKER_ENDS -> Workers.ofCores().urgent().execute(FailingService::fail);
            case OTHER_THREAD_ENDS -> fail();
            case WORK_AFTER_SIGNAL -> {
                Workers closed = Workers.ofCores();
                closed.close();
                System.err.println("waits for the signal");
                ShutdownSignal.await();
                closed.disks().execute(() -> {});
            }
        }
    }

    private static void fail() {
        throw new IllegalStateException("test");
    }

    /** Swallows the error, and leaves enough for an idle service. */
    private static void fillHeap() {
        try {
            while (true) {
                kept = new Object[] {kept, new byte[1 << 17]};
            }
        } catch (OutOfMemoryError swallowed) {
            kept = (Object[]) kept[0];
        }
    }

    /** Netty catches what a task throws, so this breaks the loop itself. */
    private static void breakEventLoop() {
        new DefaultEventLoop() {
            @Override
            protected void run() {
                fail();
            }
        }.execute(() -> {});
    }
}
