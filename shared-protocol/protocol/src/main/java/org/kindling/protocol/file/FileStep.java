package org.kindling.protocol.file;

import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Tab;

/** One message of the exchange of files between two linked peers. */
public sealed interface FileStep {

    <R> R fold(Cases<R> cases);

    /** The sender exchanges files, knows nothing of the receiver's, and will name its own. */
    record Greet(boolean isReply) implements FileStep {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.greet(this);
        }
    }

    /** Changes of what the sender holds, in order. */
    record Have(List<Claim> claims) implements FileStep {

        /** The most claims and pieces in one message, together. */
        public static final int ITEMS_MAX = 512;

        public Have {
            claims = List.copyOf(claims);
            int items =
                    claims.stream().mapToInt(claim -> 1 + claim.pieces().size()).sum();
            Check.argument(items >= 1 && items <= ITEMS_MAX, "%s claims and pieces", items);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.have(this);
        }
    }

    /**
     * What the sender holds of one content.
     *
     * @param isQuestion whether it has only now learned of the content, and so has ignored earlier claims
     */
    record Claim(Content.Id content, Extent extent, boolean isQuestion, List<Integer> pieces) {

        public enum Extent {
            /** The listed pieces, and no others. */
            ONLY,
            /** The listed pieces, and those of earlier claims. */
            ALSO,
            WHOLE
        }

        public Claim {
            pieces = List.copyOf(pieces);
            Check.argument(extent != Extent.WHOLE || pieces.isEmpty(), "pieces of a whole content");
            pieces.forEach(FileStep::requirePiece);
        }
    }

    /** @param isInsisting whether the sender has found no other source; see {@link Refused.Reason#GIVEN} */
    record Get(Content.Id content, Slice slice, boolean isInsisting) implements FileStep {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.get(this);
        }
    }

    /** A slice with its {@linkplain HashTree path} to the root. */
    record Delivery(Content.Id content, Slice slice, Bytes path, Bytes bytes) implements FileStep {

        public Delivery {
            Check.argument(
                    path.size() % Hash.SIZE == 0 && path.size() <= HashTree.HEIGHT_MAX * Hash.SIZE,
                    "a path of %s bytes",
                    path.size());
            Check.argument(
                    !bytes.isEmpty() && bytes.size() <= Content.BLOCK_BYTES << slice.level(),
                    "a slice of %s bytes",
                    bytes.size());
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.data(this);
        }
    }

    /** The answer to a {@link Get} that is not served. */
    record Refused(Content.Id content, Slice slice, Reason reason) implements FileStep {

        public enum Reason {
            /** Earlier claims for this content no longer hold; a new one follows if it has any piece. */
            LACKING,
            /** The sender has the only whole copy that it knows of, and has given this piece to another peer. */
            GIVEN,
            /** Too many requests of the receiver are open. */
            BUSY,
            NOT_A_MEMBER
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.refused(this);
        }
    }

    /** Asks a holder for a hash of these pieces, which it cannot have computed before. */
    record Challenge(Content.Id content, long nonce, List<Integer> pieces) implements FileStep {

        /** The most pieces in one audit. */
        public static final int PIECES_MAX = 5;

        public Challenge {
            pieces = List.copyOf(pieces);
            Check.argument(!pieces.isEmpty() && pieces.size() <= PIECES_MAX, "%s pieces", pieces.size());
            pieces.forEach(FileStep::requirePiece);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.challenge(this);
        }
    }

    /** @param digest zeros if the sender cannot answer */
    record Response(long nonce, Hash digest) implements FileStep {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.response(this);
        }
    }

    /** Pays the receiver for audits that it has passed. It has no answer; a later one replaces it. */
    record Rent(Tab tab, Cheque cheque) implements FileStep {

        public Rent {
            Check.argument(
                    cheque.tab().equals(tab.id()) && !tab.amount().isLessThan(cheque.total()),
                    "the cheque is of another tab, or exceeds the tab");
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.rent(this);
        }
    }

    private static void requirePiece(int piece) {
        Check.argument(piece >= 0 && piece < Content.BYTES_MAX / Content.PIECE_BYTES, "piece %s", piece);
    }

    /** One method per kind of step, so that a missing kind does not compile. */
    interface Cases<R> {
        R greet(Greet step);

        R have(Have step);

        R get(Get step);

        R data(Delivery step);

        R refused(Refused step);

        R challenge(Challenge step);

        R response(Response step);

        R rent(Rent step);
    }
}
