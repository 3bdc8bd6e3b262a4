package org.kindling.client.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.UploadAnswer;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.RouteClient;
import org.kindling.client.http.UnreachableException;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.client.internal.Retries;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.internal.Wait;

/** Sends the bytes of one listed file, from where the peer has stopped. */
final class FileUpload {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** After the last part the peer reads the whole file, at least this fast. */
    private static final long VERIFIED_BYTES_PER_SECOND = 10 << 20;

    /** How often a peer may fall back to an earlier offset, as after a restart, without getting further. */
    private static final int SETBACKS_MAX = 32;

    private static final Duration POLL = Duration.ofSeconds(1);

    /** An earlier release holds a question while it verifies. One that fails sooner has met a peer that is down. */
    private static final Duration HELD_MIN = Duration.ofSeconds(20);

    private static final Set<String> BUSY = Set.of("busy", "too-many-transfers", "too-many-requests");

    /** From this size on, the larger parts that the operator's API takes are worth a try. */
    private static final long LARGE_FILE_BYTES = 8L * UploadAnswer.BYTES_MAX;

    /** A link that carries a part in this time carries a large one long before any timeout. */
    private static final Duration FAST = Duration.ofSeconds(1);

    private final LedgerAccess peer;
    private final FileAnswer file;
    private final Path path;
    private final StageCounter counter;
    private LargePart latest = new LargePart(0, new CompletableFuture<>());
    private long offset;
    private long sent;
    private boolean wasAnswerLost;
    private boolean mayTryLargeParts;

    FileUpload(LedgerAccess peer, FileAnswer file, Path path, StageCounter counter) {
        this.peer = peer;
        this.file = file;
        this.path = path;
        this.counter = counter;
        this.mayTryLargeParts = file.size() >= LARGE_FILE_BYTES && peer.uploadBytes() >= UploadAnswer.PUBLIC_BYTES_MAX;
    }

    /** @return the bytes that were sent */
    long run() throws IOException {
        try (FileChannel in = FileChannel.open(path)) {
            // What the peer had before may have been wrong; it has discarded that after the first failure.
            for (int attempt = 0; attempt < 2; attempt++) {
                if (isAccepted(in)) {
                    return sent;
                }
            }
            throw changed();
        }
    }

    private boolean isAccepted(FileChannel in) throws IOException {
        try {
            if (file.size() > peer.uploadBytes()) {
                send(new byte[0]);
            }
            long furthest = offset;
            for (int setbacks = 0; offset < file.size(); furthest = Math.max(furthest, offset)) {
                long before = offset;
                byte[] part = new byte[(int) Math.min(peer.uploadBytes(), file.size() - offset)];
                read(in, offset, part);
                Wait slow = Wait.upTo(FAST);
                send(part);
                if (mayTryLargeParts && offset > before && !slow.isOver()) {
                    sendLargeParts(in);
                }
                if (offset == 0 && before > 0 && before + part.length == file.size() && wasAnswerLost) {
                    // The peer has discarded all, so the lost answer was a refusal of the content.
                    return false;
                }
                setbacks = offset > furthest ? 0 : setbacks + (offset > before ? 0 : 1);
                if (setbacks > SETBACKS_MAX) {
                    throw new IOException("the peer does not take the bytes of '" + file.name()
                            + "'; repeat the upload, or use another peer");
                }
            }
            return true;
        } catch (ProblemException refused) {
            if (!refused.code().equals("wrong-content")) {
                throw refused;
            }
            moveTo(0);
            return false;
        }
    }

    /** Leaves the end, and every failure, to the ordinary parts: a proxy may refuse a large one in any way. */
    private void sendLargeParts(FileChannel in) throws IOException {
        mayTryLargeParts = false;
        latest = new LargePart(offset, CompletableFuture.completedFuture(true));
        // One part travels while the peer stores the other.
        FileWorkers.map(List.of(new byte[UploadAnswer.BYTES_MAX], new byte[UploadAnswer.BYTES_MAX]), bytes -> {
            while (sendsLargePart(in, bytes)) {
                // The next one follows.
            }
            return bytes;
        });
    }

