package org.kindling.peer.club.partners.step;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.proof.Letter;

/** The standing of a validator in an open partnership, changed by words. */
final class Standings {
    static final Letter.Wish WISH = new Letter.Wish(Slot.GENESIS, Hash.ZERO, 0, Optional.empty());

    private Standings() {}

    static Standing of(String words, long nonce) {
        return new Standing(
                words.contains("ended") ? Partnership.Stage.ENDED : Partnership.Stage.OPEN,
                new LetterWriter.News(Optional.empty(), 0, 0, WISH, List.of()),
                words.contains("ended"),
                Optional.of(nonce).filter(any -> words.contains("awaiting")),
                nonce,
                words.contains("claiming"),
                !words.contains("behind"),
                !words.contains("member"),
                false,
                false,
                false);
    }
}
