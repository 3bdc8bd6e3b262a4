package org.kindling.peer.core.file;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.file.Slice;

/** The pieces that local clients wait for. They come from the disk if it has them, and otherwise from partners. */
final class Reads {

    /** Each may hold one piece in memory. */
    private static final int WAITING_MAX = 128;

    /** For so long no source must be known before a read fails; new links need a moment to name their files. */
    private static final long SOURCE_MILLIS = 5_000;

    /** For so long nothing of the content must have arrived or been read before a read fails. */
    private static final long PROGRESS_MILLIS = 75_000;

    private static final long LOOK_MILLIS = 500;

    private final Shelf shelf;
    private final Partners partners;
    private final Outbox out;
    private final Map<Wanted, Waiters> waiting = new LinkedHashMap<>();
    private int count;

    record Wanted(Holding holding, int piece) {}

    private static final class Waiters {
        final List<Long> numbers = new ArrayList<>();
        final long sinceMillis;
        long sourceMillis;

        /** Whether the disk or a partner is asked for it. */
        boolean isUnderWay;

        Waiters(long nowMillis) {
            sinceMillis = nowMillis;
            sourceMillis = nowMillis;
        }
    }

    Reads(Shelf shelf, Partners partners, Outbox out) {
        this.shelf = shelf;
        this.partners = partners;
        this.out = out;
    }

    void asked(long number, FileRequest.Read read, long nowMillis) {
        Optional<Holding> holding = shelf.listed(read.content())
                .filter(found -> read.piece() >= 0 && read.piece() < found.content.pieces());
        if (holding.isEmpty() || count >= WAITING_MAX) {
            out.answerFiles(number, new FileReply.Refused(holding.isEmpty() ? FileRefusal.UNLISTED : FileRefusal.BUSY));
            return;
        }
        count++;
        waiting.computeIfAbsent(new Wanted(holding.get(), read.piece()), first -> new Waiters(nowMillis))
                .numbers
                .add(number);
    }

    /** The oldest wanted piece that this partner can deliver; it counts as under way until it is {@link #released}. */
    Optional<Wanted> take(Partner source) {
        for (Map.Entry<Wanted, Waiters> entry : waiting.entrySet()) {
            Holding holding = entry.getKey().holding();
            int piece = entry.getKey().piece();
            if (!entry.getValue().isUnderWay
                    && !holding.fetching.get(piece)
                    && !holding.offers(piece)
                    && source.has(holding, piece)) {
                entry.getValue().isUnderWay = true;
                return Optional.of(entry.getKey());
            }
        }
        return Optional.empty();
    }

    void released(Holding holding, int piece) {
        Waiters waiters = waiting.get(new Wanted(holding, piece));
        if (waiters != null) {
            waiters.isUnderWay = false;
        }
    }

    /** @param bytes verified */
    void fetched(Holding holding, int piece, Bytes bytes) {
        answer(
                new Wanted(holding, piece),
                holding.isListed() ? new FileReply.Piece(bytes) : new FileReply.Refused(FileRefusal.UNLISTED));
    }

    void wake(long nowMillis) {
        if (!waiting.isEmpty()) {
            for (Map.Entry<Wanted, Waiters> entry : List.copyOf(waiting.entrySet())) {
                advance(entry.getKey(), entry.getValue(), nowMillis);
            }
        }
    }

    long nextDeadlineMillis(long nowMillis) {
        return waiting.isEmpty() ? Long.MAX_VALUE : nowMillis + LOOK_MILLIS;
    }

    private void advance(Wanted wanted, Waiters waiters, long nowMillis) {
        Holding holding = wanted.holding();
        int piece = wanted.piece();
        if (waiters.isUnderWay
                || holding.state == Holding.State.CHECKING
                || holding.offers(piece)
                || partners.count(partner -> partner.has(holding, piece)) > 0) {
            waiters.sourceMillis = nowMillis;
        }
        if (!holding.isListed()) {
            answer(wanted, new FileReply.Refused(FileRefusal.UNLISTED));
        } else if (nowMillis >= waiters.sourceMillis + SOURCE_MILLIS
                || nowMillis >= Math.max(waiters.sinceMillis, holding.progressMillis) + PROGRESS_MILLIS) {
            answer(wanted, new FileReply.Refused(FileRefusal.UNAVAILABLE));
        } else if (!waiters.isUnderWay && holding.offers(piece)) {
            waiters.isUnderWay = true;
            Slice slice = holding.content.piece(piece);
            shelf.read(holding, holding.content.length(slice), store -> store.read(holding.content, slice), result -> {
                released(holding, piece);
                result.ifPresent(proven -> fetched(holding, piece, proven.bytes()));
            });
        }
    }

    private void answer(Wanted wanted, FileReply reply) {
        Waiters waiters = waiting.remove(wanted);
        if (waiters != null) {
            count -= waiters.numbers.size();
            waiters.numbers.forEach(number -> out.answerFiles(number, reply));
        }
    }
}
