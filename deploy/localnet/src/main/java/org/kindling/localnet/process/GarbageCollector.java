package org.kindling.localnet.process;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The garbage collector of started JVMs: the serial one, unless the user has chosen another. A JVM refuses two. */
public final class GarbageCollector {
    /** The same as in the launchers. A file of options may contain a choice. */
    private static final Pattern CHOICE = Pattern.compile(
            "\\+Use(Parallel|G1|Z|Shenandoah|Epsilon)GC|-UseSerialGC|(^| )@|-XX:(VMOptionsFile|Flags)=");

    private GarbageCollector() {}

    /** The options for a JVM that inherits the environment of this one. */
    public static List<String> options() {
        return isChosenIn(System.getenv()) ? List.of() : JvmOptions.OTHER.read();
    }

    /** Whether the environment or the command line of this JVM chooses another collector. */
    static boolean isChosenForThisJvm() {
        List<String> arguments = ManagementFactory.getRuntimeMXBean().getInputArguments();
        return isChosenIn(System.getenv())
                || CHOICE.matcher(String.join(" ", arguments)).find();
    }

    /** Whether the variables that every JVM reads choose another collector. */
    public static boolean isChosenIn(Map<String, String> environment) {
        return Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
                .anyMatch(name ->
                        CHOICE.matcher(environment.getOrDefault(name, "")).find());
    }
}
