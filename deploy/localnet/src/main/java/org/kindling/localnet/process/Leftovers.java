package org.kindling.localnet.process;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.kindling.files.ScratchDirectory;

/** Started processes and temporary directories, which must not outlive this process. */
public final class Leftovers {
    /**
     * Becomes the program in its arguments, after starting a subshell that sends SIGTERM to it at the end of the input.
     */
    private static final String END_WITH_INPUT = """
        exec 3<&0
        { read -r end <&3; kill $$; } >/dev/null 2>&1 &
        exec 3<&- </dev/null
        exec "$@"
        """;

    /** The system property with the id of the process that a peer must not outlive. */
    static final String PARENT = "kindling.parent";

    private static final Set<Process> PROCESSES = ConcurrentHashMap.newKeySet();

    private Leftovers() {}

    /**
     * Starts a program that ends with the present process, even if that is killed. It has no standard input.
     *
     * <p>Rationale: a killed process can end nothing, but the operating system closes its pipes. On Windows only a
     * normal end of the present process ends the program, unless that calls {@link #whenParentEnds}.
     */
    public static Process start(ProcessBuilder program) throws IOException {
        if (File.separatorChar == '/') {
            List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", END_WITH_INPUT, "sh"));
            command.addAll(program.command());
            program.command(command);
        }
        Process process = program.start();
        PROCESSES.removeIf(other -> !other.isAlive());
        PROCESSES.add(process);
        return process;
    }

    /** In a {@link PeerProcess}, runs the action once the process that has started it is gone. */
    public static void whenParentEnds(Runnable action) {
        Long pid = Long.getLong(PARENT);
        if (pid != null) {
            Runnable watch = () -> {
                ProcessHandle.of(pid).ifPresent(parent -> parent.onExit().join());
                action.run();
            };
            Daemons.named("watch-parent").newThread(watch).start();
        }
    }

    /** Ends and deletes all that is left; called when the process ends. */
    public static void remove() {
        PROCESSES.forEach(Process::destroyForcibly);
        PROCESSES.forEach(process -> process.onExit().join());
        ScratchDirectory.closeAll();
    }
}
