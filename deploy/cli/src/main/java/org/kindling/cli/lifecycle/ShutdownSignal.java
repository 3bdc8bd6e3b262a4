package org.kindling.cli.lifecycle;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.ExitCode;
import org.kindling.localnet.process.Leftovers;

/**
 * What SIGINT and SIGTERM do. A command that has called {@code prepare} cleans up and ends with its own exit code; any
 * other one ends at once.
 */
public final class ShutdownSignal {
    private static final CountDownLatch REQUESTED = new CountDownLatch(1);
    private static final CountDownLatch CLEANED_UP = new CountDownLatch(1);
    private static final InheritableThreadLocal<CountDownLatch> REPLACEMENT = new InheritableThreadLocal<>();
    private static volatile int exitCode;
    private static volatile boolean isInstalled;
    private static volatile boolean isStarted;

    /** Whether the process ends without waiting for its command. */
    private static boolean isEnding;

    private static @Nullable Runnable abort;

    private ShutdownSignal() {}

    /** Called once, before the command runs. */
    public static void install() {
        isInstalled = true;
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(ShutdownSignal::handle, "ctrl-c"));
        } catch (IllegalStateException e) {
            waitForEnd();
        }
    }

    /** Whether the command is the program of this process. */
    static boolean isInstalled() {
        return isInstalled;
    }

    /** For one of several commands in a process: this thread and those that it starts get their own request to end. */
    public static void replaceBy(CountDownLatch request) {
        REPLACEMENT.set(request);
    }

    private static CountDownLatch request() {
        return Objects.requireNonNullElse(REPLACEMENT.get(), REQUESTED);
    }

    static boolean isRequested() {
        return request().getCount() == 0;
    }

    /** From now on, SIGINT and SIGTERM end {@link #await} instead of the process. */
    public static void prepare() {
        prepare(() -> {});
    }

    /**
     * Until {@link #started}, a signal ends the process at once; after it, {@link #await}.
     *
     * <p>Only for a command that survives a power cut too. Rationale: Ctrl-C need not wait for a slow start.
     */
    public static void prepareToStart() {
        prepare(() -> {
            if (!isStarted) {
                System.err.println("kindling: stopped before it was ready");
                Failures.interrupted();
                Leftovers.remove();
                Runtime.getRuntime().halt(ExitCode.OK.code());
            }
        });
    }

    /** The start has succeeded or failed. */
    public static void started() {
        isStarted = true;
    }

    /** @param stopper stops a command that is busy when the signal comes; runs on another thread and must not block */
    public static void prepare(Runnable stopper) {
        synchronized (REQUESTED) {
            if (!isEnding) {
                abort = stopper;
                return;
            }
        }
        waitForEnd();
    }

    /** Runs when the process ends for any reason except SIGKILL. */
    private static void handle() {
        if (CLEANED_UP.getCount() == 0) {
            Leftovers.remove();
            return;
        }
        Runnable stopper;
        synchronized (REQUESTED) {
            stopper = abort;
            isEnding = stopper == null;
        }
        if (stopper == null) {
            Failures.interrupted();
            // What fails from now on, fails because the process ends.
            System.setErr(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
            Leftovers.remove();
            return;
        }
        REQUESTED.countDown();
        stopper.run();
        try {
            CLEANED_UP.await();
            Leftovers.remove();
            Runtime.getRuntime().halt(exitCode);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Does not return if the process ends without waiting for its command, so that this prints no consequences. */
    public static void stopIfEnding() {
        synchronized (REQUESTED) {
            if (!isEnding) {
                return;
            }
        }
        waitForEnd();
    }

    private static void waitForEnd() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits this long or until the process is asked to end; returns whether it was. */
    public static boolean isRequestedWithin(long millis) {
        try {
            return request().await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Blocks until the process is asked to end. */
    public static void await() {
        try {
            request().await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The command has cleaned up; the process may end with this exit code. */
    public static void done(int code) {
        exitCode = code;
        CLEANED_UP.countDown();
    }

    /** As SIGTERM after {@code prepare}, so it also ends a start that waits. */
    public static void terminate() {
        Runnable stopper;
        synchronized (REQUESTED) {
            stopper = abort;
        }
        stop();
        if (isInstalled && stopper != null) {
            stopper.run();
        }
    }

    /** Ends {@link #await}, because a part that must keep running has failed. */
    public static void stop() {
        request().countDown();
    }
}
