package org.kindling.protocol.wire;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes the golden vectors to the directory given as the only argument.
 *
 * <p>Needed when a type is added. A change in an existing file means a change of the protocol, which makes it
 * incompatible with all running peers.
 */
final class VectorFiles {
    private VectorFiles() {}

    public static void main(String[] args) throws IOException {
        for (EncodedValue value : SampleValues.all()) {
            Files.writeString(Path.of(args[0], value.name() + ".txt"), value.text());
        }
    }
}
