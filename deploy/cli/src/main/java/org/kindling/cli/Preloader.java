package org.kindling.cli;

import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;

/**
 * Initialises what a short command needs on another core, while picocli reads the command line.
 *
 * <p>Rationale: the JDK's first HTTP request searches every jar for service providers, and Ed25519 computes tables
 * before its first key. Decision 19 has the gain.
 */
final class Preloader implements Runnable {
    private final TopCommand command;

    private Preloader(TopCommand command) {
        this.command = command;
    }

    static void start(TopCommand command) {
        Thread thread = new Thread(new Preloader(command), "preloader");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void run() {
        try {
            // This only creates an object; it does not connect.
            URI.create("http://localhost").toURL().openConnection(Proxy.NO_PROXY);
        } catch (IOException e) {
            throw new IllegalStateException("this JVM has no HTTP", e);
        }
        if (command == TopCommand.WALLET) {
            KeyPair _ = KeyPair.fromSeed(Bytes.of(new byte[KeyPair.SEED_SIZE]));
        }
    }
}
