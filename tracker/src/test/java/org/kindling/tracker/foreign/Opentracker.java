package org.kindling.tracker.foreign;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.bittorrent.SwarmEvent;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/**
 * Debian's opentracker, an independent implementation, as a process on loopback with TCP and UDP on one port. This
 * build serves only the swarms on its whitelist.
 */
public final class Opentracker implements AutoCloseable {
    private static final String PROGRAM = "/usr/bin/opentracker";
    private static final String WHITELIST = "whitelist.txt";

    private final ExternalProgram program;
    private final int port;

    private Opentracker(ExternalProgram program, int port) {
        this.program = program;
        this.port = port;
    }

    /** @param directory its working directory; opentracker changes its root to it and drops its privileges */
    public static Opentracker begin(Path directory, InfoHash served) throws IOException {
        Path home = Files.createDirectories(directory);
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(home.resolve(WHITELIST), served.bytes().hex() + "\n", US_ASCII);
        int port = FreePort.take();
        String at = String.valueOf(port);
        ExternalProgram program = ExternalProgram.start(
                "opentracker",
                home,
                List.of(PROGRAM, "-i", "127.0.0.1", "-p", at, "-P", at, "-d", home.toString(), "-w", WHITELIST));
        Opentracker tracker = new Opentracker(program, port);
        Patience.until("opentracker listens", () -> program.isRunning() && tracker.isListening());
        tracker.awaitWhitelist(served);
        return tracker;
    }

    /** A thread of its own reads that file, and until then every swarm is refused. */
    private void awaitWhitelist(InfoHash served) {
        SwarmClient client = new HttpSwarmClient("http://127.0.0.1:" + port);
        Patience.until(
                "opentracker serves the swarm",
                () -> !client.announce(new SwarmClient.Question(served, 7_999, 5, SwarmEvent.STARTED))
                        .equals(SwarmClient.REFUSED));
        client.announce(new SwarmClient.Question(served, 7_999, 5, SwarmEvent.STOPPED));
    }

    private boolean isListening() {
        try (Socket caller = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return caller.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    /** The port for TCP and UDP. */
    public int port() {
        return port;
    }

    /** The announce URL for HTTP. */
    public String http() {
        return "http://127.0.0.1:" + port + "/announce";
    }

    /** The announce URL for UDP. */
    public String udp() {
        return "udp://127.0.0.1:" + port;
    }

    /** Sends SIGKILL to this process only. */
    public void kill() {
        program.kill();
    }

    /** Whether the process is running. */
    public boolean isAlive() {
        return program.isAlive();
    }

    @Override
    public void close() {
        kill();
    }
}
