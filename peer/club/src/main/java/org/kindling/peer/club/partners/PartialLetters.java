package org.kindling.peer.club.partners;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.kindling.client.internal.LetterPart;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.proof.Letter;

/** The letters of which a listener has only the first {@link LetterPart}s. Confined to one event loop. */
final class PartialLetters {
    static final int LETTERS_MAX = 4;
    static final int PER_SENDER_MAX = 2;

    /** Twice the time that a sender allows for a part. */
    static final long SILENCE_MILLIS_MAX = 120_000;

    private final Map<Id, Partial> letters = new HashMap<>();

    /** @param sender the id of the partnership, or zero for the operator */
    record Id(Hash sender, Hash upload, long size) {}

    private record Partial(Bytes bytes, long heardMillis) {}

    /** @return the letter, with its last part */
    Optional<Bytes> add(Id id, long offset, Bytes part, long nowMillis) {
        if (id.size() > Letter.BYTES_MAX) {
            throw Parameters.bad("size", "a letter has at most " + Letter.BYTES_MAX + " bytes");
        }
        if (part.isEmpty() || part.size() != Math.min(LetterPart.BYTES, id.size() - offset)) {
            throw Parameters.badBody("a part has " + LetterPart.BYTES + " bytes, and the last one ends at the size");
        }
        expire(nowMillis);
        Partial earlier = letters.remove(id);
        Bytes before = earlier == null ? Bytes.EMPTY : earlier.bytes();
        if (offset != before.size()) {
            throw Parameters.bad("offset", "this is not the next part; send the letter again from its start");
        }
        if (offset + part.size() == id.size()) {
            return Optional.of(before.concat(part));
        }
        long ofSender = letters.keySet().stream()
                .filter(other -> other.sender().equals(id.sender()))
                .count();
        if (letters.size() >= LETTERS_MAX || ofSender >= PER_SENDER_MAX) {
            throw ApiError.TOO_MANY_TRANSFERS.rejection();
        }
        letters.put(id, new Partial(before.concat(part), nowMillis));
        return Optional.empty();
    }

    void expire(long nowMillis) {
        letters.values().removeIf(letter -> nowMillis - letter.heardMillis() >= SILENCE_MILLIS_MAX);
    }
}
