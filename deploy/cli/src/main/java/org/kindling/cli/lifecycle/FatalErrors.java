package org.kindling.cli.lifecycle;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.ExitCode;
import org.kindling.tracker.cluster.ClusterOptions;
import org.kindling.tracker.cluster.HazelcastMemory;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Ends the process of a service that has run out of memory or lost an essential thread, so that it gets restarted.
 *
 * <p>It is a filter of the log, because Netty, Vert.x and our own handlers catch errors and log them. It halts without
 * cleaning up. Rationale: the state in memory may be inconsistent, and the files survive a power cut.
 */
public final class FatalErrors extends TurboFilter {
    /** Threads that are not replaced, or whose lost task a peer would wait for. */
    private static final String ESSENTIAL_THREADS =
            "vert\\.x-(eventloop|acceptor).*|kindling-(worker|disk|miner).*|stop-request|memory-watch";

    /** Netty logs this as the thread of an event loop ends. */
    private static final String LOOP_ENDED = "Unexpected exception from an event executor";

    private static final int CAUSES_MAX = 16;
    private static final String MEMORY_REMEDY =
            "give this process more memory, or a larger heap with JDK_JAVA_OPTIONS=-Xmx<size>";

    // These are prepared, because a full heap allows no allocation.
    private final PrintStream stderr =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
    private final byte[] lastLine =
            ("kindling: out of memory; " + MEMORY_REMEDY + System.lineSeparator()).getBytes(StandardCharsets.UTF_8);
    private final Runtime jvm = Runtime.getRuntime();
    private final int exitCode = ExitCode.FAILED.code();
    private final Logger log;

    private FatalErrors(Logger log) {
        this.log = log;
    }

    /** Does nothing if the command runs inside another program. */
    public static void install() {
        if (!ShutdownSignal.isInstalled()) {
            return;
        }
        LoggerContext loggers = (LoggerContext) LoggerFactory.getILoggerFactory();
        FatalErrors errors = new FatalErrors(loggers.getLogger(FatalErrors.class));
        loggers.addTurboFilter(errors);
        Thread.setDefaultUncaughtExceptionHandler(errors::uncaught);
        // Resolves the classes of the check and of the last line while there is memory.
        errors.endIfOutOfMemory(new IllegalStateException());
        errors.stderr.write(errors.lastLine, 0, 0);
        MemoryWatch.start();
    }

    /** Includes the errors that the member of this cluster catches. */
    public static void watch(ClusterOptions cluster) {
        if (ShutdownSignal.isInstalled() && !cluster.isAlone()) {
            HazelcastMemory.reportErrors();
        }
    }

    private void uncaught(Thread thread, Throwable failure) {
        endIfOutOfMemory(failure);
        if (!(failure instanceof RejectedExecutionException) && thread.getName().matches(ESSENTIAL_THREADS)) {
            end(failure);
        }
        log.error("thread {} has failed", thread.getName(), failure);
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] parameters,
            @Nullable Throwable thrown) {
        Throwable failure = thrown;
        if (parameters != null
                && parameters.length > 0
                && parameters[parameters.length - 1] instanceof Throwable last) {
            failure = last;
        }
        if (failure == null || Thread.holdsLock(this)) {
            return FilterReply.NEUTRAL;
        }
        endIfOutOfMemory(failure);
        if (format != null && format.startsWith(LOOP_ENDED) && logger.getName().startsWith("io.netty.")) {
            end(failure);
        }
        return isDueToShutdown(failure) ? FilterReply.DENY : FilterReply.NEUTRAL;
    }

    /** Work that ends after its event loop or pool has closed cannot hand over its result, which is not needed. */
    private static boolean isDueToShutdown(Throwable failure) {
        return ShutdownSignal.isRequested() && cause(failure, RejectedExecutionException.class) != null;
    }

    private void endIfOutOfMemory(Throwable failure) {
        Throwable error = cause(failure, OutOfMemoryError.class);
        if (error != null) {
            end(error);
        }
    }

    private static @Nullable Throwable cause(Throwable failure, Class<? extends Throwable> type) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
            if (type.isInstance(cause)) {
                return cause;
            }
            cause = cause.getCause();
        }
        return null;
    }

    private synchronized void end(Throwable failure) {
        boolean isOutOfMemory = failure instanceof OutOfMemoryError;
        try {
            if (isOutOfMemory) {
                // With a full heap, the log can fail in any way, or lose its line in silence.
                stderr.write(lastLine, 0, lastLine.length);
                log.error("out of memory ({}); {}", failure.getMessage(), MEMORY_REMEDY);
            } else {
                log.error(
                        "thread {} has failed, so this process ends; start it again, and report this stack trace",
                        Thread.currentThread().getName(),
                        failure);
            }
        } catch (OutOfMemoryError again) {
            if (!isOutOfMemory) {
                stderr.write(lastLine, 0, lastLine.length);
            }
        } finally {
            jvm.halt(exitCode);
        }
    }
}
