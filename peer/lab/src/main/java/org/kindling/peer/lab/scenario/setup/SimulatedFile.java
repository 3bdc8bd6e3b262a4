package org.kindling.peer.lab.scenario.setup;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.lab.engine.InvariantViolation;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.file.FileHasher;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Payload;

/** A file of random bytes, and what a client does with it at a peer. Its owner submits the records. */
public record SimulatedFile(FileEntry entry, Bytes bytes) {

    private static final int CHUNK_BYTES = 1 << 20;
    private static final Duration RETRY = Duration.ofMillis(100);

    /** For so long a client waits for the block that lists its file. */
    private static final int RETRIES_MAX = 600;

    /** An upload or a download, which goes on while the simulation runs. It never ends if its peer stops. */
    public static final class Transfer {
        private boolean isDone;
        private @Nullable FileRefusal refusal;
        private int retries;
        private boolean isRepeated;

        public boolean isDone() {
            return isDone;
        }

        public Optional<FileRefusal> refusal() {
            return Optional.ofNullable(refusal);
        }

        public boolean isOver() {
            return isDone || refusal != null;
        }
    }

    /** The same name gives the same bytes in one simulation. */
    public static SimulatedFile of(Simulation simulation, String name, int size) {
        byte[] bytes = new byte[size];
        simulation.random().stream("file " + name).nextBytes(bytes);
        return new SimulatedFile(new FileHasher().add(bytes, 0, size).finish(name), Bytes.wrap(bytes));
    }

    public Content content() {
        return entry.content();
    }

    public Hash id(PublicKey owner) {
        return record().id(owner, entry);
    }

    /** The payload that lists it as a document of its sender. */
    public Payload addition() {
        return record().inscription();
    }

    /** The payload that removes, restores or erases the file of this owner. */
    public Payload change(FileRecord.Change.Kind kind, PublicKey owner) {
        return new FileRecord.Change(kind, List.of(id(owner))).inscription();
    }

    private FileRecord.Add record() {
        return new FileRecord.Add(List.of(entry), Optional.empty());
    }

    /** What this peer says; empty while it is stopped. */
    public Optional<FileStatus.Copies> copiesAt(LabPeer peer) {
        return peer.files().status().map(status -> status.copies(content()));
    }

    /** Whether this peer runs, and says that it has all of it. */
    public boolean isWholeAt(LabPeer peer) {
        return copiesAt(peer).filter(FileStatus.Copies::isWhole).isPresent();
    }

    /** Whether the disk of this peer really has all of it. */
    public boolean isOnDiskOf(LabPeer peer) {
        return peer.files().volume().has(content(), bytes);
    }

    /**
     * How a running peer is wrong about the copies of this file, once all is quiet.
     *
     * @param holders the peers that count if they are linked and have it
     */
    public Optional<String> miscountAt(LabPeer peer, List<LabPeer> holders) {
        FileStatus.Copies copies = copiesAt(peer).orElseThrow();
        Set<NodeId> real = holders.stream()
                .filter(other -> peer.isLinkedTo(other) && isOnDiskOf(other))
                .map(LabPeer::node)
                .collect(Collectors.toSet());
        if (copies.isWhole() != isOnDiskOf(peer)) {
            return Optional.of(peer + " is wrong about its own copy of " + entry.name());
        }
        return real.equals(Set.copyOf(copies.checked()))
                ? Optional.empty()
                : Optional.of(peer + " counts " + copies.checked().size() + " other copies of " + entry.name()
                        + ", and its links have " + real.size());
    }

    /** Sends the bytes to this peer as soon as it lists the file. It resumes, and starts again if that fails. */
    public Transfer upload(LabPeer peer) {
        Transfer transfer = new Transfer();
        upload(peer, transfer, 0, 0);
        return transfer;
    }

    private void upload(LabPeer peer, Transfer transfer, int from, int to) {
        peer.files().ask(new FileRequest.Upload(content(), from, bytes.slice(from, to)), reply -> {
            if (reply instanceof FileReply.Received received) {
                int next = (int) received.bytes();
                transfer.isDone = next == bytes.size();
                if (!transfer.isDone) {
                    upload(peer, transfer, next, Math.min(bytes.size(), next + CHUNK_BYTES));
                }
            } else if (reply.equals(new FileReply.Refused(FileRefusal.WRONG_CONTENT)) && !transfer.isRepeated) {
                transfer.isRepeated = true;
                upload(peer, transfer, 0, 0);
            } else {
                refused(peer, transfer, reply, () -> upload(peer, transfer, from, to));
            }
        });
    }

    /** Reads all pieces in turn at this peer; a wrong byte ends the run. */
    public Transfer download(LabPeer peer) {
        Transfer transfer = new Transfer();
        download(peer, transfer, 0);
        return transfer;
    }

    private void download(LabPeer peer, Transfer transfer, int piece) {
        peer.files().ask(new FileRequest.Read(content(), piece), reply -> {
            if (reply instanceof FileReply.Piece read) {
                int from = piece * Content.PIECE_BYTES;
                if (!read.bytes().equals(bytes.slice(from, Math.min(bytes.size(), from + Content.PIECE_BYTES)))) {
                    throw new InvariantViolation(
                            "a client gets no wrong byte", "piece " + piece, peer, peer.simulation(), null);
                }
                transfer.isDone = piece + 1 == content().pieces();
                if (!transfer.isDone) {
                    download(peer, transfer, piece + 1);
                }
            } else {
                refused(peer, transfer, reply, () -> download(peer, transfer, piece));
            }
        });
    }

    private static void refused(LabPeer peer, Transfer transfer, FileReply reply, Runnable again) {
        FileRefusal reason = ((FileReply.Refused) reply).reason();
        if ((reason == FileRefusal.UNLISTED || reason == FileRefusal.BUSY) && transfer.retries++ < RETRIES_MAX) {
            peer.simulation().after(RETRY, again);
        } else {
            transfer.refusal = reason;
        }
    }
}
