package org.kindling.peer.shell.disk.blocks;

import java.io.IOException;
import java.nio.file.Path;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.protocol.ledger.NetworkSpec;

/** Opens the ledger in a data directory, and prints a line before and after. */
final class FirstFreezingProcess {
    private FirstFreezingProcess() {}

    public static void main(String[] arguments) throws IOException {
        try (PeerFiles directory = PeerFiles.open(Path.of(arguments[0]), report -> {})) {
            NetworkSpec spec = directory.networkSpec().orElseThrow();
            System.out.println("opening");
            directory.store(spec, Runnable::run).close();
            System.out.println("open");
        }
    }
}
