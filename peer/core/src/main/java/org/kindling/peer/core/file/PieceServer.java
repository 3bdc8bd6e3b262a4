package org.kindling.peer.core.file;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.file.FileStep.Refused.Reason;
import org.kindling.protocol.file.Slice;
import org.kindling.protocol.identity.NodeId;

/**
 * Answers the requests and the audits of partners.
 *
 * <p>While this peer has the only whole copy that it knows of, it gives each piece to one partner, as in BEP 16.
 * Rationale: the others get it from there, so the uplink of the origin carries about one copy. That ends when it has
 * nothing new to give for a moment, because partners that still ask then are not linked to those that have the rest.
 */
final class PieceServer {

    /** Open requests and audits of one link. */
    private static final int REQUESTS_MAX = 128;

    private static final int SEEDED_MAX = 1_024;

    /** After so long without a request for a fresh piece, pieces are given again. */
    private static final long IDLE_MILLIS = 1_000;

    private final Shelf shelf;
    private final Partners partners;
    private final Announcer announcer;
    private final UploadLimit limit;
    private final NodeId self;
    private final Map<Partner, Load> loads = new LinkedHashMap<>();

    private final Map<Holding, Given> given = new BoundedMap<>(SEEDED_MAX);

    private long sentBytes;

    private static final class Given {
        /** By piece. */
        final Map<Integer, Partner> receivers = new LinkedHashMap<>();

        long idleMillis = Long.MAX_VALUE;
        boolean isOver;
    }

    private static final class Load {
        int requests;
        long bytes;

        /** Of the piece that was read last for this partner. */
        ContentStore.@Nullable Paths paths;

        void ended(int requestedBytes) {
            requests--;
            bytes -= requestedBytes;
        }
    }

    PieceServer(Shelf shelf, Partners partners, Announcer announcer, UploadLimit limit, NodeId self) {
        this.shelf = shelf;
        this.partners = partners;
        this.announcer = announcer;
        this.limit = limit;
        this.self = self;
    }

    void added(Partner partner) {
        loads.put(partner, new Load());
    }

    void lost(Partner partner) {
        loads.remove(partner);
    }

    long sentBytes() {
        return sentBytes;
    }

    void asked(Partner from, FileStep.Get get, long nowMillis) {
        Load load = Objects.requireNonNull(loads.get(from));
        Slice slice = get.slice();
        Optional<Holding> listed = shelf.listed(get.content());
        if (listed.filter(found -> found.content.contains(slice) && found.offers(slice.piece()))
                .isEmpty()) {
            refuse(from, get, Reason.LACKING);
            return;
        }
        Holding holding = listed.orElseThrow();
        int bytes = holding.content.length(slice);
        if (load.requests >= REQUESTS_MAX
                || load.bytes > RequestWindow.BYTES_MAX
                || (load.bytes > 0 && limit.isFull())) {
            refuse(from, get, Reason.BUSY);
        } else if (!get.isInsisting() && !give(holding, slice.piece(), from, nowMillis)) {
            refuse(from, get, Reason.GIVEN);
        } else {
            load.requests++;
            load.bytes += bytes;
            limit.add(from, bytes, () -> serve(from, load, holding, get));
        }
    }

    private void serve(Partner from, Load load, Holding holding, FileStep.Get get) {
        Slice slice = get.slice();
        int bytes = holding.content.length(slice);
        if (!holding.offers(slice.piece())) {
            // It was given up while the request waited.
            load.ended(bytes);
            refuse(from, get, Reason.LACKING);
            return;
        }
        ContentStore.Paths paths = load.paths;
        shelf.read(holding, bytes, store -> store.read(holding.content, slice, paths), result -> {
            result.ifPresent(proven -> load.paths = proven.ofPiece());
            load.ended(bytes);
            if (result.isPresent() && holding.isListed() && partners.isWelcome(from)) {
                sentBytes += bytes;
                partners.send(
                        from.link(),
                        new FileStep.Delivery(
                                holding.id,
                                slice,
                                result.get().path(),
                                result.get().bytes()));
            } else if (!from.isLost) {
                refuse(from, get, Reason.LACKING);
            }
        });
    }

    void challenged(Partner from, FileStep.Challenge challenge) {
        Load load = Objects.requireNonNull(loads.get(from));
        Optional<Holding> whole = shelf.listed(challenge.content())
                .filter(holding -> holding.isWhole()
                        && load.requests < REQUESTS_MAX
                        && challenge.pieces().stream().allMatch(piece -> piece < holding.content.pieces()));
        if (whole.isEmpty()) {
            partners.send(from.link(), new FileStep.Response(challenge.nonce(), Hash.ZERO));
            return;
        }
        Content content = whole.get().content;
        load.requests++;
        shelf.read(whole.get(), Audits.bytes(content), store -> store.digest(content, challenge, self), digest -> {
            load.requests--;
            if (!from.isLost) {
                partners.send(from.link(), new FileStep.Response(challenge.nonce(), digest.orElse(Hash.ZERO)));
            }
        });
    }

    /** @return false if the piece is reserved for another partner */
    private boolean give(Holding holding, int piece, Partner to, long nowMillis) {
        if (!holding.isWhole() || partners.count(other -> other.seemsWhole(holding)) > 0) {
            given.remove(holding);
            return true;
        }
        Given known = given.get(holding);
        if (known == null) {
            known = new Given();
            given.put(holding, known);
        }
        Partner receiver = known.receivers.get(piece);
        if (receiver == null || receiver.isLost || receiver.equals(to)) {
            known.receivers.put(piece, to);
            known.idleMillis = nowMillis + IDLE_MILLIS;
            return true;
        }
        known.isOver |= nowMillis >= known.idleMillis && limit.isIdle();
        return known.isOver;
    }

    private void refuse(Partner partner, FileStep.Get get, Reason reason) {
        partners.send(partner.link(), new FileStep.Refused(get.content(), get.slice(), reason));
        if (reason == Reason.LACKING) {
            shelf.listed(get.content()).ifPresent(holding -> announcer.repeat(partner, holding));
        }
    }
}
