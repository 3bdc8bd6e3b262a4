package org.kindling.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.FileWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.settings.Settings;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/**
 * Runs a command like {@link Kindling}, but on a thread of this JVM, whose code is loaded and compiled already. A
 * service prints its log, and ends in order at {@code interrupt}, {@code kill} and {@code close}.
 *
 * <p>Arguments of the type {@link Path} are relative to the given directory, and printed in full. So are words that
 * name an existing file with a dot or a slash, and the keys of {@code init} and {@code network create}.
 *
 * <p>A process is needed for signals, SIGKILL, {@code kindling stop}, stdin, options of the JVM, the format of the log,
 * and locks against other processes.
 */
public final class InJvm {
    /** Inherited by the threads that a command starts. */
    private static final InheritableThreadLocal<PrintWriter> STDERR = new InheritableThreadLocal<>();

    static {
        ((Logger) LoggerFactory.getLogger("ROOT")).getAppender("stderr").addFilter(new LogRouter());
    }

    private InJvm() {}

    /** Starts a command, and does not wait. */
    public static Kindling start(Path directory, String... arguments) throws IOException {
        return start(
                directory,
                Files.createTempFile(directory, "stdout-", ".txt"),
                Files.createTempFile(directory, "stderr-", ".txt"),
                arguments);
    }

    /** The same as on a terminal: {@link Kindling#story} has stdout too. */
    public static Kindling startWithOneOutput(Path directory, String... arguments) throws IOException {
        Path both = Files.createTempFile(directory, "output-", ".txt");
        return start(directory, both, both, arguments);
    }

    private static Kindling start(Path directory, Path out, Path err, String... arguments) throws IOException {
        List<String> words = placedIn(directory, List.of(arguments));
        Map<String, String> environment = new HashMap<>();
        environment.put("XDG_DATA_HOME", directory.toAbsolutePath().toString());
        if (List.of("peer", "init", "join").contains(words.get(0))) {
            // The gateway of this machine is a real one.
            environment.put("KINDLING_MAP_PORT", "false");
        }
        CommandLine command = Main.commandLineFor(words)
                .setDefaultValueProvider(new Settings(environment, new Properties()))
                .registerConverter(Path.class, directory::resolve)
                .setOut(new PrintWriter(new FileWriter(out.toFile(), StandardCharsets.UTF_8, /* append= */ true), true))
                .setErr(new PrintWriter(
                        new FileWriter(err.toFile(), StandardCharsets.UTF_8, /* append= */ true), true));
        CommandThread running = new CommandThread(command, words);
        running.thread.start();
        return new Kindling(running, "kindling " + String.join(" ", arguments), out, err);
    }

    /** Runs a command and waits for its end. */
    public static Kindling.Said run(Path directory, String... arguments) throws Exception {
        return start(directory, arguments).end();
    }

    /** Runs a command that must succeed, and returns the JSON object it prints. */
    public static JsonNode ask(Path directory, String... arguments) throws Exception {
        Kindling.Said said = run(directory, arguments);
        if (said.exitCode() != 0) {
            throw new IOException("'" + said.line() + "' ended with " + said.exitCode() + ": " + said.err());
        }
        return said.json();
    }

    private static List<String> placedIn(Path directory, List<String> arguments) {
        List<String> words = new ArrayList<>(arguments);
        words.replaceAll(word -> word.matches("[\\w-]+[./][\\w./-]+") && Files.exists(directory.resolve(word))
                ? directory.resolve(word).toString()
                : word);
        for (int i = 1; i < words.size(); i++) {
            // Stored options are looked up by the word itself.
            if (words.get(i - 1).equals("--data")) {
                words.set(i, directory.resolve(words.get(i)).toString());
            } else if (words.get(i).startsWith("--data=")) {
                words.set(i, "--data=" + directory.resolve(words.get(i).substring("--data=".length())));
            }
        }
        String line = String.join(" ", arguments);
        if (line.matches("(init|network create) \\w.*") && !line.contains(" --out")) {
            words.add("--out=" + words.get(line.startsWith("init") ? 1 : 2));
        }
        return words;
    }

    /** Sends each line of the log to its command. Of other threads only warnings pass, at any level of a service. */
    private static final class LogRouter extends Filter<ILoggingEvent> {
        private final Logging.Line layout = new Logging.Line();

        @Override
        public FilterReply decide(ILoggingEvent event) {
            PrintWriter err = STDERR.get();
            if (err == null) {
                return event.getLevel().isGreaterOrEqual(Level.WARN) ? FilterReply.NEUTRAL : FilterReply.DENY;
            }
            err.append(layout.doLayout(event)).flush();
            return FilterReply.DENY;
        }
    }

    /** A running command in the form that {@link Kindling} controls. */
    private static final class CommandThread extends Process {
        private static final long END_MILLIS = 60_000;

        private final CountDownLatch stop = new CountDownLatch(1);
        private final Thread thread;
        private volatile int exitCode = -1;

        CommandThread(CommandLine command, List<String> words) {
            thread = new Thread(() -> execute(command, words), "command-" + words.get(0));
            thread.setDaemon(true);
        }

        private void execute(CommandLine command, List<String> words) {
            try (PrintWriter out = command.getOut();
                    PrintWriter err = command.getErr()) {
                STDERR.set(err);
                ShutdownSignal.replaceBy(stop);
                exitCode = command.execute(words.toArray(String[]::new));
            }
        }

        @Override
        public void destroy() {
            stop.countDown();
        }

        @Override
        public Process destroyForcibly() {
            destroy();
            try {
                thread.join(END_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            thread.interrupt();
            return this;
        }

        @Override
        public boolean isAlive() {
            return thread.isAlive();
        }

        @Override
        public int waitFor() throws InterruptedException {
            thread.join();
            return exitCode;
        }

        @Override
        public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
            unit.timedJoin(thread, timeout);
            return !isAlive();
        }

        @Override
        public int exitValue() {
            if (isAlive()) {
                throw new IllegalThreadStateException(thread.getName() + " still runs");
            }
            return exitCode;
        }

        @Override
        public OutputStream getOutputStream() {
            return OutputStream.nullOutputStream();
        }

        @Override
        public InputStream getInputStream() {
            return InputStream.nullInputStream();
        }

        @Override
        public InputStream getErrorStream() {
            return InputStream.nullInputStream();
        }
    }
}
