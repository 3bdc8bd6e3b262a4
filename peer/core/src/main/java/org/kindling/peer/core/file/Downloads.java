package org.kindling.peer.core.file;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.core.file.ContentStore.Written;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.file.HashTree;
import org.kindling.protocol.file.Slice;

/**
 * Fetches pieces from all partners at once: each piece from one of them, in slices that suit its link. If that one
 * breaks off, another continues.
 */
final class Downloads {

    private static final long TIMEOUT_MILLIS = 30_000;

    /** The pause after a timeout doubles so often, up to 8 minutes. */
    private static final int DOUBLINGS_MAX = 4;

    /** A partner that has refused is left alone for so long, so that others are asked first. */
    private static final long RETRY_MILLIS = 1_000;

    /** Requested or waiting for the disk, over all links. */
    private static final long OPEN_BYTES_MAX = 2L * RequestWindow.BYTES_MAX;

    /** Per link; below the limit of {@link PieceServer}, which also counts audits. */
    private static final int REQUESTS_MAX = 64;

    /** Contents that one step considers for one link. */
    private static final int LOOKS_MAX = 128;

    private final Shelf shelf;
    private final DiskRoom room;
    private final Partners partners;
    private final Reads reads;
    private final DiskQueue disk;
    private final RandomGenerator random;
    private final Map<Partner, Source> sources = new LinkedHashMap<>();
    private final List<LinkId> forgers = new ArrayList<>();

    private long openBytes;
    private long receivedBytes;
    private boolean isDiskFailing;
    private long deadlineMillis = Long.MAX_VALUE;

    /** The fetching of one piece. It is for the disk, or else for the clients that wait for it. */
    private static final class Job {
        final Holding holding;
        final int generation;
        final Slice piece;
        final boolean isInsisting;

        /** Null if it is for the disk. */
        final byte @Nullable [] bytes;

        /** The blocks of the piece that are verified and kept. */
        final BitSet done = new BitSet();

        int requestedBytes;
        boolean isOver;

        Job(Holding holding, int piece, boolean isForDisk, boolean isInsisting) {
            this.holding = holding;
            this.generation = holding.generation;
            this.piece = holding.content.piece(piece);
            this.isInsisting = isInsisting;
            this.bytes = isForDisk ? null : new byte[length()];
        }

        int length() {
            return holding.content.length(piece);
        }

        void keep(int offset, int count) {
            done.set(offset / Content.BLOCK_BYTES, (offset + count + Content.BLOCK_BYTES - 1) / Content.BLOCK_BYTES);
        }

        /** Up to the first gap. */
        int doneBytes() {
            return Math.min(length(), done.nextClearBit(0) * Content.BLOCK_BYTES);
        }

        boolean isCurrent() {
            return !isOver && holding.isListed() && (bytes != null || holding.generation == generation);
        }
    }

    private record Request(Job job, Slice slice, int bytes, long sentMillis) {}

    private static final class Source {
        final Partner partner;
        final PiecePicker picker;
        final RequestWindow window = new RequestWindow();
        final Backlog backlog = new Backlog();

        /** The oldest first. */
        final List<Request> requests = new ArrayList<>();

        /** They return to the backlog at {@link #retryMillis}. */
        final BitSet postponed = new BitSet(0);

        long retryMillis = Long.MAX_VALUE;

        /** Its timeouts since it has last delivered. */
        int silences;

        /** The job of which further slices are to be requested. */
        @Nullable
        Job job;

        Source(Partner partner, RandomGenerator random) {
            this.partner = partner;
            this.picker = new PiecePicker(partner, random);
        }
    }

    Downloads(Shelf shelf, DiskRoom room, Partners partners, Reads reads, DiskQueue disk, RandomGenerator random) {
        this.shelf = shelf;
        this.room = room;
        this.partners = partners;
        this.reads = reads;
        this.disk = disk;
        this.random = random;
    }

    void added(Partner partner) {
        sources.put(partner, new Source(partner, random));
    }

    void lost(Partner partner) {
        Source source = sources.remove(partner);
        if (source != null) {
            abandon(source);
            reconsiderAll();
        }
    }

    /** Something may be worth fetching of this content now. */
    void reconsider(Holding holding) {
        for (Source source : sources.values()) {
            if (holding.isWanted() && source.partner.hasAny(holding)) {
                source.backlog.add(holding.index);
            } else if (!holding.isWanted()) {
                source.picker.forget(holding);
            }
        }
    }

    void reconsiderAll() {
        isDiskFailing = false;
        shelf.all().stream().filter(Holding::isWanted).forEach(this::reconsider);
    }

    long receivedBytes() {
        return receivedBytes;
    }

    /** The links that have sent bytes which do not fit the root. */
    List<LinkId> takeForgers() {
        List<LinkId> taken = List.copyOf(forgers);
        forgers.clear();
        return taken;
    }

