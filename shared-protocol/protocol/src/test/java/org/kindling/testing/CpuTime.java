package org.kindling.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Prints the CPU time of each test class: that of its JVM, and on Linux also that of the processes which it has started
 * and ended. Classes that run at the same time in one JVM count each other's time.
 */
public final class CpuTime implements BeforeAllCallback, AfterAllCallback {
    private static final Path STAT = Path.of("/proc/self/stat");
    private static final double TICKS_PER_SECOND = 100;

    private record Seconds(double own, double children, double elapsed) {}

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        store(context).put(Seconds.class, now());
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        if (context.getRequiredTestClass().isMemberClass()) {
            return;
        }
        Seconds start = store(context).get(Seconds.class, Seconds.class);
        Seconds end = now();
        double children = end.children() - start.children();
        System.out.println(String.format(
                Locale.ROOT,
                "CPU %6.1f s, %6.1f s of it in processes, within %6.1f s: %s",
                end.own() - start.own() + children,
                children,
                end.elapsed() - start.elapsed(),
                context.getRequiredTestClass().getName()));
    }

    private static ExtensionContext.Store store(ExtensionContext context) {
        return context.getStore(ExtensionContext.Namespace.create(CpuTime.class));
    }

    private static Seconds now() throws IOException {
        Duration own = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        return new Seconds(own.toMillis() / 1e3, ofChildren(), System.nanoTime() / 1e9);
    }

    /** The fields cutime and cstime of proc_pid_stat(5). */
    private static double ofChildren() throws IOException {
        if (!Files.exists(STAT)) {
            return 0;
        }
        String line = Files.readString(STAT);
        String[] afterName = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
        return Arrays.stream(afterName, 13, 15).mapToLong(Long::parseLong).sum() / TICKS_PER_SECOND;
    }
}