    private record LargePart(long end, CompletableFuture<Boolean> isStored) {}

    private boolean sendsLargePart(FileChannel in, byte[] bytes) throws IOException {
        CompletableFuture<Boolean> isStored = new CompletableFuture<>();
        try {
            LargePart earlier;
            synchronized (this) {
                earlier = latest;
                if (file.size() - earlier.end() <= bytes.length) {
                    return false;
                }
                latest = new LargePart(earlier.end() + bytes.length, isStored);
                read(in, earlier.end(), bytes);
            }
            long received = tryPut(earlier.end(), bytes);
            if (!earlier.isStored().join()) {
                return false;
            }
            // A part that has overtaken the earlier one was ignored.
            if (received >= 0 && received < offset) {
                received = tryPut(offset, bytes);
            }
            if (received != offset + bytes.length) {
                return false;
            }
            sent += bytes.length;
            moveTo(received);
            return isStored.complete(true);
        } finally {
            isStored.complete(false);
        }
    }

    /** The next offset; -1 after any failure. */
    private long tryPut(long at, byte[] part) throws IOException {
        return peer.call(route -> {
            try {
                return put(route, at, part).received();
            } catch (IOException refused) {
                return -1L;
            }
        });
    }

    private void read(FileChannel in, long at, byte[] part) throws IOException {
        for (int done = 0, count; done < part.length; done += count) {
            // The JDK copies through a buffer of this size, which fits the processor's cache.
            count = in.read(ByteBuffer.wrap(part, done, Math.min(Content.PIECE_BYTES, part.length - done)), at + done);
            if (count < 0) {
                throw changed();
            }
        }
    }

    private void send(byte[] part) throws IOException {
        UploadAnswer answer = peer.call(route -> sendTo(route, part));
        sent += part.length;
        moveTo(Math.max(0, Math.min(file.size(), answer.received())));
    }

    private UploadAnswer sendTo(RouteClient route, byte[] part) throws IOException {
        wasAnswerLost = false;
        try {
            return put(route, offset, part);
        } catch (IOException e) {
            boolean mayBeVerifying = part.length == 0 || offset + part.length == file.size();
            if (!mayBeVerifying || !isUnanswered(e)) {
                throw e;
            }
            UploadAnswer answer = awaitVerification(route);
            wasAnswerLost = true;
            return answer;
        }
    }

    /** Rationale: proxies and the API close a connection after a silent minute, and a large file takes longer. */
    private UploadAnswer awaitVerification(RouteClient route) throws IOException {
        for (Wait wait = Wait.upTo(timeout(), POLL, POLL); ; wait.pause()) {
            Wait held = Wait.upTo(HELD_MIN);
            try {
                return put(route, file.size(), new byte[0]);
            } catch (IOException e) {
                boolean isWorking = isUnanswered(e)
                        ? held.isOver()
                        : e instanceof ProblemException problem && BUSY.contains(problem.code());
                if (!isWorking || wait.isOver()) {
                    throw e;
                }
            }
        }
    }

    private static boolean isUnanswered(IOException failure) {
        return failure instanceof ProblemException problem
                ? Retries.isTemporary(problem) && !problem.isOfKindling()
                : failure instanceof UnreachableException lost && !lost.isUnsent();
    }

    private UploadAnswer put(RouteClient route, long at, byte[] part) throws IOException {
        return route.upload(PeerRoutes.FILE_UPLOAD.at(file.id().hex()).with("offset", at), part, timeout());
    }

    private Duration timeout() {
        return TIMEOUT.plusSeconds(file.size() / VERIFIED_BYTES_PER_SECOND);
    }

    private void moveTo(long next) {
        counter.add(next - offset);
        offset = next;
    }

    private FileException changed() {
        return new FileException(
                FileException.Reason.WRONG_CONTENT,
                "'" + path + "' has changed while it was added; add it again, and remove file "
                        + file.id().hex() + ", which has no content");
    }
}