    // ------------------------------------------------------------------ answers

    Optional<Fault> received(Partner from, FileStep.Delivery data, long nowMillis) {
        Source source = Objects.requireNonNull(sources.get(from));
        Request request = take(source, data.content(), data.slice());
        if (request == null) {
            boolean isLate = from.late > 0;
            from.late -= isLate ? 1 : 0;
            return isLate ? Optional.empty() : Optional.of(Fault.UNASKED);
        }
        source.silences = 0;
        source.window.answered(request.bytes(), request.sentMillis(), from.session.pingMillis(), nowMillis);
        receivedBytes += data.bytes().size();
        Job job = request.job();
        Content content = job.holding.content;
        job.holding.progressMillis = nowMillis;
        if (!job.isCurrent()) {
            finished(from, request, data, Optional.empty());
        } else if (job.bytes == null) {
            long reserveBytes = room.reserveBytes();
            boolean isSynced = shelf.isSyncDue(job.holding, request.bytes());
            disk.share(
                    job.holding,
                    request.bytes(),
                    store -> store.write(content, data, reserveBytes, isSynced),
                    result -> {
                        isDiskFailing |= result.isEmpty();
                        finished(from, request, data, result);
                    });
        } else {
            disk.run(
                    store -> HashTree.proves(content, data.slice(), data.bytes().unwrap(), data.path())
                            ? Written.STORED
                            : Written.FORGED,
                    result -> finished(from, request, data, result));
        }
        return Optional.empty();
    }

    private void finished(Partner from, Request request, FileStep.Delivery data, Optional<Written> result) {
        openBytes -= request.bytes();
        Job job = request.job();
        if (result.equals(Optional.of(Written.FORGED))) {
            forgers.add(from.link());
        } else if (result.equals(Optional.of(Written.DISK_FULL))) {
            room.diskFilled();
        }
        if (!result.equals(Optional.of(Written.STORED)) || !job.isCurrent()) {
            end(job);
            return;
        }
        int offset = (int) (data.slice().offset() - job.piece.offset());
        job.keep(offset, request.bytes());
        if (job.bytes != null) {
            data.bytes().copyTo(job.bytes, offset);
        }
        if (job.doneBytes() == job.length()) {
            end(job);
            if (job.bytes == null) {
                shelf.stored(job.holding, job.piece.index());
            } else {
                reads.fetched(job.holding, job.piece.index(), Bytes.wrap(job.bytes));
            }
        }
    }

    /** @return whether it answers an open request; others may be left from before a greeting */
    boolean refused(Partner from, FileStep.Refused refused, long nowMillis) {
        Source source = Objects.requireNonNull(sources.get(from));
        Request request = take(source, refused.content(), refused.slice());
        if (request == null) {
            return false;
        }
        Job job = request.job();
        giveUp(source, request);
        if (refused.reason() == FileStep.Refused.Reason.GIVEN && !job.isInsisting) {
            source.picker.refusedAsGiven(job.holding, job.piece.index(), nowMillis);
        } else {
            source.window.pauseUntil(nowMillis + RETRY_MILLIS);
        }
        return true;
    }

    private static @Nullable Request take(Source source, Content.Id content, Slice slice) {
        for (int i = 0; i < source.requests.size(); i++) {
            Request request = source.requests.get(i);
            if (request.slice().equals(slice) && request.job().holding.id.equals(content)) {
                return source.requests.remove(i);
            }
        }
        return null;
    }

    private void giveUp(Source source, Request request) {
        source.window.ended(request.bytes());
        openBytes -= request.bytes();
        end(request.job());
    }

    private void abandon(Source source) {
        source.partner.late += source.requests.size();
        source.requests.forEach(request -> giveUp(source, request));
        source.requests.clear();
        if (source.job != null) {
            end(source.job);
        }
    }

    /** The piece is free for another job. */
    private void end(Job job) {
        if (job.isOver) {
            return;
        }
        job.isOver = true;
        if (job.bytes != null) {
            reads.released(job.holding, job.piece.index());
        } else if (job.holding.generation == job.generation) {
            job.holding.fetching.clear(job.piece.index());
            if (job.doneBytes() > 0 && job.doneBytes() < job.length()) {
                job.holding.begun.put(job.piece.index(), job.doneBytes());
            }
            reconsider(job.holding);
        }
    }

    // ------------------------------------------------------------------ requests

