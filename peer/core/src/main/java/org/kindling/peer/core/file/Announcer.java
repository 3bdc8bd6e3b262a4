package org.kindling.peer.core.file;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.file.FileStep.Claim;

/** Tells partners what this peer holds, slowly enough that thousands of files delay no vote. */
final class Announcer {

    /** All links together get one full message in this time, about 1.6 Mbit/s. */
    private static final long ROUND_MILLIS = 50;

    private final Shelf shelf;
    private final Partners partners;

    /** The one that was served longest ago comes first. */
    private final Map<Partner, Told> told = new LinkedHashMap<>();

    private long nextMillis;
    private boolean hasNews;

    private static final class Told {
        final BitSet outdated = new BitSet(0);
        final BitSet questions = new BitSet(0);
        final BitSet whole = new BitSet(0);
        final Map<Holding, BitSet> pieces = new LinkedHashMap<>();
    }

    Announcer(Shelf shelf, Partners partners) {
        this.shelf = shelf;
        this.partners = partners;
    }

    void added(Partner partner) {
        Told fresh = new Told();
        fresh.outdated.set(0, shelf.all().size());
        told.put(partner, fresh);
        hasNews = true;
    }

    void lost(Partner partner) {
        told.remove(partner);
    }

    /** @param isNew whether earlier claims of the partners were ignored */
    void changed(Holding holding, boolean isNew) {
        for (Told each : told.values()) {
            each.outdated.set(holding.index);
            if (isNew) {
                each.questions.set(holding.index);
            }
        }
        hasNews = true;
    }

    /** The partner knows nothing of what this peer has of the content. */
    void repeat(Partner partner, Holding holding) {
        Told known = told.get(partner);
        if (known != null) {
            known.whole.clear(holding.index);
            known.pieces.remove(holding);
            known.outdated.set(holding.index);
            hasNews = true;
        }
    }

    void wake(long nowMillis) {
        if (nowMillis < nextDeadlineMillis()) {
            return;
        }
        int room = FileStep.Have.ITEMS_MAX;
        for (Partner partner : List.copyOf(told.keySet())) {
            if (room > 1) {
                Told known = Objects.requireNonNull(told.remove(partner));
                told.put(partner, known);
                room = tell(partner, known, room);
            }
        }
        hasNews = room <= 1;
        nextMillis = room < FileStep.Have.ITEMS_MAX ? nowMillis + ROUND_MILLIS : nowMillis;
    }

    long nextDeadlineMillis() {
        return hasNews ? nextMillis : Long.MAX_VALUE;
    }

    /** @return the room that is left */
    private int tell(Partner partner, Told known, int room) {
        List<Claim> claims = new ArrayList<>();
        int left = room;
        while (left > 1 && !known.outdated.isEmpty()) {
            Optional<Claim> claim = claim(shelf.at(known.outdated.length() - 1), known, left - 1);
            claim.ifPresent(claims::add);
            left -= claim.map(made -> 1 + made.pieces().size()).orElse(0);
        }
        if (!claims.isEmpty()) {
            partners.send(partner.link(), new FileStep.Have(claims));
        }
        return left;
    }

    /** The next change, with at most so many pieces; empty if the partner knows all. */
    private static Optional<Claim> claim(Holding holding, Told known, int piecesMax) {
        int index = holding.index;
        boolean isQuestion = known.questions.get(index);
        boolean wasWhole = known.whole.get(index);
        boolean isWhole = holding.isListed() && holding.isWhole();
        BitSet before = Objects.requireNonNullElseGet(known.pieces.remove(holding), BitSet::new);
        known.questions.clear(index);
        known.outdated.clear(index);
        known.whole.set(index, isWhole);
        if (isWhole) {
            return Optional.of(new Claim(holding.id, Claim.Extent.WHOLE, isQuestion, List.of()))
                    .filter(claim -> isQuestion || !wasWhole);
        }
        // A content of one piece is whole in a moment.
        BitSet held = holding.isListed() && holding.content.pieces() > 1 ? holding.pieces : new BitSet(0);
        BitSet gone = (BitSet) before.clone();
        gone.andNot(held);
        boolean hasLess = wasWhole || !gone.isEmpty();
        BitSet after = hasLess ? new BitSet() : before;
        BitSet more = (BitSet) held.clone();
        more.andNot(after);
        List<Integer> pieces = more.stream().limit(piecesMax).boxed().toList();
        Claim.Extent extent = after.isEmpty() ? Claim.Extent.ONLY : Claim.Extent.ALSO;
        pieces.forEach(after::set);
        known.outdated.set(index, pieces.size() == piecesMax);
        if (!after.isEmpty()) {
            known.pieces.put(holding, after);
        }
        return Optional.of(new Claim(holding.id, extent, isQuestion, pieces))
                .filter(claim -> isQuestion || hasLess || !pieces.isEmpty());
    }
}
