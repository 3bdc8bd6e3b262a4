package org.kindling.cli;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A SOCKS 5 proxy (RFC 1928) that leads {@link #HOST} to loopback, and refuses all other machines.
 *
 * <p>Rationale: a browser behind it neither looks up nor calls its maker's services, and does not take a page of that
 * name for a secure context.
 */
final class LoopbackProxy implements AutoCloseable {
    static final String HOST = "club.test";

    private static final int IPV4 = 1;
    private static final int NAME = 3;
    private static final byte[] NO_AUTHENTICATION = {5, 0};
    private static final byte[] CONNECTED = {5, 0, 0, IPV4, 0, 0, 0, 0, 0, 0};
    private static final byte[] NOT_ALLOWED = {5, 2, 0, IPV4, 0, 0, 0, 0, 0, 0};

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();

    LoopbackProxy() throws IOException {
        inBackground(() -> {
            while (!server.isClosed()) {
                Socket browser = server.accept();
                inBackground(() -> serve(browser));
            }
        });
    }

    private interface Transfer {
        void run() throws IOException;
    }

    int port() {
        return server.getLocalPort();
    }

    private void serve(Socket browser) throws IOException {
        try (browser) {
            DataInputStream in = new DataInputStream(browser.getInputStream());
            OutputStream out = browser.getOutputStream();
            in.skipNBytes(1);
            in.skipNBytes(in.readUnsignedByte());
            out.write(NO_AUTHENTICATION);
            in.skipNBytes(3);
            int kind = in.readUnsignedByte();
            String host = kind == NAME
                    ? new String(in.readNBytes(in.readUnsignedByte()), StandardCharsets.US_ASCII)
                    : InetAddress.getByAddress(in.readNBytes(kind == IPV4 ? 4 : 16))
                            .getHostAddress();
            int port = in.readUnsignedShort();
            if (!Set.of(HOST, "127.0.0.1").contains(host)) {
                out.write(NOT_ALLOWED);
                return;
            }
            try (Socket peer = new Socket(InetAddress.getLoopbackAddress(), port)) {
                out.write(CONNECTED);
                inBackground(() -> {
                    try (peer) {
                        in.transferTo(peer.getOutputStream());
                    }
                });
                peer.getInputStream().transferTo(out);
            }
        }
    }

    private void inBackground(Transfer transfer) {
        threads.execute(() -> {
            try {
                transfer.run();
            } catch (IOException closed) {
                // Either side may leave at any time, and the other one then sees a closed connection.
            }
        });
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdown();
    }
}
