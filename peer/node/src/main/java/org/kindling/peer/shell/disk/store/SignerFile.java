package org.kindling.peer.shell.disk.store;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.kindling.files.Draft;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Slot;

/**
 * A file outside the data directory that says which peer signs with a validator key, and for which slots it has signed.
 *
 * <p>Rationale: a new or restored data directory does not show what is missing from it.
 *
 * <p>Format: a line with network id, node id and data directory; a line with the latest source and target slot, which
 * is missing after the first start and in files of older releases.
 *
 * @param network hexadecimal id
 * @param node hexadecimal id of the peer that signed last
 * @param directory its data directory
 * @param signed what it has signed; empty if unknown
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record SignerFile(String network, String node, String directory, Optional<LastSigned> signed) {
    private static final int FIELDS = 3;
    /** Every number of 15 digits is a {@link Slot}. */
    private static final String SLOTS = "[0-9]{1,15} [0-9]{1,15}";
    /** A write within one sector is atomic. */
    private static final int SECTOR_BYTES = 512;

    /** The record in this file; empty if there is none, or no valid one. */
    public static Optional<SignerFile> read(Path file) throws IOException {
        return Files.exists(file) ? decode(Files.readAllBytes(file)) : Optional.empty();
    }

    static Optional<SignerFile> decode(byte[] content) {
        List<String> lines = new String(content, StandardCharsets.UTF_8).lines().toList();
        List<String> fields =
                lines.isEmpty() ? List.of() : List.of(lines.get(0).strip().split(" ", FIELDS));
        if (fields.size() < FIELDS) {
            return Optional.empty();
        }
        Optional<LastSigned> signed = lines.size() > 1 ? signed(lines.get(1)) : Optional.empty();
        return Optional.of(new SignerFile(fields.get(0), fields.get(1), fields.get(2), signed));
    }

    private static Optional<LastSigned> signed(String line) {
        if (!line.matches(SLOTS)) {
            return Optional.empty();
        }
        String[] slots = line.split(" ", 2);
        return Optional.of(new LastSigned(Slot.of(Long.parseLong(slots[0])), Slot.of(Long.parseLong(slots[1])), false));
    }

    /**
     * Replaces the record, if {@link #isWritable} holds.
     *
     * @throws IOException also if the file is something else than a signing history
     */
    public void write(Path file) throws IOException {
        if (isWritable(file)) {
            if (Draft.isTaken(file) && !isRecord(file)) {
                throw new IOException("it is not a record of signatures and was not changed; move it away");
            }
            byte[] text = encode();
            // Each vote waits for this, and a new file takes several syncs.
            if (differsOnlyInDigits(file, text) || !isReplaceable(file)) {
                try (RandomAccessFile inPlace = new RandomAccessFile(file.toFile(), "rwd")) {
                    inPlace.write(text);
                    inPlace.setLength(text.length);
                }
            } else {
                Draft.rewrite(file, text);
            }
        }
    }

    byte[] encode() {
        String slots =
                signed.map(last -> last.source() + " " + last.target() + "\n").orElse("");
        return (network + " " + node + " " + directory + "\n" + slots).getBytes(StandardCharsets.UTF_8);
    }

    /** Whether the file or its directory can be changed. */
    public static boolean isWritable(Path file) {
        return isReplaceable(file) || Files.isWritable(file);
    }

    private static boolean isReplaceable(Path file) {
        return Files.isWritable(file.toAbsolutePath().getParent());
    }

    private boolean differsOnlyInDigits(Path file, byte[] text) throws IOException {
        return text.length <= SECTOR_BYTES
                && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                && Files.isWritable(file)
                && Files.size(file) == text.length
                && read(file)
                        .filter(old -> equals(new SignerFile(old.network, old.node, old.directory, signed)))
                        .isPresent();
    }

    private static boolean isRecord(Path file) throws IOException {
        return Files.size(file) == 0
                || read(file)
                        .filter(record -> (record.network + record.node).matches("[0-9a-f]+"))
                        .isPresent();
    }

    /** Whether the key has signed more in this network than the data directory of a peer knows. */
    public boolean isAheadOf(NetworkId theirs, NodeId peer, LastSigned known) {
        return network.equals(theirs.hex()) && signed.map(known::isBehind).orElse(!node.equals(peer.hex()));
    }
}
