package org.kindling.cli.tracker;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.files.Draft;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.tracker.directory.ServedNetworks.Choice;

/**
 * The file {@code networks} in a tracker's data directory, which lists the networks it serves.
 *
 * <p>The first line is {@code open} or {@code whitelist}; each further line is a network id or an info-hash. The file
 * is replaced atomically. Only its owner may read it, because a network id allows to announce in that network.
 */
final class ServedFile {
    private static final String NAME = "networks";
    private static final String OPEN = "open";
    private static final String WHITELIST = "whitelist";

    /** Holds the longest list in UTF-16. */
    private static final int BYTES_MAX = 16 << 20;

    private final Path file;

    ServedFile(Path directoryPath) {
        this.file = directoryPath.resolve(NAME);
    }

    /** The stored choice; empty if there is none. */
    Optional<Choice> read() {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(choice(TextFile.lines(file, BYTES_MAX)));
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "'" + file + "' is not a valid list of networks (" + FileFailure.reason(e)
                            + "); correct it, use the version of kindling that wrote it, or move it away to start with an"
                            + " empty list",
                    e);
        }
    }

    /** Replaces the stored choice. */
    void write(Choice choice) throws IOException {
        StringBuilder text = new StringBuilder(choice.isOpen() ? OPEN : WHITELIST).append('\n');
        choice.listed().forEach(network -> text.append(network.hex()).append('\n'));
        choice.torrents().forEach(torrent -> text.append(torrent).append('\n'));
        Draft.rewrite(file, text.toString().getBytes(US_ASCII));
    }

    private static Choice choice(List<String> lines) {
        int first = 0;
        while (first < lines.size() && lines.get(first).isEmpty()) {
            first++;
        }
        String mode = first == lines.size() ? "" : lines.get(first).toLowerCase(Locale.ROOT);
        if (!mode.equals(OPEN) && !mode.equals(WHITELIST)) {
            throw new IllegalArgumentException("its first line is neither 'open' nor 'whitelist'");
        }
        List<NetworkId> networks = new ArrayList<>();
        List<InfoHash> torrents = new ArrayList<>();
        for (int i = first + 1; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.matches("[0-9a-fA-F]{64}")) {
                networks.add(new NetworkId(Hash.fromHex(line)));
            } else if (line.matches("[0-9a-fA-F]{40}")) {
                torrents.add(new InfoHash(Bytes.fromHex(line)));
            } else if (!line.isEmpty()) {
                throw new IllegalArgumentException(
                        "line " + (i + 1) + " is neither a network id of 64 hex digits nor an info-hash of 40");
            }
        }
        return Choice.only(networks).withTorrents(torrents).opened(mode.equals(OPEN));
    }
}