    void wake(long nowMillis) {
        for (Source source : sources.values()) {
            if (nowMillis >= timeoutMillis(source)) {
                abandon(source);
                source.window.pauseUntil(nowMillis + (TIMEOUT_MILLIS << Math.min(DOUBLINGS_MAX, source.silences++)));
            }
            if (nowMillis >= source.retryMillis) {
                source.backlog.addAll(source.postponed);
                source.postponed.clear();
                source.retryMillis = Long.MAX_VALUE;
            }
        }
        deadlineMillis = Long.MAX_VALUE;
        for (Source source : sources.values()) {
            fill(source, nowMillis);
            deadlineMillis = Math.min(deadlineMillis, Math.min(source.retryMillis, timeoutMillis(source)));
        }
    }

    long nextDeadlineMillis() {
        return deadlineMillis;
    }

    private static long timeoutMillis(Source source) {
        return source.requests.isEmpty()
                ? Long.MAX_VALUE
                : source.requests.get(0).sentMillis() + TIMEOUT_MILLIS;
    }

    private void fill(Source source, long nowMillis) {
        if (nowMillis < source.window.pauseEndMillis()) {
            deadlineMillis = Math.min(deadlineMillis, source.window.pauseEndMillis());
            return;
        }
        long afterBurst = openBytes + source.window.burstBytes();
        if (afterBurst > openBytes && (!source.window.hasRoomForBurst() || afterBurst > openBytesMax(source))) {
            return;
        }
        while (source.window.hasRoom()
                && source.requests.size() < REQUESTS_MAX
                && openBytes < Math.max(afterBurst, openBytesMax(source))) {
            if (source.job != null && !source.job.isCurrent()) {
                end(source.job);
                source.job = null;
            }
            Job job = source.job == null ? nextJob(source, nowMillis) : source.job;
            if (job == null) {
                return;
            }
            request(source, job, nowMillis);
            source.job = job.requestedBytes < job.length() ? job : null;
        }
    }

    /** An idle link always gets a turn, so that two fast ones cannot starve the others. */
    private static long openBytesMax(Source source) {
        return source.requests.isEmpty() ? 2 * OPEN_BYTES_MAX : OPEN_BYTES_MAX;
    }

    private void request(Source source, Job job, long nowMillis) {
        int block = (int) ((job.piece.offset() + job.requestedBytes) / Content.BLOCK_BYTES);
        int level = Math.min(Math.min(source.window.level(), job.piece.level()), Integer.numberOfTrailingZeros(block));
        Slice slice = new Slice(level, block >> level);
        int bytes = job.holding.content.length(slice);
        job.requestedBytes += bytes;
        openBytes += bytes;
        source.window.requested(bytes, nowMillis);
        source.requests.add(new Request(job, slice, bytes, nowMillis));
        partners.send(source.partner.link(), new FileStep.Get(job.holding.id, slice, job.isInsisting));
    }

    private @Nullable Job nextJob(Source source, long nowMillis) {
        boolean canWrite = !isDiskFailing && !room.isDiskFull();
        Optional<Reads.Wanted> wanted = reads.take(source.partner);
        if (wanted.isPresent()) {
            Holding holding = wanted.get().holding();
            int piece = wanted.get().piece();
            if (canWrite && holding.state == Holding.State.PARTIAL) {
                reads.released(holding, piece);
                return forDisk(holding, new PiecePicker.Pick(piece, /* isInsisting= */ true));
            }
            return new Job(holding, piece, /* isForDisk= */ false, /* isInsisting= */ true);
        }
        if (!canWrite || source.backlog.isEmpty()) {
            return null;
        }
        List<Partner> others = sources.values().stream()
                .filter(other -> !other.equals(source) && other.silences == 0)
                .map(other -> other.partner)
                .toList();
        for (int looks = 0; !source.backlog.isEmpty(); looks++) {
            if (looks == LOOKS_MAX) {
                deadlineMillis = nowMillis;
                return null;
            }
            Holding holding = shelf.at(source.backlog.peek(index -> partners.isScarce(shelf.at(index))));
            Optional<PiecePicker.Pick> pick =
                    holding.isWanted() ? source.picker.pick(holding, others, nowMillis) : Optional.empty();
            if (pick.isPresent()
                    && room.admit(holding, partners.isScarce(holding)).isEmpty()) {
                return forDisk(holding, pick.get());
            }
            source.backlog.remove(holding.index);
            if (pick.isEmpty() && source.picker.isWaitingFor(holding)) {
                source.postponed.set(holding.index);
                source.retryMillis = Math.min(source.retryMillis, nowMillis + PiecePicker.AGAIN_MILLIS);
            }
        }
        return null;
    }

    private static Job forDisk(Holding holding, PiecePicker.Pick pick) {
        holding.fetching.set(pick.piece());
        Job job = new Job(holding, pick.piece(), /* isForDisk= */ true, pick.isInsisting());
        job.requestedBytes = Objects.requireNonNullElse(holding.begun.remove(pick.piece()), 0);
        job.keep(0, job.requestedBytes);
        return job;
    }
}
