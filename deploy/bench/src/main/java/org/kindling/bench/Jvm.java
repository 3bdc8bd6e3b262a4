package org.kindling.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.kindling.localnet.process.GarbageCollector;

/** Starts Java programs of the benchmarks. */
public final class Jvm {
    private Jvm() {}

    /** A program that ends with its input. */
    static final class Nothing {
        private Nothing() {}

        public static void main(String[] arguments) throws IOException {
            while (System.in.read() >= 0) {
                // waits for the end of the input
            }
        }
    }

    /** A JVM that does nothing, and ends with its input. */
    public static ProcessBuilder empty() {
        return of(Nothing.class);
    }

    /** A JVM with the class path of this one. */
    public static ProcessBuilder of(Class<?> program) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(GarbageCollector.options());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
        return new ProcessBuilder(command);
    }
}
