package org.kindling.cli.tracker;

import java.nio.file.Files;
import java.nio.file.Path;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;

/** Parses a network given by its id, its network spec file, or the directory that contains this file. */
public final class NetworkName {
    private NetworkName() {}

    public static NetworkId id(String text) {
        if (text.strip().matches("[0-9a-fA-F]{64}")) {
            return new NetworkId(Hash.fromHex(text.strip()));
        }
        Path path = Path.of(text);
        if (!Files.exists(path)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "'" + text + "' is neither a network id (64 hexadecimal digits) nor a network spec");
        }
        return NetworkFiles.read(path).id();
    }
}
