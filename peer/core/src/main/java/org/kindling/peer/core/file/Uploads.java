package org.kindling.peer.core.file;

import java.util.Objects;
import java.util.Optional;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.file.Content;

/** Stores the bytes that local clients send. Nothing of them is served before all fit the root. */
final class Uploads {

    /** Waiting for the disk, over all clients. */
    private static final long OPEN_BYTES_MAX = 32L << 20;

    private static final int OPEN_MAX = 128;

    private final Shelf shelf;
    private final DiskRoom room;
    private final DiskQueue disk;
    private final Outbox out;
    private long openBytes;
    private int open;

    Uploads(Shelf shelf, DiskRoom room, DiskQueue disk, Outbox out) {
        this.shelf = shelf;
        this.room = room;
        this.disk = disk;
        this.out = out;
    }

    void asked(long number, FileRequest.Upload upload) {
        Optional<Holding> listed = shelf.listed(upload.content());
        Optional<FileRefusal> refusal = open >= OPEN_MAX || openBytes >= OPEN_BYTES_MAX
                ? Optional.of(FileRefusal.BUSY)
                : listed.map(room::admitAtOnce).orElse(Optional.of(FileRefusal.UNLISTED));
        if (refusal.isPresent()) {
            out.answerFiles(number, new FileReply.Refused(refusal.get()));
            return;
        }
        Holding holding = listed.orElseThrow();
        if (holding.isWhole()) {
            out.answerFiles(number, new FileReply.Received(holding.content.size()));
            return;
        }
        int bytes = upload.bytes().size();
        int drops = holding.drops;
        long reserveBytes = room.reserveBytes();
        boolean isSynced = shelf.isSyncDue(holding, bytes);
        UploadHashes hashes = Objects.requireNonNullElseGet(holding.uploadHashes, UploadHashes::new);
        holding.uploadHashes = hashes;
        open++;
        openBytes += bytes;
        disk.runAlone(holding, bytes, store -> store.append(upload, hashes, reserveBytes, isSynced), result -> {
            open--;
            openBytes -= bytes;
            out.answerFiles(
                    number,
                    holding.drops == drops
                            ? result.map(appended -> reply(holding, appended))
                                    .orElse(new FileReply.Refused(FileRefusal.DISK_FAILED))
                            : new FileReply.Received(0));
        });
        if (bytes >= Content.PIECE_BYTES) {
            // The client sends its next part meanwhile.
            disk.runAlone(
                    holding,
                    0,
                    store -> {
                        hashes.catchUp();
                        store.volume().giveBack(upload.bytes().unwrap());
                        return hashes;
                    },
                    done -> {});
        }
    }

    private FileReply reply(Holding holding, ContentStore.Appended appended) {
        shelf.uploaded(holding, appended.bytes());
        return switch (appended.outcome()) {
            case STORED -> new FileReply.Received(appended.bytes());
            case FORGED -> new FileReply.Refused(FileRefusal.WRONG_CONTENT);
            case DISK_FULL -> {
                room.diskFilled();
                yield new FileReply.Refused(FileRefusal.DISK_FULL);
            }
        };
    }
}
