package org.kindling.cli;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The command line of a JVM that runs a class of the product or of these tests, with the {@link ClassArchive}. */
public final class JavaCommand {
    private JavaCommand() {}

    public static List<String> of(Class<?> main, List<String> arguments) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        // The archive is used only if the class path begins with its jar.
        String classes = ClassArchive.JAR
                + (main == Main.class ? "" : File.pathSeparator + System.getProperty("java.class.path"));
        return Stream.of(
                        List.of(java, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"),
                        ClassArchive.options(),
                        List.of("-cp", classes, main.getName()),
                        arguments)
                .flatMap(List::stream)
                .toList();
    }
}
