package org.kindling.bench.tracker;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.localnet.process.GarbageCollector;
import org.kindling.localnet.process.Leftovers;

/** A tracker to measure: a program that is started anew for each load, or a tracker that is already running. */
public final class TrackerSubject {
    /** Name of opentracker's whitelist file, in its working directory. */
    public static final String WHITELIST = "whitelist";

    private static final String LOOPBACK = "127.0.0.1";

    /** System property with the path of the launcher script, if that started this program. */
    private static final String LAUNCHER = "kindling.launcher";

    private final String name;
    private final Starter starter;

    private interface Starter {
        TrackerServer start() throws IOException;
    }

    private interface Command {
        List<String> at(int port);
    }

    private TrackerSubject(String name, Starter starter) {
        this.name = name;
        this.starter = starter;
    }

    /**
     * Kindling's tracker, started by the launcher; without a launcher, by a JVM like this one.
     *
     * @param directoryPath directory for its log
     */
    public static TrackerSubject kindling(Path directoryPath) {
        List<String> command = new ArrayList<>();
        String launcher = System.getProperty(LAUNCHER);
        if (launcher == null) {
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(GarbageCollector.options());
            command.addAll(List.of("-cp", System.getProperty("java.class.path"), "org.kindling.cli.Main"));
        } else {
            command.add(launcher);
        }
        return program("kindling", directoryPath, port -> {
            List<String> line = new ArrayList<>(command);
            line.addAll(List.of("tracker", "--listen", LOOPBACK + ":" + port));
            return line;
        });
    }

    /**
     * Debian's opentracker, if it is installed.
     *
     * @param nameOrPath a path, or a name to look up on the PATH
     * @param directoryPath contains the file {@link #WHITELIST}; opentracker changes its root to this directory if root
     *     starts
     * it
     */
    public static Optional<TrackerSubject> opentracker(String nameOrPath, Path directoryPath) {
        return findProgram(nameOrPath)
                .map(path -> program("opentracker", directoryPath, port -> {
                    String number = Integer.toString(port);
                    return List.of(
                            path,
                            "-i",
                            LOOPBACK,
                            "-p",
                            number,
                            "-P",
                            number,
                            "-d",
                            directoryPath.toString(),
                            "-w",
                            WHITELIST);
                }));
    }

    /** npm's bittorrent-tracker, if it is installed. */
    public static Optional<TrackerSubject> bittorrentTracker(String nameOrPath, Path directoryPath) {
        String host = "-hostname=" + LOOPBACK;
        return findProgram(nameOrPath)
                .map(path -> program(
                        "bittorrent-tracker",
                        directoryPath,
                        port -> List.of(
                                path,
                                "--http",
                                "--udp",
                                "--silent",
                                "--http" + host,
                                "--udp" + host,
                                "--port=" + port)));
    }

    /**
     * A tracker that is already running.
     *
     * @param url {@code udp://HOST:PORT} or {@code http://HOST:PORT/announce}
     * @throws IllegalArgumentException if the URL is neither
     */
    public static TrackerSubject running(URI url, Optional<ProcessHandle> process) {
        TrackerServer server = TrackerServer.at(url, process);
        return new TrackerSubject(url.toString(), () -> server);
    }

    String name() {
        return name;
    }

    TrackerServer start() throws IOException {
        return starter.start();
    }

    private static TrackerSubject program(String name, Path directoryPath, Command command) {
        return new TrackerSubject(name, () -> start(name, directoryPath, command));
    }

    /** Starts the program and waits until it accepts connections. */
    private static TrackerServer start(String name, Path directoryPath, Command command) throws IOException {
        int port = freePort();
        Path log = directoryPath.resolve(name + ".log");
        Process process = Leftovers.start(new ProcessBuilder(command.at(port))
                .directory(directoryPath.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile()));
        TrackerServer server = TrackerServer.of(process, new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        try {
            server.awaitOpen();
            return server;
        } catch (IOException closed) {
            server.close();
            throw new IOException(name + " did not start to listen; its output: " + Files.readString(log), closed);
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static Optional<String> findProgram(String nameOrPath) {
        if (nameOrPath.indexOf('/') >= 0) {
            Path path = Path.of(nameOrPath).toAbsolutePath();
            return Optional.of(path.toString()).filter(there -> Files.isExecutable(path));
        }
        String directories = Optional.ofNullable(System.getenv("PATH")).orElse("");
        for (String directoryPath : directories.split(File.pathSeparator, -1)) {
            Path program = Path.of(directoryPath, nameOrPath);
            if (Files.isExecutable(program)) {
                return Optional.of(program.toString());
            }
        }
        return Optional.empty();
    }
}
