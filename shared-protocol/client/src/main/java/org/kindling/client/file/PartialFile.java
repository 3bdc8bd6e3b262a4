package org.kindling.client.file;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.client.http.RouteClient;
import org.kindling.client.http.UnreachableException;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.protocol.file.FileHasher;

/** A download in a hidden file beside its target. It survives a failure, so that the next attempt continues it. */
final class PartialFile extends OutputStream {

    static final String PREFIX = ".kindling-";

    private static final int BUFFER_BYTES = 64 << 10;

    private final FileAnswer file;
    private final FileChannel channel;
    private final StageCounter counter;
    private FileHasher hasher = new FileHasher();
    private long length;
    private boolean wasDiscarded;

    private PartialFile(FileAnswer file, FileChannel channel, StageCounter counter) {
        this.file = file;
        this.channel = channel;
        this.counter = counter;
    }

    /** Gets and verifies the whole content, and returns where it is. */
    static Path fetch(LedgerAccess peer, FileAnswer file, Path target, StageCounter counter) throws IOException {
        Path path = target.resolveSibling(PREFIX + file.id().hex() + ".part");
        try (FileChannel channel = FileChannel.open(
                path,
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS)) {
            if (!isLocked(channel)) {
                throw new FileException(
                        FileException.Reason.TARGET_BLOCKED,
                        "another program is getting '" + target + "'; wait until it has ended");
            }
            try {
                new PartialFile(file, channel, counter).complete(peer);
                channel.force(/* metaData= */ false);
            } catch (IOException e) {
                if (channel.isOpen() && channel.size() == 0) {
                    Files.deleteIfExists(path);
                }
                throw e;
            }
        }
        return path;
    }

    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException inThisProcess) {
            return false;
        }
    }

    private void complete(LedgerAccess peer) throws IOException {
        channel.truncate(file.size());
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, channel.size()));
        byte[] bytes = new byte[buffer.capacity()];
        while (channel.read(buffer.clear()) > 0) {
            int count = buffer.position();
            buffer.flip().get(bytes, 0, count);
            taken(bytes, 0, count);
        }
        boolean isComplete = false;
        while (!isComplete) {
            isComplete = peer.call(this::attempt);
        }
    }

    /** False after progress, so that the time for retries begins anew. */
    private boolean attempt(RouteClient peer) throws IOException {
        long before = length;
        if (length < file.size()) {
            try {
                peer.download(PeerRoutes.FILE_CONTENT.at(file.id().hex()), length, this);
            } catch (UnreachableException e) {
                if (length == before) {
                    throw e;
                }
                return false;
            }
        }
        if (hasher.finish(file.name()).equals(file.entry())) {
            return true;
        }
        boolean mayBeOldDamage = before > 0 && !wasDiscarded;
        FileException wrong = discard();
        if (mayBeOldDamage) {
            return false;
        }
        throw wrong;
    }

    private FileException discard() throws IOException {
        channel.truncate(0);
        counter.add(-length);
        length = 0;
        hasher = new FileHasher();
        wasDiscarded = true;
        return new FileException(
                FileException.Reason.WRONG_CONTENT,
                "the peer has sent other bytes than the ledger lists for '" + file.name()
                        + "', so nothing was saved; try another peer, or ask the owner to add the file again");
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        if (length + count > file.size()) {
            throw discard();
        }
        ByteBuffer rest = ByteBuffer.wrap(bytes, from, count);
        while (rest.hasRemaining()) {
            channel.write(rest, length + rest.position() - from);
        }
        taken(bytes, from, count);
    }

    private void taken(byte[] bytes, int from, int count) {
        hasher.add(bytes, from, from + count);
        length += count;
        counter.add(count);
    }
}
