package org.kindling.peer.shell.disk.snapshot;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.storage.FetchedSnapshot;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.Slot;

/**
 * The {@link FetchedSnapshot} of a peer that lacks earlier blocks: a {@link SnapshotFile}, and a small file with the
 * slot (8 bytes), the length of the weight (1), the weight and the header. Without them the snapshot is fetched again.
 */
public final class FetchedFiles {
    private final Path state;
    private final SmallFile block;
    private final NetworkId network;

    /** @param directory that of the {@link SnapshotStore} */
    public FetchedFiles(Path directory, NetworkId network, Consumer<DiskReport> reports) {
        this.state = directory.resolve("base.state");
        this.block = new SmallFile(directory.resolve("base.block"), reports);
        this.network = network;
    }

    /** The small file comes last, so that an interrupted write leaves no snapshot. */
    public void write(FetchedSnapshot base) {
        byte[] work = base.work().toByteArray();
        byte[] header = LedgerCodec.encode(base.header());
        try {
            delete();
            PrivateFiles.deletingOnFailure(state, () -> SnapshotFile.write(state, network, base.snapshot()));
            block.write(ByteBuffer.allocate(Long.BYTES + 1 + work.length + header.length)
                    .putLong(base.slot().value())
                    .put((byte) work.length)
                    .put(work)
                    .put(header)
                    .array());
        } catch (IOException e) {
            report(DiskReport.Kind.WRITE_FAILED, "could not be written, so a restart fetches it again", e);
        }
    }

    public Optional<FetchedSnapshot> read() {
        return block.read().map(Bytes::wrap).flatMap(this::read);
    }

    private Optional<FetchedSnapshot> read(Bytes content) {
        try {
            int end = Long.BYTES + 1 + Byte.toUnsignedInt(content.at(Long.BYTES));
            BlockHeader header =
                    LedgerReader.header(content.slice(end, content.size()).toArray());
            Snapshot snapshot = SnapshotFile.read(state, network);
            Check.argument(snapshot.block().equals(header.id()), "it is of another block");
            BigInteger work = new BigInteger(content.slice(Long.BYTES + 1, end).toArray());
            return Optional.of(new FetchedSnapshot(header, Slot.of(content.longAt(0)), work, snapshot));
        } catch (IOException | MalformedException | IllegalArgumentException | IndexOutOfBoundsException e) {
            report(DiskReport.Kind.IGNORED, "is damaged, and is fetched again", e);
            return Optional.empty();
        }
    }

    public void delete() throws IOException {
        block.delete();
        Files.deleteIfExists(state);
    }

    private void report(DiskReport.Kind kind, String what, Exception cause) {
        String why = Objects.requireNonNullElse(cause.getMessage(), "it is truncated");
        block.reports().accept(new DiskReport(kind, state, "the snapshot " + what + ": " + why));
    }
}
