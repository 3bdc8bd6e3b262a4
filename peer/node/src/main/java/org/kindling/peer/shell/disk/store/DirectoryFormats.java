package org.kindling.peer.shell.disk.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.kindling.files.ChecksummedFile;
import org.kindling.files.NewerFormat;
import org.kindling.files.NodeKeyFile;
import org.kindling.peer.shell.disk.log.ChannelFile;
import org.kindling.peer.shell.disk.log.FrameScan;
import org.kindling.peer.shell.disk.log.LogFile;
import org.kindling.peer.shell.disk.log.LogHeader;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.ledger.LedgerReader;

/**
 * Finds files that a later version wrote, before this version changes anything in a data directory.
 *
 * <p>Rationale: otherwise they would be taken for damaged, and replaced. Files that can be built again from the block
 * log are not checked.
 */
final class DirectoryFormats {
    private DirectoryFormats() {}

    /** @throws NewerFormat if there is such a file */
    static void requireKnown(Path directory) throws IOException {
        new NodeKeyFile(directory.resolve(DirectoryInventory.KEY)).requireKnown();
        for (String name : List.of(DirectoryInventory.SPEC, DirectoryInventory.ADDRESSES, DirectoryInventory.DROPPED)) {
            ChecksummedFile.requireKnown(directory.resolve(name));
            ChecksummedFile.requireKnown(directory.resolve(name + ChecksummedFile.OLD));
        }
        requireKnownSpec(directory.resolve(DirectoryInventory.SPEC));
        Optional<byte[]> addresses = ChecksummedFile.content(directory.resolve(DirectoryInventory.ADDRESSES));
        if (addresses.isPresent()) {
            AddressBookFile.requireKnown(directory.resolve(DirectoryInventory.ADDRESSES), addresses.get());
        }
        header(directory.resolve(DirectoryInventory.BLOCKS));
        requireKnownEntries(directory.resolve(DirectoryInventory.OWN));
    }

    private static void requireKnownSpec(Path file) throws NewerFormat {
        Optional<byte[]> spec = ChecksummedFile.content(file);
        try {
            if (spec.isPresent()) {
                LedgerReader.networkSpec(spec.get());
            }
        } catch (MalformedException e) {
            throw NewerFormat.entry(file, e);
        }
    }

    private static void requireKnownEntries(Path file) throws IOException {
        Optional<LogHeader> header = header(file);
        if (header.isEmpty()) {
            return;
        }
        long salt = header.get().salt();
        try (LogFile log = ChannelFile.open(file)) {
            new FrameScan<>(log, salt, OwnLogEntry.BYTES_MAX, LogHeader.BYTES, OwnLogEntry::read).run();
        } catch (MalformedException e) {
            throw NewerFormat.entry(file, e);
        }
    }

    /** The header of a log; empty if there is none, or no intact one. */
    private static Optional<LogHeader> header(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        byte[] both = new byte[LogHeader.BYTES];
        try (InputStream in = Files.newInputStream(file)) {
            in.readNBytes(both, 0, both.length);
        }
        Optional<LogHeader> header = LogHeader.read(both, 0).or(() -> LogHeader.read(both, 1));
        if (header.isPresent()) {
            header.get().requireKnown(file);
        }
        return header;
    }
}
