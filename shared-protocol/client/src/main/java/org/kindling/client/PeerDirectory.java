package org.kindling.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.client.http.RouteClient.Location;
import org.kindling.client.http.RouteClient.Locator;
import org.kindling.client.http.UnreachableException;
import org.kindling.files.DirectoryLock;
import org.kindling.files.FileFailure;
import org.kindling.files.NodeKeyFile;
import org.kindling.files.ShellQuoting;
import org.kindling.files.TextFile;
import org.kindling.protocol.identity.NodeId;

/** The data directory of a peer on this machine, which has the URL and the token of its API while it runs. */
public record PeerDirectory(Path path) {
    public static final String URL_FILE = "api.url";
    public static final String TOKEN_FILE = "api.token";

    /** For so long an answer of the right peer counts. Rationale: no other peer starts on its port in this time. */
    private static final long IDENTITY_NANOS = 250_000_000;

    private record Asked(String url, long atNanos) {}

    /** The part of the status that says which peer answers. */
    private record Identity(NodeId node) {}

    /** Empty if no peer has run in this directory. */
    public Optional<NodeId> nodeId() {
        return NodeKeyFile.in(path).publicKey().map(NodeId::of);
    }

    /**
     * Where the peer listens now.
     *
     * <p>The token is given only after the peer at the URL has named the node id of this directory. Rationale: after a
     * crash another peer may listen on the same port. A private network demands it even for that question unless the
     * URL is on loopback; there it is given while a process holds the directory.
     */
    public Location locate(boolean needsToken) throws UnreachableException {
        return locate(needsToken, new AtomicReference<>());
    }

    /** As {@link #locate}, but requests in quick succession share the question for the node id. */
    public Locator locator() {
        AtomicReference<@Nullable Asked> last = new AtomicReference<>();
        return needsToken -> locate(needsToken, last);
    }

    private Location locate(boolean needsToken, AtomicReference<@Nullable Asked> last) throws UnreachableException {
        String url = read(URL_FILE);
        boolean isLoopback = url.contains("://127.") || url.contains("://[::1]") || url.contains("://localhost:");
        if (!isLoopback && Files.isReadable(path.resolve(TOKEN_FILE)) && DirectoryLock.isHeldElsewhere(path)) {
            return withToken(read(URL_FILE), read(TOKEN_FILE));
        }
        if (!needsToken) {
            return new Location(url, "");
        }
        String token = read(TOKEN_FILE);
        long nowNanos = System.nanoTime();
        Asked asked = last.get();
        if (asked == null || !asked.url().equals(url) || nowNanos - asked.atNanos() > IDENTITY_NANOS) {
            requireOwnPeerAt(url);
            last.set(new Asked(url, nowNanos));
        }
        return withToken(url, token);
    }

    private void requireOwnPeerAt(String url) throws UnreachableException {
        NodeId answering;
        try {
            answering = PeerClient.of(url)
                    .call(PeerRoutes.STATUS.readAs(Identity.class).at())
                    .node();
        } catch (IOException e) {
            throw unsent(String.valueOf(e.getMessage()), e instanceof UnreachableException ? e.getCause() : e);
        }
        // Not the generated equals of a record, whose first call takes a twentieth of the time of a command.
        if (!nodeId().map(NodeId::hex).equals(Optional.of(answering.hex()))) {
            throw unsent(
                    "another peer than that of '" + path + "' answers at " + url + "; restart the peer: " + start(),
                    null);
        }
    }

    private static Location withToken(String url, String token) {
        try {
            return new Location(url, token.toLowerCase(Locale.ROOT));
        } catch (IllegalArgumentException damaged) {
            // The peer refuses the request, as with any other wrong token.
            return new Location(url, "");
        }
    }

    private String read(String name) throws UnreachableException {
        Path file = path.resolve(name);
        try {
            return TextFile.value(file);
        } catch (NoSuchFileException e) {
            throw unsent(
                    nodeId().isPresent()
                            ? "the peer in '" + path + "' is not running; start it: " + start()
                            : "'" + file + "' does not exist; is '" + path + "' the data directory of a running peer?",
                    e);
        } catch (IOException e) {
            throw unsent("'" + file + "' cannot be read: " + FileFailure.reason(e), e);
        }
    }

    private String start() {
        return "kindling peer --data " + ShellQuoting.word(path.toString());
    }

    private static UnreachableException unsent(String message, @Nullable Throwable cause) {
        return new UnreachableException(message, /* isUnsent= */ true, cause);
    }
}
