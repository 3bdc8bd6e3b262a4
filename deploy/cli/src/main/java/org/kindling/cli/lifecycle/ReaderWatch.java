package org.kindling.cli.lifecycle;

import io.netty.channel.IoEvent;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.ExitCode;

/**
 * Notices that the reader of a pipe at stdout has ended, such as {@code head}, without writing to it. Works on Linux,
 * where epoll reports an error at a pipe without readers.
 *
 * <p>Rationale: the JVM ignores SIGPIPE, and a command that waits for news may not write again for days.
 */
@SuppressWarnings("FutureReturnValueIgnored") // without the watch, a command ends at its next write
public final class ReaderWatch implements AutoCloseable {
    /** On Linux, a link to what stdout is connected to. */
    private static final Path STDOUT = Path.of("/proc/self/fd/1");

    /** A command that ends sooner need not load Netty. */
    private static final long DELAY_MILLIS = 500;

    private final Runnable whenGone;
    private @Nullable IoEventLoop loop;
    private boolean isClosed;

    private ReaderWatch(Runnable whenGone) {
        this.whenGone = whenGone;
    }

    /** @param whenGone runs on another thread, and never after {@link #close} has returned */
    public static ReaderWatch start(Runnable whenGone) {
        ReaderWatch watch = new ReaderWatch(whenGone);
        if (isPiped()) {
            CompletableFuture.delayedExecutor(DELAY_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(watch::register);
        }
        return watch;
    }

    /** Ends the process without a message; for a command that has nothing to clean up. */
    public static ReaderWatch exiting(ExitCode code) {
        return start(() -> {
            ShutdownSignal.done(code.code());
            Runtime.getRuntime().exit(code.code());
        });
    }

    /** Whether stdout is a pipe, which only Linux tells. */
    public static boolean isPiped() {
        try {
            return Files.readSymbolicLink(STDOUT).toString().startsWith("pipe:");
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private synchronized void register() {
        if (!isClosed && Epoll.isAvailable()) {
            loop = new SingleThreadIoEventLoop(
                    null, new DefaultThreadFactory("stdout-reader", /* daemon= */ true), EpollIoHandler.newFactory());
            loop.register(new Stdout()).addListener(done -> {
                if (done.getNow() instanceof IoRegistration registration) {
                    registration.submit(EpollIoOps.EPOLLERR);
                }
            });
        }
    }

    private synchronized void gone() {
        if (!isClosed) {
            whenGone.run();
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (loop != null) {
            loop.shutdownGracefully();
        }
    }

    private final class Stdout implements EpollIoHandle {
        private final FileDescriptor descriptor = new FileDescriptor(1);

        @Override
        public FileDescriptor fd() {
            return descriptor;
        }

        @Override
        public void handle(IoRegistration registration, IoEvent error) {
            registration.cancel();
            gone();
        }

        @Override
        public void close() {
            // Stdout stays open.
        }
    }
}
