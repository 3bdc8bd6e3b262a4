package org.kindling.peer.core.file;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.kindling.protocol.BoundedMap;

/** Chooses the next piece to fetch from one partner: the rarest, and among equals the one after the last. */
final class PiecePicker {

    /** For so long nothing of a content must have arrived, before its seed is asked again for what it has refused. */
    static final long AGAIN_MILLIS = 250;

    /** The same before this peer insists; only partners that stall on purpose make that necessary. */
    private static final long PATIENCE_MILLIS = 10_000;

    private static final int SEEDED_MAX = 1_024;

    private final Partner partner;
    private final RandomGenerator random;

    /** The contents of which the partner has refused pieces because it has given them to others. */
    private final Map<Holding, Seeded> seeded = new BoundedMap<>(SEEDED_MAX);

    private int cursor = -1;

    private static final class Seeded {
        final BitSet refused = new BitSet();
        final long sinceMillis;
        long refusedMillis;
        boolean isInsisting;

        Seeded(long nowMillis) {
            sinceMillis = nowMillis;
        }
    }

    record Pick(int piece, boolean isInsisting) {}

    PiecePicker(Partner partner, RandomGenerator random) {
        this.partner = partner;
        this.random = random;
    }

    void refusedAsGiven(Holding holding, int piece, long nowMillis) {
        Seeded known = seeded.get(holding);
        if (known == null) {
            known = new Seeded(nowMillis);
            seeded.put(holding, known);
        }
        known.refused.set(piece);
        known.refusedMillis = nowMillis;
        cursor = -1;
    }

    /** Refusals no longer hold once the content is whole or given up. */
    void forget(Holding holding) {
        seeded.remove(holding);
    }

    /** Whether time alone may let {@link #pick} find a piece. */
    boolean isWaitingFor(Holding holding) {
        return seeded.containsKey(holding) && holding.isWanted() && partner.hasAny(holding);
    }

    /** @param others the further partners that deliver at present */
    Optional<Pick> pick(Holding holding, List<Partner> others, long nowMillis) {
        BitSet candidates = new BitSet();
        if (partner.whole.get(holding.index)) {
            candidates.set(0, holding.content.pieces());
        } else {
            candidates.or(partner.partial.getOrDefault(holding, candidates));
        }
        candidates.andNot(holding.pieces);
        candidates.andNot(holding.fetching);
        BitSet once = new BitSet();
        BitSet twice = new BitSet();
        for (Partner other : others) {
            BitSet pieces = other.partial.get(holding);
            if (pieces != null) {
                BitSet again = (BitSet) pieces.clone();
                again.and(once);
                twice.or(again);
                once.or(pieces);
            }
        }
        Seeded known = seeded.get(holding);
        if (known != null) {
            known.isInsisting |= nowMillis - Math.max(known.sinceMillis, holding.progressMillis) >= PATIENCE_MILLIS;
            if (nowMillis - Math.max(known.refusedMillis, holding.progressMillis) >= AGAIN_MILLIS) {
                known.refused.clear();
            }
        }
        boolean isInsisting = others.isEmpty() || (known != null && known.isInsisting);
        if (known != null && !isInsisting) {
            candidates.andNot(once);
            candidates.andNot(known.refused);
        }
        return Stream.of(once, twice, new BitSet(0))
                .map(common -> without(candidates, common))
                .filter(rare -> !rare.isEmpty())
                .findFirst()
                .map(rare -> new Pick(next(rare, holding.content.pieces()), isInsisting));
    }

    /** Rationale: runs of pieces suit disks, and a random start keeps receivers apart. */
    private int next(BitSet pieces, int count) {
        int from = cursor >= 0 && pieces.get(cursor + 1) ? cursor + 1 : random.nextInt(count);
        cursor = pieces.nextSetBit(from) < 0 ? pieces.nextSetBit(0) : pieces.nextSetBit(from);
        return cursor;
    }

    private static BitSet without(BitSet all, BitSet some) {
        BitSet rest = (BitSet) all.clone();
        rest.andNot(some);
        return rest;
    }
}
