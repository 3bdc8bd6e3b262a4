package org.kindling.cli.once;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.JavaCommand;
import org.kindling.cli.Main;

/** Runs one program at a time, in this JVM or as a process that can be killed. */
final class Machine implements AutoCloseable {
    /** The exit code after SIGKILL. */
    static final int KILLED = 137;

    private static final Path PACKAGE =
            Path.of("../../shared-protocol/web/src/main/resources/org/kindling/web/kindling/index.js");
    private static final Path SCRIPTS = Path.of("src/test/resources/org/kindling/cli/once");
    private static final Map<Program.Kind, ClassLoader> LOADERS = new ConcurrentHashMap<>();

    private final Path directory;
    private final LocalDate firstDay = LocalDate.now(ZoneOffset.UTC);
    private volatile boolean hasProcesses;
    private Process process;
    private int kills;
    private boolean isClosed;

    Machine(Path directory, boolean hasProcesses) {
        this.directory = directory;
        this.hasProcesses = hasProcesses;
    }

    /** Runs a program to its end, and starts it again after each kill. */
    void run(Program program, String member) throws Exception {
        if (program.kind() == Program.Kind.COMMANDS) {
            new CommandPayer(program, this, member, firstDay).run();
        } else if (program.kind().needsNode()) {
            complete(node("payer.mjs"));
        } else if (hasProcesses) {
            CommandOutput output = execute(JavaCommand.of(JavaPayer.class, List.of(program.directory())));
            if (output.exitCode() == KILLED) {
                run(program, member);
            } else {
                output.ok();
            }
        } else {
            LOADERS.computeIfAbsent(program.kind(), kind -> new OwnClient())
                    .loadClass(JavaPayer.class.getName())
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) new String[] {program.directory()});
        }
    }

    CommandOutput command(List<String> words) throws Exception {
        return hasProcesses
                ? execute(JavaCommand.of(Main.class, words))
                : CommandOutput.by(words.toArray(String[]::new));
    }

    /** Starts a process again after each kill, and returns what the last one prints. */
    String complete(List<String> line) throws Exception {
        CommandOutput output;
        do {
            output = execute(line);
        } while (output.exitCode() == KILLED);
        return output.text();
    }

    static List<String> node(String script, String... arguments) {
        return Stream.concat(
                        Stream.of(
                                "node",
                                SCRIPTS.resolve(script).toAbsolutePath().toString(),
                                PACKAGE.toUri().toString()),
                        Stream.of(arguments))
                .toList();
    }

    private CommandOutput execute(List<String> line) throws Exception {
        Path out = Files.createDirectories(directory).resolve("stdout");
        Path err = directory.resolve("stderr");
        ProcessBuilder builder = new ProcessBuilder(line)
                .directory(directory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("KINDLING_"));
        builder.environment().put("XDG_DATA_HOME", directory.toString());
        int exitCode = start(builder).waitFor();
        return exitCode == KILLED
                ? new CommandOutput(KILLED, "", "")
                : new CommandOutput(exitCode, Files.readString(out), Files.readString(err));
    }

    private synchronized Process start(ProcessBuilder builder) throws IOException {
        if (isClosed) {
            throw new InterruptedIOException("the test is over");
        }
        process = builder.start();
        return process;
    }

    /** Java runs in this JVM from now on, which is cheaper once no more kills are due. */
    void useThisJvm() {
        hasProcesses = false;
    }

    /** Sends SIGKILL, if a process runs. */
    synchronized void kill() {
        if (process != null
                && process.isAlive()
                && process.destroyForcibly().onExit().join().exitValue() == KILLED) {
            kills++;
        }
    }

    synchronized int kills() {
        return kills;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        kill();
    }

    /** Loads the client anew. Rationale: it locks each key within a JVM, so programs would never race. */
    private static final class OwnClient extends ClassLoader {
        OwnClient() {
            super(Machine.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("org.kindling.client.") && !name.startsWith(Machine.class.getPackageName())) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
